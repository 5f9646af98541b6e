// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.KeyOrder;
import io.tapdb.engine.plan.MatchMetadata;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.SeriesMerge;
import io.tapdb.engine.plan.SortKeys;
import io.tapdb.engine.plan.SortMemory;
import io.tapdb.engine.plan.SortRows;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A whole plan that could answer a query.
 *
 * @param name its name in the plan cache
 * @param rows the part that finds the matching documents, which can be tried for a short time
 * @param sort puts a sort on top of that; null if the rows need none
 * @param fetchesLate whether the documents are read only after sort and skip
 * @param guard adds to the rows what they need outside a trial
 */
public record Candidate(
    String name,
    PlanNode rows,
    UnaryOperator<PlanNode> sort,
    boolean fetchesLate,
    SkipLimit skipLimit,
    MoveGuard guard) {
  /** The whole plan over a way of access. */
  static Candidate of(Access access, QuerySpec spec, SortMemory memory, MoveGuard guard) {
    PlanNode rows =
        MatchMetadata.over(access.rows(), spec.needed().metadata(), spec.filter(), spec.sort());
    PlanNode keys = rows instanceof Fetch fetch ? fetch.withoutNeedless() : rows;
    SkipLimit skipLimit = spec.skipLimit();
    if (access.ordered()) {
      return new Candidate(access.name(), keys, null, keys != rows, skipLimit, guard);
    }
    Function<PlanNode, SortRows> sort =
        input -> new SortRows(input, spec.sort(), spec.wanted(), memory);
    KeyOrder byKeys =
        keys != rows && !skipLimit.isAll()
            ? KeyOrder.of(keys, spec.sort(), spec.collation())
            : null;
    return byKeys == null
        ? new Candidate(access.name(), rows, sort::apply, false, skipLimit, guard)
        : new Candidate(
            access.name(),
            keys,
            input -> new SortKeys(sort.apply(input), byKeys, spec.filter()),
            true,
            skipLimit,
            guard);
  }

  /** All steps. */
  public PlanNode root() {
    return skipLimit.over(inOrder(guardedRows()), fetchesLate);
  }

  /** Its {@link #rows} as the query runs them. */
  PlanNode guardedRows() {
    return guard.rowsOf(this);
  }

  /** Some of its rows in the order of the query. */
  PlanNode inOrder(PlanNode some) {
    if (sort == null) {
      return guard.around(some, this);
    }
    return fetchesLate
        ? guard.aroundSortOfKeys(sort.apply(some), this)
        : sort.apply(guard.around(some, this));
  }

  /** Whether it returns rows without waiting for a sort. */
  boolean ordered() {
    return sort == null;
  }

  /** Whether its {@link #rows} are certain to have record ids; a merge may turn to a sort. */
  boolean hasRecordIds() {
    return !mergesSeries(rows);
  }

  private static boolean mergesSeries(PlanNode step) {
    return step instanceof SeriesMerge || step.inputs().stream().anyMatch(Candidate::mergesSeries);
  }

  /** Whether it reads no documents at all. */
  public boolean isCovered() {
    return !fetchesLate && hasOnlyKeys(rows);
  }

  private static boolean hasOnlyKeys(PlanNode step) {
    for (PlanNode way : step.alternatives()) {
      List<PlanNode> inputs = way.inputs();
      boolean keys = inputs.isEmpty() ? way instanceof IndexScan : !(way instanceof Fetch);
      if (!keys || !inputs.stream().allMatch(Candidate::hasOnlyKeys)) {
        return false;
      }
    }
    return true;
  }

  /** Whether such a limit may end it before it has found all matching documents. */
  boolean endsEarly(SkipLimit window) {
    return ordered() && window.limit() > 0;
  }

  /** Whether it reads the whole collection. */
  public boolean isScan() {
    return name.equals(Planner.NATURAL);
  }
}
