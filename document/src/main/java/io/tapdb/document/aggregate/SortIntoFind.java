// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes a sort part of the find, past stages that handle each row by itself, if an index gives the
 * order. Unlike a {@link RewriteRule} it depends on the collection: a sort in memory does better
 * where it stands, with its limit and with projected rows.
 */
final class SortIntoFind {
  private SortIntoFind() {}

  /**
   * The find with the sort; the same one if none can move, or should.
   *
   * @param ordered whether a find has a plan that gives its order without sorting
   */
  static PushedDownFind apply(
      PushedDownFind find, Predicate<PushedDownFind> ordered, WorkMeter meter) {
    List<Stage> stages = find.rest().stages();
    int at = endOfRowStages(stages, 0);
    if (!find.takesAll()
        || at == stages.size()
        || !(stages.get(at) instanceof Sort sort)
        || (find.sort() != null && !sort.hasPattern(find.sort()))) {
      return find;
    }
    List<Stage> passed = stages.subList(0, at);
    if (!passed.stream().allMatch(sort::isSameBefore)
        || !(sort.limit() > 0
            || laterLimit(stages, at + 1) > 0
            || isWorthAll(find.filter(), passed, sort))) {
      return find;
    }
    List<Stage> rest = new ArrayList<>(stages);
    if (sort.limit() > 0) {
      rest.set(at, new Limit(sort.limit()));
    } else {
      rest.remove(at);
    }
    rest.addAll(0, List.of(new Match(find.filter()), new Sort(sort.pattern().rearranged(), 0)));
    PushedDownFind sorted = PushedDownFind.of(PipelineOptimizer.arrange(rest, meter));
    return ordered.test(sorted) ? sorted : find;
  }

  private static int endOfRowStages(List<Stage> stages, int from) {
    int at = from;
    while (at < stages.size() && handlesEachRow(stages.get(at))) {
      at++;
    }
    return at;
  }

  private static boolean handlesEachRow(Stage stage) {
    return stage instanceof ProjectionStage
        || stage instanceof Match
        || stage instanceof Unwind
        || stage instanceof Lookup
        || stage instanceof UnwoundLookup
        || stage instanceof GraphLookup;
  }

  /**
   * The first limit from that place on, with the rows skipped before it; 0 if there is none, or a
   * stage before it reads all rows.
   */
  static long laterLimit(List<Stage> stages, int from) {
    int end = endOfStream(stages, from);
    if (end == stages.size() || !(stages.get(end) instanceof Limit limit)) {
      return 0;
    }
    double rows = limit.count();
    for (Stage stage : stages.subList(from, end)) {
      rows += stage instanceof Skip skip ? skip.count() : 0;
    }
    // the cast ends at the largest number, where a sum of longs would overflow
    return (long) rows;
  }

  static Reading reading(List<Stage> stages) {
    int end = endOfStream(stages, 0);
    if (end == stages.size()) {
      return Reading.BY_CURSOR;
    }
    return stages.get(end) instanceof Limit ? Reading.UP_TO_LIMIT : Reading.AT_ONCE;
  }

  /** The place of the first stage that limits the rows or waits for all of them. */
  private static int endOfStream(List<Stage> stages, int from) {
    int at = from;
    while (at < stages.size() && (handlesEachRow(stages.get(at)) || streams(stages.get(at)))) {
      at++;
    }
    return at;
  }

  private static boolean streams(Stage stage) {
    return stage instanceof Skip
        || stage instanceof ReplaceRoot
        || stage instanceof Redact
        || stage instanceof SetWindowFields
        || stage instanceof Densify
        || stage instanceof UnionWith;
  }

  /**
   * Whether the move pays though all rows are read: there are fewer before they are unwound, and
   * the order of {@code _id} is certain to come from its index unless the filter chooses another.
   */
  private static boolean isWorthAll(Filter filter, List<Stage> passed, Sort sort) {
    Dependencies read = Filters.dependencies(filter);
    sort.addDependencies(read);
    return passed.stream().allMatch(Unwind.class::isInstance)
        || (read.paths().equals(Set.of("_id"))
            && passed.stream().allMatch(ProjectionStage.class::isInstance));
  }
}
