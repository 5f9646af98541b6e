// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** {@code $eq}: matches equal values; null also matches missing ones. */
final class Equality implements ValueMatcher {
  private final Value wanted;

  /** Null unless null is wanted. */
  private final Nulls nulls;

  private final Collation collation;
  private final Value comparable;

  Equality(Value wanted, FilterParser parser) {
    this.collation = parser.collation().forOperand(wanted);
    this.comparable = parser.comparable(wanted);
    this.wanted = wanted;
    this.nulls = wanted.isNullish() ? Nulls.of(parser) : null;
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (nulls != null || value.isMissing()) {
      return nulls != null && nulls.contain(value);
    }
    return BsonOrder.equal(collation.comparable(value), comparable);
  }

  @Override
  public int outcomes() {
    return VectorOrder.EQUAL;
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
    return nulls == null ? intervals(comparable) : nulls.intervals();
  }

  /**
   * The index keys of documents with this value. An array may be the whole value, which is found by
   * its first element, or an element of another array.
   */
  static Intervals intervals(Value value) {
    if (!value.isArray()) {
      return Intervals.exactly(Interval.point(value));
    }
    FieldCursor element = value.doc().fields();
    Value first = element.next() ? element.value() : Value.UNDEFINED;
    return Intervals.atMost(Interval.point(value), Interval.point(first));
  }

  @Override
  public boolean usesCollation() {
    return !collation.isSimple();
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
