// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.CoveredProjection;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.IndexBounds;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.KeyFilter;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.SortMerge;
import java.util.ArrayList;
import java.util.List;

/** Builds the steps that read one index for a query. */
record IndexAccess(IndexChoice choice, PlanningScope scope) {
  /** A merge keeps a cursor open for each scan. */
  private static final int MAX_SCANS = 200;

  /** Whether the rows can be had in the order of the query without a sort. */
  boolean isOrdered() {
    return choice.orderFor(scope.spec().sort(), 0) != 0 || split() > 0;
  }

  /** A guess at how little is read: the lower, the better. */
  int rank() {
    boolean covers = CoveredProjection.canCover(choice.index(), scope.spec().needed());
    return choice.rank() - (isOrdered() ? 3 : 0) - (covers ? 1 : 0);
  }

  Access access() {
    scope.countPass();
    scope.holdSteps(1);
    Tests tests = tests();
    int order = choice.orderFor(scope.spec().sort(), 0);
    int split = order == 0 ? split() : 0;
    PlanNode keys =
        split > 0
            ? merged(split, tests.ofKeys())
            : new IndexScan(
                choice.index(), choice.bounds(), order < 0, tests.ofKeys(), choice::meetsProven);
    boolean ordered = order != 0 || split > 0;
    PlanNode rows =
        tests.ofDocuments() == null ? rows(keys, ordered) : new Fetch(keys, tests.ofDocuments());
    return new Access(choice.name(), rows, ordered, choice.isNarrow());
  }

  /** Where the conditions are tested that the bounds do not prove; null for none. */
  private record Tests(KeyFilter ofKeys, Filter ofDocuments) {}

  private Tests tests() {
    List<Filter> left = choice.residual(scope);
    KeyFilter all = left.isEmpty() ? null : KeyFilter.of(choice.index(), Filters.and(left));
    if (all != null || left.size() < 2) {
      return new Tests(all, all == null && !left.isEmpty() ? left.getFirst() : null);
    }
    List<Filter> ofKeys = new ArrayList<>();
    List<Filter> ofDocuments = new ArrayList<>();
    for (Filter each : left) {
      scope.meter().step();
      boolean early = Filters.cannotFail(each) && KeyFilter.of(choice.index(), each) != null;
      (early ? ofKeys : ofDocuments).add(each);
    }
    KeyFilter some = ofKeys.isEmpty() ? null : KeyFilter.of(choice.index(), Filters.and(ofKeys));
    return new Tests(some, Filters.and(some == null ? left : ofDocuments));
  }

  /** Matching keys with as much of their documents as the query needs. */
  PlanNode rows(PlanNode keys, boolean ordered) {
    QuerySpec spec = scope.spec();
    Dependencies needed =
        ordered && spec.needed().metadata().isEmpty() ? spec.consumer().reads() : spec.needed();
    if (!needed.isWhole() && needed.paths().isEmpty()) {
      return keys instanceof IndexScan scan && spec.sort() == null ? scan.counted() : keys;
    }
    PlanNode covered = CoveredProjection.over(keys, choice.index(), needed, spec.shown());
    return covered == null ? new Fetch(keys, null) : covered;
  }

  /** The number of leading fields whose values, scanned one by one, each give the order; or 0. */
  private int split() {
    long scans = 1;
    for (int fields = 1; fields <= choice.listed(); fields++) {
      scans *= choice.bounds().fields().get(fields - 1).list().size();
      if (scans == 0 || scans > MAX_SCANS) {
        return 0;
      }
      if (choice.orderFor(scope.spec().sort(), fields) != 0) {
        return fields;
      }
    }
    return 0;
  }

  private PlanNode merged(int split, KeyFilter filter) {
    IndexEntry index = choice.index();
    boolean backward = choice.orderFor(scope.spec().sort(), split) < 0;
    List<List<Intervals>> combinations = List.of(choice.bounds().fields());
    for (int field = 0; field < split; field++) {
      combinations = byValue(combinations, field);
    }
    scope.holdSteps(combinations.size());
    List<PlanNode> scans = new ArrayList<>();
    combinations.forEach(
        each ->
            scans.add(
                new IndexScan(
                    index, new IndexBounds(index, each), backward, filter, choice::meetsProven)));
    return SortMerge.ofScans(
        scans,
        scope.spec().sort(),
        index.fields().subList(0, split),
        backward,
        scope.spec().filter());
  }

  private static List<List<Intervals>> byValue(List<List<Intervals>> combinations, int field) {
    List<List<Intervals>> split = new ArrayList<>();
    for (List<Intervals> combination : combinations) {
      for (Interval value : combination.get(field).list()) {
        List<Intervals> one = new ArrayList<>(combination);
        one.set(field, Intervals.of(List.of(value), false));
        split.add(one);
      }
    }
    return split;
  }
}
