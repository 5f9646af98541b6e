// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a pipeline that can be pushed down to a collection as a find.
 *
 * @param filter the filter of the find
 * @param sort the sort, or null
 * @param skip how many documents to skip
 * @param limit the limit after those, or 0 for none
 * @param needed the paths that the remaining stages read
 * @param rest the remaining stages, which run over the result of the find
 */
public record PushedDownFind(
    Filter filter, SortPattern sort, long skip, long limit, Dependencies needed, Pipeline rest) {

  static PushedDownFind of(List<Stage> arranged) {
    List<Stage> stages = metadataAfterFind(sortedById(arranged));
    int at = 0;
    Filter filter = Always.TRUE;
    SortPattern sort = null;
    long limit = 0;
    if (at < stages.size() && stages.get(at) instanceof Match match) {
      filter = match.filter();
      at++;
    }
    if (at < stages.size() && stages.get(at) instanceof Sort stage) {
      sort = stage.pattern();
      limit = stage.limit();
      at++;
    }
    long skip = 0;
    for (; at < stages.size(); at++) {
      if (stages.get(at) instanceof Limit stage) {
        limit = Math.min(stage.count(), limit == 0 ? Long.MAX_VALUE - skip : limit);
      } else if (stages.get(at) instanceof Skip stage
          && stage.count() < (limit == 0 ? Long.MAX_VALUE - skip : limit)) {
        skip += stage.count();
        limit -= limit == 0 ? 0 : stage.count();
      } else {
        break;
      }
    }
    Pipeline rest = Pipeline.of(stages.subList(at, stages.size()));
    return new PushedDownFind(filter, sort, skip, limit, rest.dependencies(), rest);
  }

  /** Whether every document that matches goes to the remaining stages. */
  boolean takesAll() {
    return skip == 0 && limit == 0;
  }

  /** Which of the documents found are enough for the remaining stages; null if all are needed. */
  public OnePerValue onePerValue() {
    return takesAll() && next() instanceof Group group ? GroupNeeds.onePerValue(group) : null;
  }

  /**
   * Whether the documents may be found in any order. That can change only the order of groups, the
   * rounding of sums, and which of equal values such as 1 and 1.0 is shown.
   */
  public boolean ignoresOrder() {
    return sort == null
        && takesAll()
        && next() instanceof Group group
        && GroupNeeds.ignoresOrder(group);
  }

  /** The first of the remaining stages, or null. */
  private Stage next() {
    return rest.stages().isEmpty() ? null : rest.stages().getFirst();
  }

  /** What the remaining stages need of a time series collection; null unless they group it. */
  public SeriesDemand seriesDemand() {
    return next() instanceof SeriesGroup group ? group.demand() : null;
  }

  /** Splits the conditions on metadata off the first filter: only the rows of a find have any. */
  private static List<Stage> metadataAfterFind(List<Stage> stages) {
    if (stages.isEmpty()
        || !(stages.getFirst() instanceof Match match)
        || !Filters.readsMetadata(match.filter())) {
      return stages;
    }
    List<Filter> found = new ArrayList<>();
    List<Filter> later = new ArrayList<>();
    for (Filter part :
        match.filter() instanceof And and ? and.children() : List.of(match.filter())) {
      boolean waits = Filters.readsMetadata(part) && SearchFilters.of(part).isEmpty();
      (waits ? later : found).add(part);
    }
    List<Stage> split = new ArrayList<>(stages);
    split.set(0, new Match(Filters.and(found)));
    split.add(1, new Match(Filters.and(later)));
    return split;
  }

  /**
   * Moves a sort by {@code _id} before the projections at the start of the pipeline, since the
   * {@code _id} index provides that order. Other sorts may have to hold their rows in memory, where
   * projected rows are smaller; so may this one after a filter that can choose another index.
   */
  private static List<Stage> sortedById(List<Stage> stages) {
    int first = !stages.isEmpty() && stages.getFirst() instanceof Match ? 1 : 0;
    int at = first;
    while (at < stages.size()
        && stages.get(at) instanceof ProjectionStage projecting
        && projecting.keeps("_id")) {
      at++;
    }
    if (at == first
        || at == stages.size()
        || !sortsById(stages.get(at))
        || (stages.getFirst() instanceof Match match && !readsOnlyId(match))) {
      return stages;
    }
    List<Stage> moved = new ArrayList<>(stages);
    moved.add(first, moved.remove(at));
    return moved;
  }

  private static boolean readsOnlyId(Match match) {
    Dependencies read = Filters.dependencies(match.filter());
    return !read.isWhole() && read.paths().stream().allMatch("_id"::equals);
  }

  private static boolean sortsById(Stage stage) {
    return stage instanceof Sort sort
        && sort.pattern().parts().size() == 1
        && sort.pattern().parts().getFirst().path().text().equals("_id");
  }
}
