// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Time zones in date strings: offsets and abbreviations. Zone names such as {@code Europe/Paris}
 * are accepted in the {@code timezone} argument only.
 */
final class DateStringZones {
  /** Unambiguous abbreviations and their offsets from UTC in hours. */
  private static final String TABLE =
      """
      utc 0 gmt 0 ut 0 z 0 wet 0 west 1 bst 1 cet 1 cest 2 met 1 mest 2 eet 2 eest 3 msk 3
      nst -3.5 ndt -2.5 ast -4 adt -3 est -5 edt -4 cst -6 cdt -5 mst -7 mdt -6 pst -8 pdt -7
      akst -9 akdt -8 hst -10 sast 2 hkt 8 jst 9 awst 8 acst 9.5 acdt 10.5 aest 10 aedt 11
      nzst 12 nzdt 13 uct 0 wat 1 cat 2 eat 3 idt 3 msd 4 pkt 5 wib 7 wita 8 wit 9 awdt 9 chst 10
      """;

  private static final Map<String, Zone> ABBREVIATIONS = abbreviations();

  private DateStringZones() {}

  private static Map<String, Zone> abbreviations() {
    Map<String, Zone> zones = new HashMap<>();
    String[] words = TABLE.strip().split("\\s+");
    for (int i = 0; i < words.length; i += 2) {
      zones.put(words[i], Zone.ofMinutes((int) (Double.parseDouble(words[i + 1]) * 60)));
    }
    // the military zones
    for (int hours = 1; hours <= 12; hours++) {
      zones.put("abcdefghiklm".substring(hours - 1, hours), Zone.ofMinutes(60 * hours));
      zones.put("nopqrstuvwxy".substring(hours - 1, hours), Zone.ofMinutes(-60 * hours));
    }
    return Map.copyOf(zones);
  }

  /** The time zone with this abbreviation, or null. */
  static Zone byAbbreviation(String name) {
    return ABBREVIATIONS.get(name.toLowerCase(Locale.ROOT));
  }

  /** The offset {@code +h}, {@code +hh}, {@code +hmm}, {@code +hhmm} or {@code +hh:mm}. */
  static Zone offset(String signed) {
    String digits = signed.substring(1);
    int colon = digits.indexOf(':');
    int hours = colon >= 0 ? colon : digits.length() <= 2 ? digits.length() : digits.length() - 2;
    String minutes = digits.substring(colon >= 0 ? colon + 1 : hours);
    int total =
        Integer.parseInt(digits.substring(0, hours)) * 60
            + (minutes.isEmpty() ? 0 : Integer.parseInt(minutes));
    return Zone.ofMinutes(signed.charAt(0) == '-' ? -total : total);
  }
}
