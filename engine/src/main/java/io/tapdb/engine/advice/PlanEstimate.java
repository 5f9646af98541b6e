// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.filter.Filter;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.IdLookup;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.planner.Candidate;
import io.tapdb.engine.query.SearchExample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates the work of plans for one query without running them: it counts the keys of a sample
 * that lie within the bounds which the planner has chosen.
 */
final class PlanEstimate {
  /** The work of some steps, and the indexes that they read. */
  record Cost(double work, List<IndexEntry> indexes) {}

  private final DocumentSample sample;
  private final ScanContext context;
  private final double matches;
  private final Map<Integer, SampleKeys> keys = new HashMap<>();

  /**
   * Creates the estimator.
   *
   * @param found how many documents are known to match, even if the sample has none of them
   * @param context holds the memory of the keys
   */
  PlanEstimate(DocumentSample sample, Filter filter, long found, ScanContext context) {
    this.sample = sample;
    this.context = context;
    long matching = sample.documents().stream().filter(filter::matches).count();
    this.matches = Math.max((double) found, matching * sample.weight());
  }

  Cost of(Candidate plan) {
    Cost whole = of(plan.rows());
    return endsEarly(plan) ? new Cost(whole.work * wanted(plan) / matches, whole.indexes) : whole;
  }

  /** Whether its limit ends a plan before it has found all matches. */
  boolean endsEarly(Candidate plan) {
    return plan.sort() == null && plan.skipLimit().limit() > 0 && wanted(plan) < matches;
  }

  private static double wanted(Candidate plan) {
    return (double) plan.skipLimit().skip() + plan.skipLimit().limit();
  }

  /** What a plan would examine in vain if it read to its end. */
  double wasteOf(Candidate plan) {
    return Math.max(0, of(plan.rows()).work - SearchExample.WORK_PER_ROW * matches);
  }

  private Cost of(PlanNode step) {
    return step.alternatives().stream()
        .map(this::ofWay)
        .min(Comparator.comparingDouble(Cost::work))
        .orElseThrow();
  }

  private Cost ofWay(PlanNode step) {
    if (step instanceof IndexScan scan) {
      SampleKeys own =
          keys.computeIfAbsent(
              scan.index().table(), unused -> new SampleKeys(scan.index(), sample, context));
      return new Cost(own.workOf(scan), List.of(scan.index()));
    }
    if (step instanceof IdLookup lookup) {
      return new Cost((double) SearchExample.WORK_PER_ROW * lookup.ids().size(), List.of());
    }
    double work = step.inputs().isEmpty() ? (double) context.records() : 0;
    List<IndexEntry> indexes = new ArrayList<>();
    for (PlanNode input : step.inputs()) {
      Cost cost = of(input);
      work += cost.work;
      indexes.addAll(cost.indexes);
    }
    return new Cost(work, indexes);
  }
}
