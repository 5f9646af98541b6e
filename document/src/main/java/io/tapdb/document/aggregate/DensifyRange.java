// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.UtcUnit;
import io.tapdb.document.expression.ValueMath;

/**
 * The parsed {@code range} of {@code $densify}.
 *
 * @param unit null for numbers
 * @param full whether every partition gets the range of all rows
 * @param lower the first value if the bounds are given, otherwise null
 * @param upper the exclusive end if the bounds are given, otherwise null
 */
record DensifyRange(Value step, UtcUnit unit, boolean full, Value lower, Value upper) {
  static DensifyRange parse(Value range) {
    Fields fields = StageSpecification.fields("$densify.range", range, "step", "unit", "bounds");
    Value step = fields.required("step");
    Value bounds = fields.required("bounds");
    Value name = fields.get("unit", BsonTypes.STRING);
    require(step.isNumber(), ErrorCode.TYPE_MISMATCH, "a number as 'step'");
    require(
        Numbers.compare(step, Value.of(0)) > 0, QueryErrorCode.DENSIFY_STEP, "a positive 'step'");
    require(
        name.isMissing() || Numbers.isIntegral(step),
        QueryErrorCode.DENSIFY_STEP_NOT_WHOLE,
        "a whole number as 'step' if there is a 'unit'");
    UtcUnit unit = name.isMissing() ? null : UtcUnit.named(name.string());
    if (bounds.isArray()) {
      return between(bounds.doc(), step, unit);
    }
    String forms = "'full', 'partition' or an array as 'bounds'";
    require(bounds.isString(), QueryErrorCode.DENSIFY_BOUNDS_FORM, forms);
    boolean full = bounds.string().equals("full");
    require(full || bounds.string().equals("partition"), QueryErrorCode.DENSIFY_BOUNDS_NAME, forms);
    return new DensifyRange(step, unit, full, null, null);
  }

  private static DensifyRange between(Doc bounds, Value step, UtcUnit unit) {
    require(bounds.size() == 2, QueryErrorCode.DENSIFY_BOUNDS_COUNT, "two bounds");
    Value lower = bounds.get("0");
    Value upper = bounds.get("1");
    require(
        BsonOrder.compare(lower, upper) <= 0,
        QueryErrorCode.DENSIFY_BOUNDS_ORDER,
        "ascending bounds");
    String types = "two numbers or two dates as 'bounds'";
    if (lower.isNumber()) {
      require(
          unit == null,
          QueryErrorCode.DENSIFY_NUMBERS_WITH_UNIT,
          "dates as 'bounds' if there is a 'unit'");
      require(upper.isNumber(), QueryErrorCode.DENSIFY_UPPER_NOT_NUMBER, types);
      require(
          lower.type() == step.type() && upper.type() == step.type(),
          QueryErrorCode.DENSIFY_NUMBER_TYPES,
          "'bounds' and 'step' of the same numeric type");
    } else {
      require(lower.type() == BsonTypes.DATE, QueryErrorCode.DENSIFY_BOUNDS_TYPE, types);
      require(upper.type() == BsonTypes.DATE, QueryErrorCode.DENSIFY_UPPER_NOT_DATE, types);
      require(unit != null, QueryErrorCode.DENSIFY_DATES_WITHOUT_UNIT, "a 'unit' for dates");
    }
    return new DensifyRange(step, unit, false, lower, upper);
  }

  private static void require(boolean holds, AnyErrorCode code, String what) {
    if (!holds) {
      throw new TapdbException(code, "$densify requires " + what);
    }
  }

  /** Checks the value of a row. */
  void check(Value value) {
    require(
        value.isNumber() || value.type() == BsonTypes.DATE,
        QueryErrorCode.DENSIFY_VALUE_TYPE,
        "numbers or dates in its field");
    require(
        value.isNumber() == (unit == null),
        QueryErrorCode.DENSIFY_VALUE_UNIT,
        "a 'unit' if and only if its field has dates");
  }

  /** The value one step later. */
  Value after(Value value) {
    return unit == null ? ValueMath.add(value, step) : unit.add(value, Numbers.toLong(step));
  }
}
