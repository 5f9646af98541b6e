// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.aggregate.SeriesFields;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.filter.TypeBracket;
import io.tapdb.engine.plan.SeriesBounds;
import io.tapdb.engine.plan.SeriesFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Splits the conditions of a query on a time series collection into a {@link SeriesFilter}. */
final class SeriesConditions {
  /** The operators that cannot tell equal values apart. */
  private static final Set<String> COMPARISONS = Set.of("$eq", "$in", "$gt", "$gte", "$lt", "$lte");

  private static final Intervals DATES =
      Intervals.of(List.of(TypeBracket.of(BsonTypes.DATE)), true);

  private final PlanningScope scope;
  private final SeriesFields fields;
  private final boolean sameCollation;

  SeriesConditions(PlanningScope scope, SeriesFields fields) {
    this.scope = scope;
    this.fields = fields;
    this.sameCollation = scope.collection().collation().equals(scope.spec().collation());
  }

  /** The filter of the query, with further conditions. */
  SeriesFilter split(List<Filter> further) {
    scope.countPass();
    Set<Filter> proven = new HashSet<>();
    List<SeriesFilter.Values> ofSeries = new ArrayList<>();
    List<SeriesFilter.Span> spans = new ArrayList<>();
    for (Predicates.Predicate each : scope.predicates().all()) {
      String path = each.path().text();
      if (path.equals(fields.time())
          && each.intervals().isExact()
          && each.intervals().list().size() == 1
          && holdsForKeys(each)) {
        proven.add(each.source());
      } else if (!fields.isInMeta(path)) {
        addSpan(each, spans);
      } else if (each.source() instanceof PathFilter leaf
          && each.intervals().isExact()
          && each.withArrays() != null
          && each.withArrays().list().equals(each.intervals().list())
          && COMPARISONS.contains(leaf.operator())
          && holdsForKeys(each)) {
        ofSeries.add(new SeriesFilter.Values(leaf, each.intervals()));
      }
    }
    List<Filter> ofMeta = new ArrayList<>();
    List<Filter> ofRow = new ArrayList<>(further);
    for (Filter each : scope.conditions()) {
      if (!proven.contains(each)) {
        (fields.areInMeta(Filters.dependencies(each)) ? ofMeta : ofRow).add(each);
      }
    }
    return new SeriesFilter(bounds(), ofSeries, Filters.and(ofMeta), spans, Filters.and(ofRow));
  }

  private boolean holdsForKeys(Predicates.Predicate predicate) {
    return predicate.origin() != Predicates.Origin.EXISTS
        && (sameCollation || !predicate.intervals().dependsOnCollation());
  }

  private static void addSpan(Predicates.Predicate predicate, List<SeriesFilter.Span> spans) {
    Interval span = predicate.withArrays() == null ? null : predicate.withArrays().span();
    if (span != null && FieldBounds.firstNumber(predicate.path()) < 0) {
      spans.add(new SeriesFilter.Span(predicate.path(), span.low(), span.high()));
    }
  }

  private SeriesBounds bounds() {
    Intervals allowed = allowed(FieldPath.of(fields.time()));
    List<Interval> times = (allowed == null ? DATES : allowed.intersect(DATES)).list();
    if (times.isEmpty()) {
      return new SeriesBounds(List.of(), Long.MIN_VALUE, Long.MAX_VALUE);
    }
    Interval first = times.getFirst();
    Interval last = times.getLast();
    return new SeriesBounds(
        metas(),
        first.low().int64() + (first.lowInclusive() ? 0 : 1),
        last.high().int64() - (last.highInclusive() ? 0 : 1));
  }

  private List<Interval> metas() {
    Intervals allowed = fields.meta() == null ? null : allowed(FieldPath.of(fields.meta()));
    if (allowed == null) {
      return null;
    }
    if (!scope.collection().indexes().getFirst().isMultikey()) {
      return allowed.list();
    }
    // an array is stored as one value, and any of its elements may match
    List<Interval> withArrays = new ArrayList<>(allowed.list());
    withArrays.add(TypeBracket.of(BsonTypes.ARRAY));
    return Intervals.of(withArrays, false).list();
  }

  /** The values other than arrays that a match can have in a field; null for any. */
  private Intervals allowed(FieldPath field) {
    List<Intervals> all = new ArrayList<>();
    for (Predicates.Predicate each : scope.predicates().on(field)) {
      if (holdsForKeys(each)) {
        all.add(each.intervals());
      }
    }
    return Intervals.sharedBy(all);
  }
}
