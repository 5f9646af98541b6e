// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.oplog.OpTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in the oplog as users write it: {@code 1734789000:3}, {@code Timestamp(1734789000,
 * 3)}, Extended JSON, seconds alone, or a time such as {@code 2026-12-21T13:50:00Z}.
 *
 * @param first the lowest timestamp that matches
 * @param last the highest timestamp that matches; it differs from the first if the text has no
 *     increment
 */
record Position(long first, long last) {
  private static final long MAX = 0xffffffffL;

  /** The notations with seconds and increment. */
  private static final List<Pattern> BOTH =
      List.of(
          Pattern.compile("\\(?\\s*(\\d{1,10}):(\\d{1,10})\\s*(?:,?\\s*\\(?t.*)?\\)?"),
          Pattern.compile(".*Timestamp\\(\\s*(\\d{1,10})\\s*,\\s*(\\d{1,10})\\s*\\).*"),
          Pattern.compile(
              ".*\\bt['\"]?\\s*:\\s*(\\d{1,10})\\s*,\\s*['\"]?i['\"]?\\s*:\\s*(\\d{1,10}).*"));

  private static final Pattern SECONDS = Pattern.compile("\\d{1,10}");

  /**
   * Parses a position.
   *
   * @throws IllegalArgumentException if the text is invalid; the message shows valid ones
   */
  static Position parse(String text) {
    String given = text.strip();
    for (Pattern spelling : BOTH) {
      Matcher found = spelling.matcher(given);
      if (found.matches()) {
        long timestamp = timestamp(given, found.group(1), found.group(2));
        return new Position(timestamp, timestamp);
      }
    }
    if (SECONDS.matcher(given).matches()) {
      return second(timestamp(given, given, "0"));
    }
    try {
      return second(timestamp(given, "" + Instant.parse(given).getEpochSecond(), "0"));
    } catch (DateTimeException noTime) {
      throw refused(given);
    }
  }

  private static Position second(long timestamp) {
    return new Position(timestamp, timestamp | MAX);
  }

  private static long timestamp(String given, String seconds, String increment) {
    long upper = Long.parseLong(seconds);
    long lower = Long.parseLong(increment);
    if (upper < 0 || upper > MAX || lower > MAX) {
      throw refused(given);
    }
    return upper << 32 | lower;
  }

  private static IllegalArgumentException refused(String given) {
    return new IllegalArgumentException(
        "'"
            + given
            + "' is not an optime; write it as 1734789000:3, 'Timestamp(1734789000, 3)',"
            + " 1734789000 or 2024-12-21T13:50:00Z");
  }

  /** A timestamp in the short notation. */
  static String text(long timestamp) {
    OpTime opTime = new OpTime(timestamp, 0);
    return opTime.seconds() + ":" + Integer.toUnsignedString(opTime.increment());
  }
}
