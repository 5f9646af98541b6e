// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

/**
 * Decides when the rivals of a running plan are tried, and with what budget. It goes by the plan's
 * {@linkplain CostModel#waste waste} alone. Pure: each look gives the policy for the next.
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
    /** It is a guess, relies on a later limit, or has lost its trust. */
    DOUBTED
  }

  /** What the rivals get at a look. */
  enum Action {
    NOTHING,
    /** A small share of the waste, which finds only a plan that is far better. */
    PROBE,
    /** As much as the plan has wasted, each. */
    CHALLENGE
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

  /** For a plan from the cache. */
  static ReplanPolicy trusted(int plans, long usualWaste) {
    int rivals = rivalsAmong(plans);
    long firstProbe = (long) LEAST_KEYS * PROBE_DIVISOR * rivals;
    return new ReplanPolicy(State.TRUSTED, rivals, tolerated(plans, usualWaste), firstProbe);
  }

  private static int rivalsAmong(int plans) {
    return Math.max(1, plans - 1);
  }

  private static long tolerated(int plans, long usualWaste) {
    return Math.max((long) LEAST_KEYS * plans, TOLERANCE * usualWaste);
  }

  /**
   * The usual waste of a shape after a run whose last plan, which no rival has beaten, has wasted
   * so much. Once the shape is learnt, one odd run can at most double it.
   */
  static long usualAfter(int plans, long usualWaste, long waste, boolean learning) {
    return Math.max(
        usualWaste, learning ? waste : Math.min(waste, tolerated(plans, usualWaste) / 2));
  }

  /** Looks at a plan that has wasted so much. */
  Look at(long waste) {
    if (waste > limit) {
      return new Look(
          Action.CHALLENGE,
          waste,
          new ReplanPolicy(State.DOUBTED, rivals, waste + waste / 2, NEVER));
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
