// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import java.util.Optional;

/**
 * What a member does until it decides again.
 *
 * @param announces whether it tells the others that it is about to leave service
 * @param repair what it begins as soon as it no longer leads
 */
public record Verdict(Duty duty, boolean announces, HealingState healing, Optional<Repair> repair) {
  /** That of a member with intact files. */
  public static final Verdict FIT = staying(Duty.SERVES, HealingState.NONE);

  /** That of a member whose start has met damage, or waits for room on its disk. */
  public static final Verdict UNDECIDED = staying(Duty.STANDS_ASIDE, HealingState.NONE);

  /** How far a member takes part. It votes in any case. */
  public enum Duty {
    SERVES,
    /** It serves, but is primary only while no fit member can be. */
    SERVES_AS_LAST_RESORT,
    /** It can be read, but is not primary. */
    ONLY_READS,
    /** It is not primary, and is neither offered to readers nor ready. */
    STANDS_ASIDE
  }

  static Verdict staying(Duty duty, HealingState healing) {
    return new Verdict(duty, false, healing, Optional.empty());
  }

  /** This verdict for a member that announces to leave. */
  public Verdict announced() {
    return new Verdict(duty, true, healing, repair);
  }

  public boolean isAside() {
    return duty == Duty.STANDS_ASIDE;
  }
}
