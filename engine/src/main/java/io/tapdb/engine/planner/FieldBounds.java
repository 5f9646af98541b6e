// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldPath;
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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The bounds of the fields of an index under the conditions of a query. Immutable.
 *
 * <p>In an array, different elements may meet different conditions, but each element has its own
 * key. So the conditions on a multikey field are not intersected: each gives other bounds, unless
 * one {@code $elemMatch} has them. For the same reason, two fields that may share an array are both
 * bounded only by one {@code $elemMatch} on it.
 */
final class FieldBounds {
  private final IndexEntry index;
  private final boolean sameCollation;
  private final List<Field> fields;

  /**
   * The bounds of one field.
   *
   * @param keys null for any
   * @param used the conditions that they come from
   * @param flat whether no document has more than one array on its path
   * @param reason the conjunct that given bounds are for, or null
   */
  private record Field(
      Intervals keys, List<Predicates.Predicate> used, boolean flat, Filter reason) {}

  /** Bounds for none of the fields so far. */
  FieldBounds(IndexEntry index, Collation ofQuery) {
    this(index, index.collation().equals(ofQuery), List.of());
  }

  private FieldBounds(IndexEntry index, boolean sameCollation, List<Field> fields) {
    this.index = index;
    this.sameCollation = sameCollation;
    this.fields = fields;
  }

  /**
   * Each of the bounds so far with each way to bound the next field, up to a number.
   *
   * @param flat whether no document has more than one array on the path of that field
   */
  static List<FieldBounds> extend(
      List<FieldBounds> before, List<Predicates.Predicate> conditions, boolean flat, int max) {
    List<FieldBounds> extended = new ArrayList<>(before.size());
    for (int i = 0; i < before.size(); i++) {
      FieldBounds each = before.get(i);
      List<List<Predicates.Predicate>> groups = each.groups(conditions, flat);
      int room = max - extended.size() - (before.size() - 1 - i);
      for (List<Predicates.Predicate> group : groups.subList(0, Math.min(room, groups.size()))) {
        extended.add(each.with(group, flat));
      }
    }
    return extended;
  }

  /** The sets of conditions that can bound the next field together, the most promising first. */
  private List<List<Predicates.Predicate>> groups(
      List<Predicates.Predicate> conditions, boolean flat) {
    List<Predicates.Predicate> usable = new ArrayList<>(conditions);
    usable.removeIf(each -> !fits(each, flat));
    if (!index.isMultikey(fields.size()) || usable.size() < 2) {
      return List.of(usable);
    }
    Map<Object, List<Predicates.Predicate>> groups = new LinkedHashMap<>();
    for (Predicates.Predicate each : usable) {
      Object key = isOfOneValue(each, flat) ? each.source() : groups.size();
      groups.computeIfAbsent(key, any -> new ArrayList<>(1)).add(each);
    }
    return groups.values().stream()
        .sorted(Comparator.comparingInt(FieldBounds::looseness))
        .toList();
  }

  private static boolean isOfOneValue(Predicates.Predicate predicate, boolean flat) {
    return flat && predicate.origin() == Predicates.Origin.ELEMENT;
  }

  private static int looseness(List<Predicates.Predicate> group) {
    Intervals first = group.getFirst().intervals();
    return first.arePoints() ? 0 : group.size() > 1 ? 1 : first.areOpen() ? 3 : 2;
  }

  private Intervals keysOf(Predicates.Predicate predicate, int field, boolean flat) {
    return predicate.keys(index.isMultikey(field) && !isOfOneValue(predicate, flat));
  }

  private FieldBounds with(List<Predicates.Predicate> group, boolean flat) {
    List<Intervals> allowed = new ArrayList<>(group.size());
    group.forEach(each -> allowed.add(keysOf(each, fields.size(), flat)));
    Intervals shared = Intervals.sharedBy(allowed);
    boolean hashed = shared != null && isHashed(fields.size());
    return with(new Field(hashed ? hashes(shared) : shared, group, flat, null));
  }

  /**
   * The same with the next field bounded without any condition; null leaves it open.
   *
   * @param reason the conjunct that asks for these keys, or null
   */
  FieldBounds withGiven(Intervals intervals, Filter reason) {
    return with(new Field(intervals, List.of(), false, reason));
  }

  /** The conjunct that given bounds are for, or null. */
  Filter reason() {
    return fields.stream().map(Field::reason).filter(Objects::nonNull).findFirst().orElse(null);
  }

  private FieldBounds with(Field next) {
    List<Field> more = new ArrayList<>(fields.size() + 1);
    more.addAll(fields);
    more.add(next);
    return new FieldBounds(index, sameCollation, more);
  }

  private boolean isHashed(int field) {
    return index.fields().get(field).form() == IndexField.Form.HASH;
  }

  private boolean fits(Predicates.Predicate predicate, boolean flat) {
    int field = fields.size();
    Intervals keys = keysOf(predicate, field, flat);
    boolean anyCollation = sameCollation || predicate.ofPattern();
    if (keys == null || (!anyCollation && keys.dependsOnCollation())) {
      return false;
    }
    if (predicate.origin() == Predicates.Origin.EXISTS) {
      // unless the index leaves documents out, this only lets a scan reach its later fields
      return index.sparse() || index.isPartial() || field == 0;
    }
    if (isHashed(field)) {
      return keys.arePoints();
    }
    for (int i = 0; i < field && index.isMultikey(field); i++) {
      Field other = fields.get(i);
      if (index.isMultikey(i)
          && !other.used().isEmpty()
          && !meetInOneKey(other.used().getFirst(), predicate, flat && other.flat())) {
        return false;
      }
    }
    return true;
  }

  /** Whether a document that meets both conditions has a key that meets both. */
  private static boolean meetInOneKey(
      Predicates.Predicate one, Predicates.Predicate other, boolean flat) {
    boolean sameElement =
        one.origin() == Predicates.Origin.ELEMENT
            && other.origin() == one.origin()
            && one.source() == other.source();
    int shared = sameElement ? ((PathFilter) one.source()).path().size() : 0;
    return (sameElement && flat) || !one.path().part(shared).equals(other.path().part(shared));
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
    long computed = 0;
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      if (field.keys() != null && (isHashed(i) || field.used().size() > 1)) {
        computed += Math.max(0, field.keys().list().size() - 1);
      }
    }
    return computed;
  }

  /** The allowed keys of each field, null for any. */
  List<Intervals> intervals() {
    List<Intervals> all = new ArrayList<>(fields.size());
    fields.forEach(field -> all.add(field.keys()));
    return all;
  }

  boolean hasSameCollation() {
    return sameCollation;
  }

  /** Whether the keys within the bounds of a field compare as the query compares their values. */
  boolean compareAlike(int field) {
    Intervals bounds = fields.get(field).keys();
    return sameCollation
        || (bounds != null
            && Stream.of(BsonTypes.STRING, BsonTypes.DOCUMENT, BsonTypes.ARRAY)
                .noneMatch(bounds::overlap));
  }

  /** Whether a hashed field, which has no arrays, is bounded by a single value at that path. */
  boolean hashOneValue(FieldPath path) {
    for (int i = 0; i < fields.size(); i++) {
      for (Predicates.Predicate each : isHashed(i) ? of(i) : List.<Predicates.Predicate>of()) {
        Intervals values = each.intervals();
        if (each.path().text().equals(path.text())
            && values.list().size() == 1
            && values.arePoints()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether every document in the index meets that condition of the query. */
  boolean isImplied(Filter condition, WorkMeter meter) {
    return index.isPartial()
        && new Implication(sameCollation, meter)
            .holds(index.definition().partial().filter(), condition);
  }

  /** The conditions that bound a field. */
  List<Predicates.Predicate> of(int field) {
    return fields.get(field).used();
  }

  /** Adds the conjuncts that a key within the bounds proves. */
  void addProven(Set<Filter> proven) {
    for (int i = 0; i < fields.size(); i++) {
      if (asksOnlyForValue(fields.get(i).reason())) {
        proven.add(fields.get(i).reason());
      }
      for (Predicates.Predicate each : of(i)) {
        if (index.fields().get(i).form() == IndexField.Form.VALUE
            && (keysOf(each, i, fields.get(i).flat()).isExact() || isProvenByAnyKey(each))) {
          proven.add(each.source());
        }
      }
    }
  }

  /** Any key of a wildcard index at or below the path of such a conjunct proves it. */
  private static boolean asksOnlyForValue(Filter reason) {
    return reason instanceof PathFilter leaf
        && leaf.operator().equals("$exists")
        && !leaf.isNegated()
        && firstNumber(leaf.path()) < 0;
  }

  /** A sparse index of one field has keys only of the documents in which that exists. */
  private boolean isProvenByAnyKey(Predicates.Predicate predicate) {
    return predicate.origin() == Predicates.Origin.EXISTS
        && index.sparse()
        && index.fields().size() == 1
        && (predicate.path().size() == 1 || !index.isMultikey());
  }

  /** Whether a document without any of the fields could be within the bounds. */
  boolean admitMissing() {
    for (int i = 0; i < fields.size(); i++) {
      for (Predicates.Predicate each : of(i)) {
        if (!each.admitsMissing(keysOf(each, i, fields.get(i).flat()))) {
          return false;
        }
      }
    }
    return true;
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
