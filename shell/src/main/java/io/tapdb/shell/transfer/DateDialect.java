// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** A way to write the layout of dates. Each is translated to that of Go. */
enum DateDialect {
  /** The reference time of Go, Mon Jan 2 15:04:05 MST 2006, as the column would write it. */
  GO("2006-01-02 15:04:05", "", ""),
  /** The letters of Microsoft's SQL Server and .NET. */
  MS(
      "yyyy-MM-dd HH:mm:ss",
      "dddd=Monday ddd=Mon dd=02 d=2 MMMM=January MMM=Jan MM=01 M=1 hh=03 h=3 HH=15 H=15 mm=04 m=4"
          + " ss=05 s=5 tt=PM yyyy=2006 yyy=2006 yy=06 zzz=-07:00 zz=-07",
      "[fF]+"),
  /** The words of Oracle, in any letter case. */
  ORACLE(
      "YYYY-MM-DD HH24:MI:SS",
      "AM=PM DAY=Monday DY=Mon DD=02 HH12=03 HH24=15 HH=03 MI=04 MONTH=January MON=Jan MM=01 SS=05"
          + " TZD=MST TZH:TZM=-07:00 TZHTZM=-0700 TZH=-07 YYYY=2006 YY=06",
      "FF[1-9]?");

  private final String example;
  private final String words;
  private final String fraction;

  /**
   * Defines a dialect.
   *
   * @param words pairs of a word and its translation; a word stands before those that it begins
   *     with
   * @param fraction the pattern of what stands for fractions of a second, after a point or a comma
   */
  DateDialect(String example, String words, String fraction) {
    this.example = example;
    this.words = words;
    this.fraction = fraction;
  }

  /** A layout with date and time, for messages. */
  String example() {
    return example;
  }

  String toGo(String layout) {
    if (this == GO) {
      return layout;
    }
    Map<String, String> translations = new LinkedHashMap<>();
    Arrays.stream(words.split(" "))
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> translations.put(pair[0], pair[1]));
    return Pattern.compile(String.join("|", translations.keySet()) + "|(?<=[.,])" + fraction)
        .matcher(this == ORACLE ? layout.toUpperCase(Locale.ROOT) : layout)
        .replaceAll(word -> translations.getOrDefault(word.group(), "999"));
  }
}
