// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

/**
 * How far one plan got within a budget.
 *
 * @param examined the keys that it read, or the documents of a collection scan
 * @param cost of what it has done
 */
record Outcome(Candidate candidate, Reach reach, long examined, double cost) {
  enum Reach {
    /** The budget was too small. */
    UNFINISHED,
    /** It has the rows after which a later stage is expected to stop reading. */
    EXPECTED_ROWS,
    /** It has answered the query. */
    END
  }

  boolean isFinished() {
    return reach != Reach.UNFINISHED;
  }

  /** How its plan is watched if it runs, among so many plans. */
  ReplanPolicy policy(int plans) {
    return reach == Reach.END ? ReplanPolicy.proven(plans) : ReplanPolicy.doubted(plans, examined);
  }
}
