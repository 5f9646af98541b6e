// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.Stage;

/**
 * The trial of one plan.
 *
 * @param results the rows that it found; 0 if it only counted
 * @param examined the keys that it read
 * @param cost the lower, the better
 * @param stage what is left of it: closed, with its statistics; null if nothing was tried
 */
record Outcome(
    Candidate candidate, Progress progress, long results, long examined, double cost, Stage stage) {
  /** How far a plan got, from worst to best. */
  enum Progress {
    NONE,
    BATCH,
    FINISHED
  }

  /** The cost of what it has examined. */
  double spent() {
    return Attempt.spentBy(stage);
  }

  boolean isDecided() {
    return progress != Progress.NONE;
  }

  /** Whether the query cannot take more than this trial has. */
  boolean isFinal() {
    return progress == Progress.FINISHED && !candidate.hopesToEndEarly();
  }

  /** Earlier candidates are likely to be better, so a later one has to be ahead. */
  boolean beats(Outcome earlier) {
    if (progress != earlier.progress) {
      return progress.compareTo(earlier.progress) > 0;
    }
    // only a run shows where a limit ends a plan, and the others can be counted beside it
    if (!isDecided() && candidate.endsEarly() != earlier.candidate.endsEarly()) {
      return candidate.endsEarly();
    }
    boolean blind = !isDecided() && results + earlier.results == 0;
    return !blind && cost < earlier.cost;
  }
}
