// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * What a generated move may have or lack. Each seed draws some, so that a fault that ends a move
 * early does not hide the others in all seeds.
 */
enum Oddity {
  /** Dates far from the years that 32 bits of seconds can count. */
  FAR_DATES(50),
  /** Ids and meta values of all types. */
  ODD_KEYS(50),
  /** Measurements without an {@code _id}. */
  NO_IDS(50),
  /** Measurements with the same {@code _id}, or equal in all fields. */
  TWINS(40),
  /** Documents of up to exactly 16 MiB. */
  LARGE_DOCUMENTS(10),
  /** A time series that is too large to be read in one piece. */
  LARGE_SERIES(12),
  /** Capped collections that updates or a lower limit leave above their limit. */
  OVERFULL(15),
  /** Collections and indexes that come, change and go during the move. */
  DEFINITIONS(50),
  /** The old cluster is shut down or killed, and starts again. */
  RESTARTS(25),
  /** The origin changes only once {@code finish} has compared a part of it. */
  LATE_CHANGES(40),
  /** The command that follows the origin is killed before {@code finish}. */
  KILLED_TOOL(25),
  /** The first {@code finish} has {@code --reverse} already. */
  REVERSED_AT_ONCE(50),
  /** The operator asks {@code verify} before {@code finish}. */
  VERIFIED(20),
  /** Somebody changes the target, on the way in or back. */
  PLANTED(25),
  /** Time series with a TTL index, which MongoDB cannot change in place. */
  EXPIRING_SERIES(40);

  private final int percent;

  Oddity(int percent) {
    this.percent = percent;
  }

  static Set<Oddity> draw(RandomGenerator random) {
    Set<Oddity> drawn = EnumSet.allOf(Oddity.class);
    drawn.removeIf(oddity -> random.nextInt(100) >= oddity.percent);
    if (drawn.contains(LARGE_SERIES) && random.nextBoolean()) {
      // such a seed is costly, so it gets what makes filters on the time unreliable
      drawn.addAll(Set.of(FAR_DATES, RESTARTS));
    }
    return drawn;
  }
}
