// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.HashedKey;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Implication;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The bounds of each field of an index under the conditions of a query.
 *
 * <p>In an array, different elements may meet different conditions, but each element has its own
 * key. So only one condition bounds a multikey field, and two fields that may share an array are
 * both bounded only by one {@code $elemMatch} on it.
 */
final class FieldBounds {
  private final IndexEntry index;
  private final boolean sameCollation;
  private final List<Intervals> fields = new ArrayList<>();
  private final List<List<Predicates.Predicate>> used = new ArrayList<>();
  private final List<Predicates.Predicate> inArrays = new ArrayList<>();
  private long computed;

  FieldBounds(IndexEntry index, Collation ofQuery) {
    this.sameCollation = index.collation().equals(ofQuery);
    this.index = index;
  }

  /** Bounds the next field by those of its conditions that the index can use. */
  void add(List<Predicates.Predicate> conditions) {
    int number = fields.size();
    List<Predicates.Predicate> chosen = new ArrayList<>(conditions);
    chosen.removeIf(each -> !fits(each, number));
    if (index.isMultikey(number) && !chosen.isEmpty()) {
      chosen = List.of(Collections.min(chosen, Comparator.comparingInt(FieldBounds::looseness)));
      inArrays.addAll(chosen);
    }
    List<Intervals> allowed = new ArrayList<>(chosen.size());
    chosen.forEach(each -> allowed.add(each.intervals()));
    Intervals shared = Intervals.sharedBy(allowed);
    boolean hashed = index.fields().get(number).form() == IndexField.Form.HASH;
    fields.add(hashed && shared != null ? hashes(shared) : shared);
    used.add(chosen);
    computed += shared != null && (hashed || chosen.size() > 1) ? shared.list().size() - 1 : 0;
  }

  /** Bounds the next field without any condition; null leaves it open. */
  void addGiven(Intervals intervals) {
    fields.add(intervals);
    used.add(List.of());
  }

  private boolean fits(Predicates.Predicate predicate, int field) {
    if (!sameCollation && predicate.intervals().dependsOnCollation()) {
      return false;
    }
    if (predicate.origin() == Predicates.Origin.EXISTS) {
      // only an index that leaves documents out narrows this down
      return index.sparse() || index.isPartial();
    }
    if (index.fields().get(field).form() == IndexField.Form.HASH) {
      return predicate.intervals().arePoints();
    }
    return !index.isMultikey(field)
        || (predicate.origin() != Predicates.Origin.SCALAR_EXPRESSION
            && inArrays.stream().allMatch(other -> meetInOneKey(other, predicate)));
  }

  /** Whether a document that meets both conditions has a key that meets both. */
  private static boolean meetInOneKey(Predicates.Predicate one, Predicates.Predicate other) {
    boolean sameElement =
        one.origin() == Predicates.Origin.ELEMENT
            && other.origin() == one.origin()
            && one.source() == other.source();
    int shared = sameElement ? ((PathFilter) one.source()).path().size() : 0;
    return !one.path().part(shared).equals(other.path().part(shared));
  }

  private static int looseness(Predicates.Predicate predicate) {
    if (predicate.origin() == Predicates.Origin.EXISTS) {
      return 2;
    }
    return predicate.intervals().arePoints() ? 0 : 1;
  }

  private static Intervals hashes(Intervals values) {
    if (!values.arePoints()) {
      return Intervals.ALL;
    }
    return Intervals.of(
        values.list().stream().map(each -> Interval.point(HashedKey.inIndex(each.low()))).toList(),
        false);
  }

  /** About how many intervals were computed for this index, and are not those of the query. */
  long computedIntervals() {
    return Math.max(0, computed);
  }

  /** The allowed keys of each field, null for any. */
  List<Intervals> intervals() {
    return fields;
  }

  /** Whether the keys within the bounds of a field compare as the query compares their values. */
  boolean compareAlike(int field) {
    Intervals bounds = fields.get(field);
    return sameCollation
        || (bounds != null
            && Stream.of(BsonTypes.STRING, BsonTypes.DOCUMENT, BsonTypes.ARRAY)
                .noneMatch(bounds::overlap));
  }

  /** Whether every document in the index meets that condition of the query. */
  boolean isImplied(Filter condition, WorkMeter meter) {
    return index.isPartial()
        && new Implication(sameCollation, meter)
            .holds(index.definition().partial().filter(), condition);
  }

  /** The conditions that bound a field. */
  List<Predicates.Predicate> of(int field) {
    return used.get(field);
  }

  /** Whether a key within the bounds of the field proves this condition on it. */
  boolean prove(Predicates.Predicate predicate, int field) {
    if (predicate.leaf() == null || index.fields().get(field).form() != IndexField.Form.VALUE) {
      return false;
    }
    // arrays bring keys of null and undefined that stand for no value
    return !index.isMultikey(field)
        || (!((PathFilter) predicate.leaf()).isNegated()
            && !admitsMissing(predicate.intervals())
            && firstNumber(predicate.path()) < 0);
  }

  /** Whether a document without any of the fields could be within the bounds. */
  boolean admitMissing() {
    return used.stream().flatMap(List::stream).allMatch(FieldBounds::admitsMissing);
  }

  private static boolean admitsMissing(Predicates.Predicate predicate) {
    return predicate.origin() == Predicates.Origin.EXISTS
        ? firstNumber(predicate.path()) >= 0
        : admitsMissing(predicate.intervals());
  }

  private static boolean admitsMissing(Intervals intervals) {
    return intervals.contains(Value.NULL) || intervals.contains(Value.UNDEFINED);
  }

  /** The first part of a path that could be a position in an array, or -1. */
  static int firstNumber(FieldPath path) {
    for (int i = 1; i < path.size(); i++) {
      if (FieldPath.arrayIndex(path.part(i)) >= 0) {
        return i;
      }
    }
    return -1;
  }
}
