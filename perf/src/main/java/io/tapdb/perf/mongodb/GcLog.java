// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What a JVM has logged with {@code -Xlog:gc,gc+heap}.
 *
 * @param promotedMegabytes the sum of all growth of the old generation; NaN unless the parallel or
 *     the serial collector has run
 */
record GcLog(
    int pauses,
    int fullCollections,
    double longestMillis,
    double totalMillis,
    double promotedMegabytes) {
  private static final Pattern PAUSE = Pattern.compile("Pause (\\w+).* ([\\d.]+)ms");
  private static final Pattern OLD = Pattern.compile("(?:OldGen|Tenured): (\\d+)K\\S*->(\\d+)K");

  static GcLog parse(String log) {
    double[] millis =
        PAUSE
            .matcher(log)
            .results()
            .mapToDouble(pause -> Double.parseDouble(pause.group(2)))
            .toArray();
    return new GcLog(
        millis.length,
        (int) PAUSE.matcher(log).results().filter(pause -> pause.group(1).equals("Full")).count(),
        Arrays.stream(millis).max().orElse(0),
        Arrays.stream(millis).sum(),
        OLD.matcher(log)
            .results()
            .mapToDouble(
                old ->
                    Math.max(0, Long.parseLong(old.group(2)) - Long.parseLong(old.group(1)))
                        / 1024.0)
            .reduce(Double::sum)
            .orElse(Double.NaN));
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d full collections; %d pauses, mean %.1f ms, longest %.1f ms; old generation grew by %.1f MB",
        fullCollections,
        pauses,
        totalMillis / pauses,
        longestMillis,
        promotedMegabytes);
  }
}
