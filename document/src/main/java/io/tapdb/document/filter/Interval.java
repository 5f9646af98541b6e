// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** A range of values in ascending index order. */
public record Interval(Value low, boolean lowInclusive, Value high, boolean highInclusive) {
  /** All values. */
  public static final Interval ALL = closed(Value.MIN_KEY, Value.MAX_KEY);

  static Interval closed(Value low, Value high) {
    return new Interval(low, true, high, true);
  }

  public static Interval point(Value value) {
    return closed(value, value);
  }

  /** Whether the range is a single value. */
  public boolean isPoint() {
    return lowInclusive && highInclusive && BsonOrder.equal(low, high);
  }

  /** Whether an end lies among strings, where its place depends on the collation. */
  boolean dependsOnCollation() {
    return (Collation.hasString(low) && !(lowInclusive && isLeastString(low)))
        || (Collation.hasString(high) && !(!highInclusive && isLeastString(high)));
  }

  private static boolean isLeastString(Value value) {
    return value.isString() && value.length() == 5;
  }

  boolean isEmpty() {
    int order = BsonOrder.compare(low, high);
    return order > 0 || (order == 0 && !(lowInclusive && highInclusive));
  }

  public boolean contains(Value value) {
    int above = BsonOrder.compare(value, low);
    int below = BsonOrder.compare(value, high);
    return (lowInclusive ? above >= 0 : above > 0) && (highInclusive ? below <= 0 : below < 0);
  }

  /** Orders ranges by lower bound: an inclusive bound comes before an exclusive one. */
  int compareLow(Interval other) {
    int order = BsonOrder.compare(low, other.low);
    return order != 0 ? order : Boolean.compare(!lowInclusive, !other.lowInclusive);
  }

  /** Orders ranges by upper bound: an exclusive bound comes before an inclusive one. */
  int compareHigh(Interval other) {
    int order = BsonOrder.compare(high, other.high);
    return order != 0 ? order : Boolean.compare(highInclusive, other.highInclusive);
  }

  /** Whether this range overlaps or touches another one, which must not start before it. */
  boolean touches(Interval later) {
    int order = BsonOrder.compare(later.low, high);
    return order < 0 || (order == 0 && (highInclusive || later.lowInclusive));
  }

  Interval intersect(Interval other) {
    Interval from = compareLow(other) >= 0 ? this : other;
    Interval to = compareHigh(other) <= 0 ? this : other;
    return new Interval(from.low, from.lowInclusive, to.high, to.highInclusive);
  }

  @Override
  public String toString() {
    return (lowInclusive ? "[" : "(") + low + ", " + high + (highInclusive ? "]" : ")");
  }
}
