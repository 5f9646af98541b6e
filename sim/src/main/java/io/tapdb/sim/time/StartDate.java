// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.time;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * What the clocks show when a run starts, in milliseconds since 1970. The date has a random
 * generator of its own, so that it takes no number from the other draws of its seed.
 */
public final class StartDate {
  /** On 19 January 2038, seconds outgrow a signed int, and timestamps become negative longs. */
  public static final long SIGN_CHANGE = (1L << 31) * 1000;

  /** For runs that draw no date. It is in 2042, where a signed comparison of timestamps fails. */
  public static final long FIXED = 2_286_457_600_000L;

  private static final long SECOND = 1000;
  private static final long WEEK = Duration.ofDays(7).toMillis();
  private static final long DECADES = Duration.ofDays(30 * 365).toMillis();

  /** The usual sum of the time that a life skips. */
  private static final long LIFE = Duration.ofDays(120).toMillis();

  private StartDate() {}

  /** For a run of a set that lasts about so long. */
  public static long ofSet(long seed, int seconds) {
    return draw(seed, seconds * SECOND, SECOND);
  }

  /** For a life. All begin at the same time of the week, which schedules depend on. */
  public static long ofLife(long seed) {
    return draw(seed, LIFE, WEEK);
  }

  /** A third of the runs passes the change of sign, and a sixth begins just after it. */
  private static long draw(long seed, long length, long unit) {
    RandomGenerator random = new SplittableRandom(seed);
    long date =
        switch (random.nextInt(6)) {
          case 0, 1 -> SIGN_CHANGE - random.nextLong(1, length);
          case 2 -> SIGN_CHANGE + unit + random.nextLong(length);
          case 3 -> SIGN_CHANGE + random.nextLong(2 * DECADES);
          default -> SIGN_CHANGE - random.nextLong(DECADES);
        };
    return date - Math.floorMod(date - FIXED, unit);
  }
}
