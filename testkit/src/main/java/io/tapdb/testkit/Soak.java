// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.time.Duration;

/** The length of soak tests: all of it, or the share that {@code -Dsoak.percent=N} names. */
public final class Soak {
  private static final String PERCENT = "soak.percent";

  private Soak() {}

  /**
   * The share of a number of rounds, seeds, seconds or documents.
   *
   * @param min the least with which the test can still pass, and fail for its purpose
   */
  public static int scale(int full, int min) {
    return scale(full, min, percent());
  }

  static int scale(int full, int min, int percent) {
    return Math.max(min, Math.toIntExact((long) full * percent / 100));
  }

  /** Whether they run at their full length, and so also combine each case with each setting. */
  public static boolean isWhole() {
    return percent() == 100;
  }

  /** How long a generated test searches: {@code -Dminutes=M}, or else the share of an hour. */
  public static Duration searchTime() {
    Long minutes = Long.getLong("minutes");
    return minutes == null ? Duration.ofSeconds(scale(3600, 1)) : Duration.ofMinutes(minutes);
  }

  private static int percent() {
    return parsePercent(System.getProperty(PERCENT, "100"));
  }

  static int parsePercent(String text) {
    if (!text.matches("[1-9][0-9]?|100")) {
      throw new IllegalArgumentException(
          "-D" + PERCENT + " must be a whole number from 1 to 100, not '" + text + "'");
    }
    return Integer.parseInt(text);
  }
}
