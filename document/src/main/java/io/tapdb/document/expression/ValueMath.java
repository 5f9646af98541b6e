// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Decimals;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.math.BigDecimal;

/** The arithmetic of expressions, for stages that compute with values directly. */
public final class ValueMath {
  private static final Expression SUBTRACT = operator("$subtract");
  private static final Expression MULTIPLY = operator("$multiply");
  private static final Expression DIVIDE = operator("$divide");

  private ValueMath() {}

  private static Expression operator(String name) {
    Doc call = new DocWriter().openArray(name).add("$a").add("$b").close().build();
    return ExpressionParser.parse(Value.of(call), new ParseContext(Operation.UNSTOPPABLE, 0, null));
  }

  private static Value apply(Expression operator, Value a, Value b) {
    return operator.evaluate(
        new DocWriter(48).put("a", a).put("b", b).build(), new Variables(Operation.UNSTOPPABLE));
  }

  /** The sum of two numbers; other values are not allowed. */
  public static Value add(Value a, Value b) {
    NumberSum sum = new NumberSum();
    sum.add(a);
    sum.add(b);
    return sum.result();
  }

  public static Value subtract(Value a, Value b) {
    return apply(SUBTRACT, a, b);
  }

  public static Value multiply(Value a, Value b) {
    return apply(MULTIPLY, a, b);
  }

  public static Value divide(Value a, Value b) {
    return apply(DIVIDE, a, b);
  }

  /** Whether a number is neither NaN nor an infinity. */
  public static boolean isFinite(Value number) {
    return number.type() == BsonTypes.DECIMAL128
        ? number.decimal128().isFinite()
        : Double.isFinite(Numbers.toDouble(number));
  }

  /** A finite number with all its digits. */
  public static BigDecimal exact(Value number) {
    return switch (number.type()) {
      case BsonTypes.DECIMAL128 -> Decimals.exact(number.decimal128());
      case BsonTypes.DOUBLE -> new BigDecimal(number.float64());
      default -> BigDecimal.valueOf(Numbers.toLong(number));
    };
  }

  /** The nearest decimal or double. */
  public static Value rounded(BigDecimal number, boolean decimal) {
    return decimal ? Value.of(Decimals.of(number)) : Value.of(number.doubleValue());
  }

  /** NaN or an infinity as a decimal or double. */
  public static Value notFinite(double number, boolean decimal) {
    return decimal ? Value.of(Decimals.of(number)) : Value.of(number);
  }
}
