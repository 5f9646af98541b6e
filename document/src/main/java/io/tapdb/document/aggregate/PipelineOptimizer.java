// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the {@linkplain RewriteRule rules} to a pipeline until none holds. They change neither
 * the rows nor their order, except for that of rows which a {@code $sort} finds equal.
 */
final class PipelineOptimizer {
  private static final List<RewriteRule> RULES =
      List.of(
          new MergeNeighbors(),
          new LastSortWins(),
          new AlreadySorted(),
          new MatchFirst(),
          new MatchIntoJoin(),
          new MatchIntoUnion(),
          new ImpliedMatchFirst(),
          new FewerRowsFirst());

  private PipelineOptimizer() {}

  /** As in an insertion sort, each stage moves as far as it can before the next is looked at. */
  static List<Stage> arrange(List<Stage> stages, WorkMeter meter) {
    List<Stage> arranged = new ArrayList<>(stages.size());
    List<Stage> waiting = new ArrayList<>(stages.reversed());
    while (!waiting.isEmpty()) {
      Stage next = waiting.removeLast();
      List<Stage> better = arranged.isEmpty() ? null : improved(arranged.getLast(), next, meter);
      if (better == null) {
        arranged.add(next);
      } else {
        arranged.removeLast();
        waiting.addAll(better.reversed());
      }
    }
    return arranged;
  }

  private static List<Stage> improved(Stage first, Stage second, WorkMeter meter) {
    meter.count(RULES.size());
    for (RewriteRule rule : RULES) {
      List<Stage> better = rule.apply(first, second, meter);
      if (better != null) {
        return better;
      }
    }
    return null;
  }
}
