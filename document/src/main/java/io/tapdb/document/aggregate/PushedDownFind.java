// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.MovedFilters;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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
    List<Stage> stages = metadataAfterFind(arranged);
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
    return new PushedDownFind(filter, sort, skip, limit, rest.neededValues(), rest);
  }

  /**
   * The same with a later sort as its own, where that may save work.
   *
   * @param ordered whether a find has a plan that gives its order without sorting
   */
  public PushedDownFind withIndexOrder(Predicate<PushedDownFind> ordered, WorkMeter meter) {
    return SortIntoFind.apply(this, ordered, meter);
  }

  /** The size of the sample that is all that is needed of the collection; 0 if there is none. */
  public long sampleSize() {
    boolean whole = sort == null && takesAll() && filter == Always.TRUE;
    return whole && next() instanceof Sample sample ? sample.size() : 0;
  }

  /**
   * How many of the documents may be enough for a later limit; 0 if there is none. More are read if
   * the stages before it drop rows.
   */
  public long expectedRows() {
    return limit > 0 ? 0 : SortIntoFind.laterLimit(rest.stages(), 0);
  }

  /** The needed paths that are not only sorted by. */
  public Dependencies shown() {
    boolean sorts = !needed.isWhole() && rest.stages().stream().anyMatch(Sort.class::isInstance);
    return sorts && seriesDemand() == null ? rest.shownValues() : needed;
  }

  /** How the remaining stages read the documents. */
  public Reading reading() {
    return SortIntoFind.reading(rest.stages());
  }

  /** Whether every document that matches goes to the remaining stages. */
  boolean takesAll() {
    return skip == 0 && limit == 0;
  }

  /** Which of the documents found are enough for the remaining stages; null if all are needed. */
  public OnePerValue onePerValue() {
    return takesAll() && next() instanceof Group group ? GroupNeeds.onePerValue(group, sort) : null;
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
    for (Filter part : MovedFilters.conjuncts(match.filter())) {
      boolean waits = Filters.readsMetadata(part) && SearchFilters.of(part).isEmpty();
      (waits ? later : found).add(part);
    }
    List<Stage> split = new ArrayList<>(stages);
    split.set(0, new Match(Filters.and(found)));
    split.add(1, new Match(Filters.and(later)));
    return split;
  }
}
