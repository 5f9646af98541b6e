// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import org.bson.types.Decimal128;

/**
 * The trigonometric and hyperbolic functions, their inverses, and conversions of angles. Decimals
 * give decimals, all other numbers give doubles.
 */
final class Trigonometry {
  /** From here on, adding one to the square of a double does not change it. */
  private static final double LARGE = 0x1p28;

  /** The numbers for which a function is defined. */
  private enum Domain {
    ALL("[-inf,inf]"),
    FINITE("(-inf,inf)"),
    UNIT("[-1,1]"),
    FROM_ONE("[1,inf]");

    private final String interval;

    Domain(String interval) {
      this.interval = interval;
    }

    boolean contains(Value x) {
      return switch (this) {
        case ALL -> true;
        case FINITE ->
            x.type() == BsonTypes.DECIMAL128
                ? x.decimal128().isFinite()
                : Double.isFinite(Numbers.toDouble(x));
        case UNIT -> Numbers.compare(x, Value.of(-1)) >= 0 && Numbers.compare(x, Value.of(1)) <= 0;
        case FROM_ONE -> Numbers.compare(x, Value.of(1)) >= 0;
      };
    }
  }

  private Trigonometry() {}

  static void register(OperatorRegistry registry) {
    add(registry, "$sin", Domain.FINITE, Math::sin, DecimalTrigonometry::sin);
    add(registry, "$cos", Domain.FINITE, Math::cos, DecimalTrigonometry::cos);
    add(registry, "$tan", Domain.FINITE, Math::tan, DecimalTrigonometry::tan);
    add(registry, "$asin", Domain.UNIT, Math::asin, DecimalTrigonometry::asin);
    add(registry, "$acos", Domain.UNIT, Math::acos, DecimalTrigonometry::acos);
    add(registry, "$atan", Domain.ALL, Math::atan, DecimalTrigonometry::atan);
    add(registry, "$sinh", Domain.ALL, Math::sinh, DecimalTrigonometry::sinh);
    add(registry, "$cosh", Domain.ALL, Math::cosh, DecimalTrigonometry::cosh);
    add(registry, "$tanh", Domain.ALL, Math::tanh, DecimalTrigonometry::tanh);
    add(registry, "$asinh", Domain.ALL, Trigonometry::asinh, DecimalTrigonometry::asinh);
    add(registry, "$acosh", Domain.FROM_ONE, Trigonometry::acosh, DecimalTrigonometry::acosh);
    add(registry, "$atanh", Domain.UNIT, Trigonometry::atanh, DecimalTrigonometry::atanh);
    add(registry, "$degreesToRadians", Domain.ALL, Math::toRadians, DecimalTrigonometry::radians);
    add(registry, "$radiansToDegrees", Domain.ALL, Math::toDegrees, DecimalTrigonometry::degrees);
    registry.fixed(
        "$atan2", 2, (operands, variables) -> atan2(operands[0], operands[1], variables));
  }

  private static void add(
      OperatorRegistry registry,
      String name,
      Domain domain,
      DoubleUnaryOperator ofDouble,
      UnaryOperator<Decimal128> ofDecimal) {
    registry.fixed(
        name,
        1,
        (operands, variables) -> {
          Value x = operands[0];
          if (x.isNullish()) {
            return Value.NULL;
          }
          if (!x.isNumber()) {
            throw Numeric.notNumeric(QueryErrorCode.UNARY_OF_NON_NUMBER, name, x);
          }
          if (Numbers.isNaN(x)) {
            return x;
          }
          if (!domain.contains(x)) {
            throw new TapdbException(
                QueryErrorCode.TRIGONOMETRY_DOMAIN,
                "cannot apply " + name + " to " + x + ", value must be in " + domain.interval);
          }
          if (x.type() != BsonTypes.DECIMAL128) {
            return Value.of(ofDouble.applyAsDouble(Numbers.toDouble(x)));
          }
          // one decimal takes as long as thousands of doubles
          variables.meter().checkNow();
          return Value.of(ofDecimal.apply(x.decimal128()));
        });
  }

  private static Value atan2(Value y, Value x, Variables variables) {
    if (!y.isNullish() && !y.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.ATAN2_FIRST_NOT_NUMBER, "$atan2", y);
    }
    if (y.isNullish() || x.isNullish()) {
      return Value.NULL;
    }
    if (!x.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.ATAN2_SECOND_NOT_NUMBER, "$atan2", x);
    }
    if (!Numeric.anyDecimal(y, x)) {
      return Value.of(Math.atan2(Numbers.toDouble(y), Numbers.toDouble(x)));
    }
    variables.meter().checkNow();
    return Value.of(DecimalTrigonometry.atan2(Numbers.toDecimal(y), Numbers.toDecimal(x)));
  }

  private static double asinh(double x) {
    double size = Math.abs(x);
    return Math.copySign(
        size > LARGE
            ? Math.log(size) + Math.log(2)
            : Math.log1p(size + x * x / (1 + Math.sqrt(1 + x * x))),
        x);
  }

  private static double acosh(double x) {
    return x > LARGE ? Math.log(x) + Math.log(2) : Math.log1p(x - 1 + Math.sqrt((x - 1) * (x + 1)));
  }

  private static double atanh(double x) {
    double size = Math.abs(x);
    return Math.copySign(Math.log1p(2 * size / (1 - size)) / 2, x);
  }
}
