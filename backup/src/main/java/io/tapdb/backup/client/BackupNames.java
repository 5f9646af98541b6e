// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of backups: the second of their moment, and a number if that name is not the last. */
final class BackupNames {
  static final String PATTERN = "\\d{4}-\\d\\d-\\d\\dT\\d{6}Z(?:-\\d{1,9})?";

  /** By time, and within a second by number. */
  static final Comparator<String> OLDEST_FIRST =
      Comparator.comparing(BackupNames::second)
          .thenComparingInt(String::length)
          .thenComparing(Comparator.naturalOrder());

  private static final Pattern MANIFEST = Pattern.compile("(" + PATTERN + ")\\.json");
  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private BackupNames() {}

  static String manifestOf(String name) {
    return name + ".json";
  }

  /** The backup that a file describes; empty for other files. */
  static Optional<String> ofManifest(String file) {
    Matcher name = MANIFEST.matcher(file);
    return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
  }

  static boolean isBefore(String name, String other) {
    return OLDEST_FIRST.compare(name, other) < 0;
  }

  /** A name for a backup of that time, which sorts after the others even if a clock is wrong. */
  static String after(List<String> names, long millis) {
    String name = SECONDS.format(Instant.ofEpochMilli(millis));
    if (names.isEmpty() || isBefore(names.getLast(), name)) {
      return name;
    }
    String last = names.getLast();
    int end = second(last).length();
    int number = end == last.length() ? 1 : Integer.parseInt(last.substring(end + 1));
    return second(last) + "-" + (number + 1);
  }

  /** The latest moment that a backup of that name can have; 0 if the name is no date. */
  static long latestMillis(String name) {
    try {
      return SECONDS.parse(second(name), Instant::from).plusSeconds(1).toEpochMilli() - 1;
    } catch (DateTimeParseException foreign) {
      return 0;
    }
  }

  private static String second(String name) {
    return name.substring(0, name.indexOf('Z') + 1);
  }
}
