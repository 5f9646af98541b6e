// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ValueMath;
import java.util.Set;

/**
 * {@code $minMaxScaler}: the place of a row's value between the least and the greatest of its
 * window.
 *
 * @param low the result for the least value
 * @param width from that to the result for the greatest value; null for the range from 0 to 1
 */
record MinMaxScaler(Expression input, Value low, Value width) {
  static final String NAME = "$minMaxScaler";

  static MinMaxScaler parse(Doc arguments, Bounds bounds, ParseContext context) {
    Fields fields = Fields.of(NAME, arguments).only(Set.of("input", "min", "max")::contains);
    Expression input = ExpressionParser.parse(fields.required("input"), context);
    Syntax.require(
        sign(bounds.lower()) <= 0 && sign(bounds.upper()) >= 0,
        "the window of $minMaxScaler must include the current document");
    Syntax.require(
        fields.has("min") == fields.has("max"),
        "$minMaxScaler takes both 'min' and 'max', or none");
    if (!fields.has("min")) {
      return new MinMaxScaler(input, Value.of(0), null);
    }
    Value low = constant(fields, "min", context);
    Value high = constant(fields, "max", context);
    Syntax.require(
        Numbers.compare(low, high) < 0, "'max' of $minMaxScaler must be greater than 'min'");
    return new MinMaxScaler(input, low, ValueMath.subtract(high, low));
  }

  private static int sign(Bounds.Bound bound) {
    return bound == null ? 0 : Numbers.compare(bound.distance(), Value.of(0));
  }

  private static Value constant(Fields fields, String name, ParseContext context) {
    Value value = ExpressionParser.parse(fields.get(name), context).constant();
    Syntax.require(
        value != null && value.isNumber(),
        "'" + name + "' of $minMaxScaler must be a constant number");
    return value;
  }

  /** The function, given those for the least and the greatest input in the same window. */
  WindowFunction between(WindowFunction min, WindowFunction max) {
    return new WindowFunction(
        partition -> {
          Column least = min.open(partition);
          Column greatest = max.open(partition);
          return row ->
              scaled(
                  number(input.evaluate(row, partition.variables())),
                  number(least.next(row)),
                  number(greatest.next(row)));
        },
        input::addDependencies);
  }

  private static Value number(Value value) {
    if (!value.isNumber()) {
      throw new TapdbException(
          AnyErrorCode.of(10487001),
          "'input' of $minMaxScaler must be a number, found " + BsonTypes.name(value.type()));
    }
    return value;
  }

  private Value scaled(Value value, Value least, Value greatest) {
    if (Numbers.compare(least, greatest) == 0) {
      return low;
    }
    Value share =
        ValueMath.divide(ValueMath.subtract(value, least), ValueMath.subtract(greatest, least));
    return width == null ? share : ValueMath.add(ValueMath.multiply(share, width), low);
  }
}
