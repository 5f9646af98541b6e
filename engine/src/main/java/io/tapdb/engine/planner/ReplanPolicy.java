// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import java.util.SplittableRandom;

/**
 * Decides when the rivals of a running plan are tried, and with what budget. It goes by the plan's
 * {@linkplain CostModel#waste waste} alone. Pure: each look gives the policy for the next.
 *
 * <p>One rule keeps a plan from sticking: <em>the waste that is usual for a shape follows only what
 * comparisons have shown, in both directions</em> ({@link #usualAfter}), and an {@linkplain
 * #isAudited audit} compares even a plan that never exceeds it.
 *
 * @param rivals the number of other plans, at least 1
 * @param limit the waste beyond which the rivals get a challenge
 * @param probeAt the waste beyond which they get a probe
 */
record ReplanPolicy(State state, int rivals, long limit, long probeAt) {
  /** So many runs of a shape begin with a trial. They show how much waste is usual for it. */
  static final int LEARNING_RUNS = 8;

  /** To try a plan for fewer keys costs more than it can tell. */
  private static final int LEAST_KEYS = 16;

  /** A trusted plan may waste so many times what is usual. */
  private static final int TOLERANCE = 4;

  /** With this share of the waste, all probes together add less than a tenth to a query. */
  private static final int PROBE_DIVISOR = 24;

  /** A longer scan gets no longer check. */
  private static final int LONG_SCAN = 32_768;

  /** For each rival, one in so many runs is audited. That adds at most a sixteenth to them. */
  private static final int RUNS_PER_AUDIT = 16;

  /** An audit finds a rival that needs the waste divided by this, each time that has grown so. */
  private static final int AUDIT_GROWTH = 2;

  private static final int PROBE_GROWTH = 4;
  private static final long NEVER = Long.MAX_VALUE;

  /** What is known of the running plan. */
  enum State {
    /**
     * It has answered this query in a trial, or is a scan that has passed its check. It runs to its
     * end.
     */
    PROVEN,
    /** It comes from the cache, and has wasted no more than is tolerated. */
    TRUSTED,
    /** The same in a run that has been picked for an audit. */
    AUDITED,
    /** It is a guess, relies on a later limit, or has lost its trust. */
    DOUBTED
  }

  /** What the rivals get at a look. */
  enum Action {
    NOTHING,
    /** A small share of the waste, which finds only a plan that is far better. */
    PROBE,
    /** Half of what the plan has wasted, each. */
    AUDIT,
    /** As much as the plan has wasted, each. */
    CHALLENGE
  }

  /** What a run has shown of the plan with which it began. */
  enum Verdict {
    /** It has stayed trusted, so the best plan may need any part of its waste. */
    UNKNOWN,
    /** It has won a trial, passed a check, or withstood a challenge. */
    UPHELD,
    /** It has lost to a probe, which shows only that these values are far from the usual ones. */
    BYPASSED,
    /** It has lost to an audit or a challenge. */
    BEATEN;

    /** The verdict after a look that has tried the rivals. */
    Verdict after(Action action, boolean lost) {
      if (lost) {
        return action == Action.PROBE ? BYPASSED : BEATEN;
      }
      return this == UNKNOWN && action == Action.CHALLENGE ? UPHELD : this;
    }
  }

  /**
   * The result of a look.
   *
   * @param keys each rival may spend what so many keys of the running plan have cost
   * @param next the policy if no rival takes over
   */
  record Look(Action action, long keys, ReplanPolicy next) {}

  /** Whether a run begins with a trial, after so many of its shape have. */
  static boolean isLearning(long trials) {
    return trials < LEARNING_RUNS;
  }

  /**
   * What each rival may spend before a cached scan of so many documents begins; 0 if the scan is
   * too short for that.
   */
  static long keysBeforeScan(int plans, long documents) {
    long keys = Math.min(documents, LONG_SCAN) / PROBE_DIVISOR / rivalsAmong(plans);
    return keys < LEAST_KEYS ? 0 : keys;
  }

  static ReplanPolicy proven(int plans) {
    return new ReplanPolicy(State.PROVEN, rivalsAmong(plans), NEVER, NEVER);
  }

  /** For a plan that has examined so many keys in a trial, without coming to its end. */
  static ReplanPolicy doubted(int plans, long examined) {
    long limit = Math.max((long) LEAST_KEYS * plans, examined);
    return new ReplanPolicy(State.DOUBTED, rivalsAmong(plans), limit, NEVER);
  }

  /** For a plan from the cache, after so many earlier runs of its entry. */
  static ReplanPolicy cached(int plans, long usualWaste, long runs) {
    int rivals = rivalsAmong(plans);
    long limit = tolerated(plans, usualWaste);
    return isAudited(rivals, runs)
        ? new ReplanPolicy(State.AUDITED, rivals, limit, tolerated(plans, 0))
        : new ReplanPolicy(
            State.TRUSTED, rivals, limit, (long) LEAST_KEYS * PROBE_DIVISOR * rivals);
  }

  /**
   * One run of each block is audited: the last of the first block, and then any, so that no period
   * of a client's requests hides some of them. The choice ignores the waste, or the few runs for
   * which a plan is right could vouch for many smaller ones.
   */
  private static boolean isAudited(int rivals, long runs) {
    long length = (long) RUNS_PER_AUDIT * rivals;
    long block = runs / length;
    return runs % length
        == (block == 0 ? length - 1 : new SplittableRandom(block).nextLong(length));
  }

  private static int rivalsAmong(int plans) {
    return Math.max(1, plans - 1);
  }

  private static long tolerated(int plans, long usualWaste) {
    return Math.max((long) LEAST_KEYS * plans, TOLERANCE * usualWaste);
  }

  /**
   * The usual waste of a learnt shape after a run whose last plan has wasted so much. Trust comes
   * slowly and goes at once: an upheld plan at most doubles it, and a beaten one lowers it to the
   * waste of the winner.
   */
  static long usualAfter(int plans, long usualWaste, long waste, Verdict verdict) {
    return switch (verdict) {
      case UNKNOWN, BYPASSED -> usualWaste;
      case UPHELD -> Math.max(usualWaste, Math.min(waste, tolerated(plans, usualWaste) / 2));
      case BEATEN -> Math.min(usualWaste, waste);
    };
  }

  /** What is known before the first look. */
  Verdict verdict() {
    return state == State.TRUSTED || state == State.AUDITED ? Verdict.UNKNOWN : Verdict.UPHELD;
  }

  /** Looks at a plan that has wasted so much. */
  Look at(long waste) {
    if (waste > limit) {
      return new Look(
          Action.CHALLENGE,
          waste,
          new ReplanPolicy(State.DOUBTED, rivals, waste + waste / 2, NEVER));
    }
    if (waste > probeAt && state == State.AUDITED) {
      return new Look(
          Action.AUDIT,
          waste / AUDIT_GROWTH,
          new ReplanPolicy(state, rivals, limit, AUDIT_GROWTH * waste));
    }
    if (waste > probeAt) {
      return new Look(
          Action.PROBE,
          waste / PROBE_DIVISOR / rivals,
          new ReplanPolicy(state, rivals, limit, PROBE_GROWTH * waste));
    }
    return new Look(Action.NOTHING, 0, this);
  }

  /**
   * The keys until the next look. A long plan that wastes nothing is looked at ever more rarely.
   */
  long keysUntilLook(long waste, long examined) {
    return Math.max(Math.min(limit, probeAt) - waste, examined / LEAST_KEYS);
  }
}
