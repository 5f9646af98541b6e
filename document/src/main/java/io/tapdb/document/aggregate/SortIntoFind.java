// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes a sort part of the find, past stages that handle each row by itself, if an index may give
 * the order. Unlike a {@link RewriteRule} it depends on the collection: a sort in memory does
 * better where it stands, with its limit and with projected rows.
 */
final class SortIntoFind {
  private SortIntoFind() {}

  /**
   * The find with the sort; the same one if none can move, or should.
   *
   * @param indexed whether an index may give the order of that path
   */
  static PushedDownFind apply(PushedDownFind find, Predicate<FieldPath> indexed, WorkMeter meter) {
    List<Stage> stages = find.rest().stages();
    int at = endOfRowStages(stages, 0);
    if (find.sort() != null
        || !find.takesAll()
        || at == stages.size()
        || !(stages.get(at) instanceof Sort sort)) {
      return find;
    }
    List<Stage> passed = stages.subList(0, at);
    if (!passed.stream().allMatch(sort::isSameBefore)
        || !indexed.test(sort.pattern().parts().getFirst().path())
        || !(endsEarly(stages, at) || isWorthAll(find.filter(), passed, sort))) {
      return find;
    }
    List<Stage> rest = new ArrayList<>(stages);
    if (sort.limit() > 0) {
      rest.set(at, new Limit(sort.limit()));
    } else {
      rest.remove(at);
    }
    rest.addAll(0, List.of(new Match(find.filter()), new Sort(sort.pattern(), 0)));
    return PushedDownFind.of(PipelineOptimizer.arrange(rest, meter));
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

  /** Whether only the first rows of the sort at that place are needed. */
  private static boolean endsEarly(List<Stage> stages, int sort) {
    int end = endOfRowStages(stages, sort + 1);
    return ((Sort) stages.get(sort)).limit() > 0
        || (end < stages.size() && stages.get(end) instanceof Limit);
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
