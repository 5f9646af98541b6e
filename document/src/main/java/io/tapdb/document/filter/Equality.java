// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** {@code $eq}: matches equal values; null also matches undefined and missing ones. */
final class Equality implements ValueMatcher {
  private final Value wanted;
  private final boolean nullish;

  private final Collation collation;
  private final Value comparable;

  Equality(Value wanted, FilterParser parser) {
    this.collation = parser.collation().forOperand(wanted);
    this.comparable = parser.comparable(wanted);
    this.wanted = wanted;
    this.nullish = wanted.isNullish();
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (nullish || value.isMissing()) {
      return nullish && value.isNullish();
    }
    return BsonOrder.equal(collation.comparable(value), comparable);
  }

  /** The collation by which values are made comparable. */
  Collation collation() {
    return collation;
  }

  Value comparable() {
    return comparable;
  }

  @Override
  public Intervals intervals() {
    return intervals(comparable);
  }

  /**
   * The index keys of documents with this value. An array may be the whole value, which is found by
   * its first element, or an element of another array.
   */
  static Intervals intervals(Value value) {
    if (value.isNullish()) {
      return Intervals.exactly(Interval.point(Value.UNDEFINED), Interval.point(Value.NULL));
    }
    if (!value.isArray()) {
      return Intervals.exactly(Interval.point(value));
    }
    FieldCursor element = value.doc().fields();
    Value first = element.next() ? element.value() : Value.UNDEFINED;
    return Intervals.atMost(Interval.point(value), Interval.point(first));
  }

  @Override
  public String operator() {
    return "$eq";
  }

  @Override
  public Value argument() {
    return wanted;
  }
}
