// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/**
 * {@code $lt $lte $gt $gte}: compares with values of the operand's type. Only MinKey and MaxKey are
 * compared with every type; NaN equals itself and is not comparable with other numbers.
 */
final class Comparison implements ValueMatcher {
  /** The direction, and whether equal values match. */
  enum Side {
    LT("$lt", true, false),
    LTE("$lte", true, true),
    GT("$gt", false, false),
    GTE("$gte", false, true);

    private final String operator;
    private final boolean below;
    private final boolean inclusive;

    Side(String operator, boolean below, boolean inclusive) {
      this.operator = operator;
      this.below = below;
      this.inclusive = inclusive;
    }

    String operator() {
      return operator;
    }
  }

  private final Side side;
  private final Value operand;
  private final int rank;
  private final boolean nan;
  private final Nulls nulls;

  private final Collation collation;

  /** The comparable form of the operand. */
  private final Value bound;

  Comparison(Side side, Value operand, FilterParser parser) {
    this.collation = parser.collation().forOperand(operand);
    this.bound = parser.comparable(operand);
    this.nulls = Nulls.of(parser);
    this.side = side;
    this.operand = operand;
    this.rank = BsonTypes.rank(operand.type());
    this.nan = Numbers.isNaN(operand);
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (operand.type() == BsonTypes.NULL) {
      return side.inclusive && nulls.contain(value);
    }
    if (value.isMissing() || BsonTypes.rank(value.type()) != rank) {
      return isOfAllTypes();
    }
    if (nan || Numbers.isNaN(value)) {
      return side.inclusive && nan && Numbers.isNaN(value);
    }
    int order = BsonOrder.compare(collation.comparable(value), bound);
    return order == 0 ? side.inclusive : (order < 0) == side.below;
  }

  @Override
  public int outcomes() {
    return (side.below ? VectorOrder.LESS : VectorOrder.GREATER)
        | (side.inclusive ? VectorOrder.EQUAL : 0);
  }

  @Override
  public Intervals intervals() {
    return switch (operand.type()) {
      case BsonTypes.ARRAY -> null;
      case BsonTypes.NULL -> side.inclusive ? nulls.intervals() : Intervals.NONE;
      case BsonTypes.MIN_KEY, BsonTypes.MAX_KEY -> extreme();
      default -> nan ? ofNaN() : withinBracket();
    };
  }

  /** Whether it asks for what is greater than MinKey, or less than MaxKey. */
  private boolean isOfAllTypes() {
    return operand.type() == (side.below ? BsonTypes.MAX_KEY : BsonTypes.MIN_KEY);
  }

  @Override
  public boolean acceptsAnyArray() {
    return isOfAllTypes();
  }

  private Intervals extreme() {
    if (isOfAllTypes()) {
      return Intervals.exactly(
          new Interval(
              Value.MIN_KEY,
              side.below || side.inclusive,
              Value.MAX_KEY,
              !side.below || side.inclusive));
    }
    return side.inclusive ? Intervals.exactly(Interval.point(operand)) : Intervals.NONE;
  }

  private Intervals ofNaN() {
    return side.inclusive ? Intervals.exactly(Interval.point(operand)) : Intervals.NONE;
  }

  private Intervals withinBracket() {
    Interval bracket = TypeBracket.of(operand.type());

    if (!side.below) {
      return Intervals.exactly(
          new Interval(bound, side.inclusive, bracket.high(), bracket.highInclusive()));
    }
    Value low = operand.isNumber() ? TypeBracket.MIN_NUMBER : bracket.low();
    return Intervals.exactly(new Interval(low, true, bound, side.inclusive));
  }

  @Override
  public boolean usesCollation() {
    return !collation.isSimple();
  }

  @Override
  public String operator() {
    return side.operator;
  }

  @Override
  public Value argument() {
    return operand;
  }
}
