// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The index bounds of a condition on one path: every matching document has at least one index key
 * in these intervals. Their ends are {@linkplain Collation#comparable comparable} values of the
 * filter's collation. Immutable.
 */
public final class Intervals {
  static final Intervals NONE = new Intervals(List.of(), true);

  /** Any value, which proves nothing. */
  public static final Intervals ALL = new Intervals(List.of(Interval.ALL), false);

  private final List<Interval> list;
  private final boolean exact;

  private Intervals(List<Interval> list, boolean exact) {
    this.list = list;
    this.exact = exact;
  }

  /** Creates them from intervals in any order, which may overlap. */
  public static Intervals of(List<Interval> intervals, boolean exact) {
    List<Interval> sorted = new ArrayList<>(intervals);
    sorted.removeIf(Interval::isEmpty);
    sorted.sort(Interval::compareLow);
    List<Interval> merged = new ArrayList<>();
    for (Interval next : sorted) {
      Interval last = merged.isEmpty() ? null : merged.getLast();
      if (last == null || !last.touches(next)) {
        merged.add(next);
      } else if (last.compareHigh(next) < 0) {
        merged.set(
            merged.size() - 1,
            new Interval(last.low(), last.lowInclusive(), next.high(), next.highInclusive()));
      }
    }
    return new Intervals(List.copyOf(merged), exact);
  }

  /** Exactly these ascending values. Each interval is made when it is asked for. */
  static Intervals points(List<Value> values) {
    return new Intervals(
        new AbstractList<>() {
          @Override
          public Interval get(int index) {
            return Interval.point(values.get(index));
          }

          @Override
          public int size() {
            return values.size();
          }
        },
        true);
  }

  static Intervals exactly(Interval... intervals) {
    return of(List.of(intervals), true);
  }

  static Intervals atMost(Interval... intervals) {
    return of(List.of(intervals), false);
  }

  /** The intervals in ascending order; they do not touch each other. */
  public List<Interval> list() {
    return list;
  }

  /**
   * Whether the bounds are exact: every document with its key in them matches, and need not be
   * fetched to check the condition. This applies only to documents without an array in the path.
   */
  public boolean isExact() {
    return exact;
  }

  /** Whether the bounds hold only for an index with the collation of the filter. */
  public boolean dependsOnCollation() {
    return list.stream().anyMatch(Interval::dependsOnCollation);
  }

  public boolean contains(Value value) {
    int at = firstReaching(value);
    return at < list.size() && list.get(at).contains(value);
  }

  /** The nearest interval above or below a value that is in none; null if there is no such. */
  public Interval nextFrom(Value value, boolean downward) {
    int above = firstReaching(value);
    if (above < list.size() && BsonOrder.equal(list.get(above).high(), value)) {
      above++;
    }
    int at = downward ? above - 1 : above;
    return at >= 0 && at < list.size() ? list.get(at) : null;
  }

  /** The position of the first interval whose upper end is not less than a value. */
  private int firstReaching(Value value) {
    int from = 0;
    int to = list.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (BsonOrder.compare(list.get(middle).high(), value) < 0) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /** The closed range around them, if it has only numbers, dates or ObjectIds; otherwise null. */
  public Interval span() {
    if (list.isEmpty()) {
      return null;
    }
    Value low = list.getFirst().low();
    Value high = list.getLast().high();
    boolean ofOneKind =
        low.isNumber()
            ? high.isNumber() && !Numbers.isNaN(low)
            : low.type() == high.type()
                && (low.type() == BsonTypes.DATE || low.type() == BsonTypes.OBJECT_ID);
    return ofOneKind ? Interval.closed(low, high) : null;
  }

  /** Whether each of the intervals is a single value. */
  public boolean arePoints() {
    for (Interval interval : list) {
      if (!interval.isPoint()) {
        return false;
      }
    }
    return true;
  }

  /** Whether they contain a value that is compared with those of this type. */
  public boolean overlap(byte type) {
    Interval bracket = TypeBracket.of(type);
    return list.stream().anyMatch(interval -> !interval.intersect(bracket).isEmpty());
  }

  /** Whether they contain every value of the others. */
  public boolean cover(Intervals others) {
    List<Interval> shared = intersect(others).list;
    if (shared.size() != others.list.size()) {
      return false;
    }
    for (int i = 0; i < shared.size(); i++) {
      Interval other = others.list.get(i);
      if (shared.get(i).compareLow(other) != 0 || shared.get(i).compareHigh(other) != 0) {
        return false;
      }
    }
    return true;
  }

  /** Whether they reach the least or the greatest of all values, as those of a negation do. */
  public boolean areOpen() {
    return !list.isEmpty()
        && ((list.getFirst().low().type() == BsonTypes.MIN_KEY && !list.getFirst().isPoint())
            || (list.getLast().high().type() == BsonTypes.MAX_KEY && !list.getLast().isPoint()));
  }

  /** The same and one more value, which is the key of some matching documents. */
  Intervals with(Value key) {
    return contains(key) ? this : ofAny(List.of(this, atMost(Interval.point(key))));
  }

  /** The union of many, with a single sort. */
  public static Intervals ofAny(List<Intervals> each) {
    List<Interval> all = each.stream().flatMap(one -> one.list.stream()).toList();
    return of(all, each.stream().allMatch(Intervals::isExact));
  }

  /** The same values, as bounds that prove nothing. */
  public Intervals inexact() {
    return exact ? new Intervals(list, false) : this;
  }

  /** What all have in common; null if there are none. Halving keeps this fast for many. */
  public static Intervals sharedBy(List<Intervals> all) {
    if (all.size() < 2) {
      return all.isEmpty() ? null : all.getFirst();
    }
    int half = all.size() / 2;
    return sharedBy(all.subList(0, half)).intersect(sharedBy(all.subList(half, all.size())));
  }

  public Intervals intersect(Intervals other) {
    List<Interval> shared = new ArrayList<>();
    int mine = 0;
    int others = 0;
    while (mine < list.size() && others < other.list.size()) {
      Interval a = list.get(mine);
      Interval b = other.list.get(others);
      shared.add(a.intersect(b));
      // the one that ends first cannot overlap any later one
      if (a.compareHigh(b) < 0) {
        mine++;
      } else {
        others++;
      }
    }
    return of(shared, exact && other.exact);
  }

  /** All other values; null unless these are exact. */
  Intervals complement() {
    if (!exact) {
      return null;
    }
    List<Interval> gaps = new ArrayList<>();
    Value low = Value.MIN_KEY;
    boolean inclusive = true;
    for (Interval interval : list) {
      gaps.add(new Interval(low, inclusive, interval.low(), !interval.lowInclusive()));
      low = interval.high();
      inclusive = !interval.highInclusive();
    }
    gaps.add(new Interval(low, inclusive, Value.MAX_KEY, true));
    return of(gaps, true);
  }

  @Override
  public String toString() {
    return list + (exact ? "" : " inexact");
  }
}
