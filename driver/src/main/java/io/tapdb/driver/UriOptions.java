// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The validated options of a {@link TapUri}. */
final class UriOptions {
  /** The numeric options, with minimum and default. */
  private static final Map<String, int[]> NUMBERS =
      Map.of(
          "serverSelectionTimeoutMS", new int[] {0, 30_000},
          "connectTimeoutMS", new int[] {0, 10_000},
          "timeoutMS", new int[] {0, 0},
          "socketTimeoutMS", new int[] {0, 0},
          "wtimeoutMS", new int[] {0, 0},
          "heartbeatFrequencyMS", new int[] {500, 10_000},
          "localThresholdMS", new int[] {0, 15},
          "sessions", new int[] {1, 2},
          "maxInFlight", new int[] {1, 1000},
          "maxQueued", new int[] {0, 10_000});

  /** The maximum of all numeric options, which avoids overflows when they are added. */
  private static final int MAX_NUMBER = 1 << 30;

  /** The only option that can be repeated and may be empty. */
  private static final String TAGS = "readPreferenceTags";

  /** Interval of the no-op writes on an idle primary. */
  private static final int IDLE_WRITE_SECONDS = 10;

  private static final List<String> TEXTS =
      List.of(
          "replicaSet",
          "appName",
          "w",
          "readConcernLevel",
          "readPreference",
          "maxStalenessSeconds",
          TAGS);
  private static final List<String> FLAGS =
      List.of("journal", "retryWrites", "retryReads", "directConnection");
  private static final Set<String> KNOWN =
      Stream.of(NUMBERS.keySet(), TEXTS, FLAGS, SecurityOptions.ALL)
          .flatMap(Collection::stream)
          .collect(Collectors.toUnmodifiableSet());

  private static final Map<String, String> OLD_NAMES =
      Map.of(
          "j",
          "journal",
          "wtimeout",
          "wtimeoutMS",
          "sslinvalidhostnameallowed",
          "tlsAllowInvalidHostnames");

  /** The options as they were written. */
  private final List<String> pairs = new ArrayList<>();

  private final Map<String, String> values = new HashMap<>();
  private final List<Map<String, String>> tagSets = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final ForeignOptions foreign = new ForeignOptions(KNOWN);

  private UriOptions() {}

  static UriOptions parse(String query) {
    UriOptions options = new UriOptions();
    for (String pair : query.split("&", -1)) {
      if (!pair.isEmpty()) {
        options.addDiscreetly(pair);
      }
    }
    options.check();
    options.foreign.check(
        (options.says("tls") || options.says("ssl"))
            && !options.flag("tls")
            && !options.flag("ssl"));
    options.warnings.addAll(options.foreign.warnings());
    return options;
  }

  /** These options with another value for one of them; null removes it. */
  UriOptions with(String name, String value) {
    List<String> changed = new ArrayList<>(pairs);
    changed.removeIf(pair -> canonical(nameIn(pair)).equalsIgnoreCase(canonical(name)));
    if (value != null) {
      changed.add(encode(name) + "=" + encode(value));
    }
    return parse(String.join("&", changed));
  }

  private static String encode(String text) {
    return text.replace("%", "%25").replace("&", "%26").replace("=", "%3D");
  }

  private static String nameIn(String pair) {
    return TapUri.decode(pair.split("=", 2)[0]);
  }

  private static String canonical(String given) {
    return OLD_NAMES.getOrDefault(given.toLowerCase(Locale.ROOT), given);
  }

  /** What follows a password may be a part of it, which an error must not repeat. */
  private void addDiscreetly(String pair) {
    boolean followsPassword =
        !pairs.isEmpty() && nameIn(pairs.getLast()).equalsIgnoreCase(SecurityOptions.KEY_PASSWORD);
    try {
      add(pair);
    } catch (IllegalArgumentException invalid) {
      throw followsPassword
          ? new IllegalArgumentException(
              "The URI option after '"
                  + SecurityOptions.KEY_PASSWORD
                  + "' is invalid; write %26 for an & in the password.")
          : invalid;
    }
    pairs.add(pair);
  }

  private void add(String pair) {
    int equals = pair.indexOf('=');
    String given = equals <= 0 ? "" : TapUri.decode(pair.substring(0, equals));
    boolean isTags = given.equalsIgnoreCase(TAGS);
    if (equals <= 0) {
      throw new IllegalArgumentException(
          "The URI option '" + pair + "' is not of the form name=value.");
    }
    String value = TapUri.decode(pair.substring(equals + 1));
    String name = nameOf(given);
    if (isTags) {
      addTags(value);
    } else if (name == null) {
      foreign.add(given, value);
    } else if (value.isEmpty()) {
      warnings.add("The URI option '" + name + "' has no value and therefore no effect.");
    } else {
      put(name, value);
    }
  }

  /** The canonical spelling of an option, or null if this driver does not use it. */
  private static String nameOf(String given) {
    return KNOWN.stream().filter(canonical(given)::equalsIgnoreCase).findAny().orElse(null);
  }

  private void put(String name, String value) {
    String before = values.put(name, value);
    if (before != null && !before.equals(value)) {
      throw new IllegalArgumentException(
          "The URI option '" + name + "' is given twice, with different values.");
    }
  }

  /** A sentence for each option that has no effect. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private void addTags(String text) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (String tag : text.split(",", -1)) {
      int colon = tag.indexOf(':');
      if (colon > 0) {
        tags.put(tag.substring(0, colon).strip(), tag.substring(colon + 1).strip());
      } else if (!text.isEmpty()) {
        values.put(TAGS, text);
        throw bad(TAGS, "of the form name:value[,name:value]");
      }
    }
    tagSets.add(tags);
  }

  /** Parses all options, so that invalid values are refused early. */
  private void check() {
    NUMBERS.keySet().forEach(this::number);
    FLAGS.forEach(this::flag);
    SecurityOptions.FLAGS.forEach(this::flag);
    writeConcern();
    readConcern();
    readPreference();
  }

  int number(String name) {
    int min = NUMBERS.get(name)[0];
    String text = values.get(name);
    if (text == null) {
      return NUMBERS.get(name)[1];
    }
    long number = -1;
    try {
      number = Long.parseLong(text);
    } catch (NumberFormatException e) {
      // below every minimum
    }
    if (number < min || number > MAX_NUMBER) {
      throw bad(name, "a number from " + min + " to " + MAX_NUMBER);
    }
    return (int) number;
  }

  boolean flag(String name) {
    String text = values.getOrDefault(name, name.startsWith("retry") ? "true" : "false");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw bad(name, "true or false");
    };
  }

  IllegalArgumentException bad(String name, String expected) {
    return new IllegalArgumentException(
        "The URI option '"
            + name
            + "' is '"
            + values.get(name)
            + "'; it must be "
            + expected
            + ".");
  }

  /** The value of an option, or null. */
  String text(String name) {
    return values.get(name);
  }

  boolean says(String name) {
    return values.containsKey(name);
  }

  /** Whether a direct connection is requested explicitly. */
  boolean direct() {
    return flag("directConnection");
  }

  String replicaSet() {
    return values.get("replicaSet");
  }

  String appName() {
    return values.get("appName");
  }

  /** Server selection timeout; with 0 there still is one attempt. */
  int selectionMillis() {
    return Math.max(1, number("serverSelectionTimeoutMS"));
  }

  /** Connection timeout; 0 means none. */
  int connectMillis() {
    int timeout = number("connectTimeoutMS");
    return timeout > 0 ? timeout : MAX_NUMBER;
  }

  int timeoutMillis() {
    int timeout = number("timeoutMS");
    return timeout > 0 ? timeout : number("socketTimeoutMS");
  }

  TapWriteConcern writeConcern() {
    TapWriteConcern concern = TapWriteConcern.SERVER_DEFAULT;
    String w = values.get("w");
    if (w != null) {
      boolean isNumber = w.chars().allMatch(c -> c >= '0' && c <= '9');
      if (isNumber && w.length() > 2) {
        throw bad("w", "a number of members, 'majority' or the name of a mode");
      }
      concern = isNumber ? TapWriteConcern.of(Integer.parseInt(w)) : TapWriteConcern.of(w);
    }
    if (values.containsKey("journal")) {
      concern = concern.withJournal(flag("journal"));
    }
    return values.containsKey("wtimeoutMS")
        ? concern.withTimeoutMillis(number("wtimeoutMS"))
        : concern;
  }

  TapReadConcern readConcern() {
    String level = values.get("readConcernLevel");
    if (level == null) {
      return null;
    }
    for (TapReadConcern concern : TapReadConcern.values()) {
      if (concern.level().equals(level)) {
        return concern;
      }
    }
    throw bad("readConcernLevel", "local, available, majority, linearizable or snapshot");
  }

  TapReadPreference readPreference() {
    TapReadPreference preference = TapReadPreference.PRIMARY;
    if (says("readPreference")) {
      try {
        preference = TapReadPreference.of(values.get("readPreference"));
      } catch (IllegalArgumentException e) {
        throw bad(
            "readPreference",
            "primary, primaryPreferred, secondary, secondaryPreferred or nearest");
      }
    }
    if (!tagSets.isEmpty()) {
      preference = preference.withTagSets(tagSets);
    }
    return says("maxStalenessSeconds")
        ? preference.withMaxStalenessSeconds(maxStalenessSeconds())
        : preference;
  }

  private int maxStalenessSeconds() {
    String text = values.get("maxStalenessSeconds");
    boolean plain = !text.isEmpty() && text.length() <= 9;
    for (int i = 0; i < text.length(); i++) {
      plain &= text.charAt(i) >= '0' && text.charAt(i) <= '9';
    }
    int seconds = plain ? Integer.parseInt(text) : -1;
    if (text.equals("-1")) {
      return -1;
    }
    int heartbeatSeconds = (number("heartbeatFrequencyMS") + 999) / 1000;
    int min = Math.max(90, heartbeatSeconds + IDLE_WRITE_SECONDS);
    if (seconds < min) {
      throw bad("maxStalenessSeconds", "-1 or a number of at least " + min);
    }
    return seconds;
  }
}
