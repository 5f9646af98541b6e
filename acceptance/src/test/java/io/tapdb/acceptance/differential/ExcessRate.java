// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

/**
 * The limit for requests that cost too much without a stated reason: one in 5,000 of all that can
 * be generated. A run is only a sample of these. So it fails if it has more than that rate explains
 * by chance, which means the same for a run of any length; a longer run only sees more sharply.
 */
final class ExcessRate {
  static final int REQUESTS_PER_EXCESS = 5000;

  /** The share of runs that fail although the planner is just at the limit. */
  private static final double FALSE_ALARMS = 0.001;

  private ExcessRate() {}

  /** The most excesses among so many requests, by the distribution of Poisson. */
  static long allowedAmong(long requests) {
    double expected = (double) requests / REQUESTS_PER_EXCESS;
    // the chance itself would underflow in a long run
    double logOfChance = -expected;
    double atMost = Math.exp(logOfChance);
    long excesses = 0;
    while (atMost < 1 - FALSE_ALARMS) {
      excesses++;
      logOfChance += Math.log(expected / excesses);
      atMost += Math.exp(logOfChance);
    }
    return excesses;
  }
}
