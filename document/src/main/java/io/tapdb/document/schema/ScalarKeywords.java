// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.regex.RegexProgram;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.bson.types.Decimal128;

/** The keywords for numbers, and {@code pattern} for strings. */
final class ScalarKeywords {
  /** {@code minimum} with the side 1, {@code maximum} with -1. */
  record Bound(Value limit, int side, boolean exclusive) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      if (!value.isNumber()) {
        return true;
      }
      int order = side * Integer.signum(Numbers.compare(value, limit));
      return Numbers.isNaN(value) == Numbers.isNaN(limit) && (exclusive ? order > 0 : order >= 0);
    }
  }

  /** Divides decimals, so that the double 0.3 is a multiple of 0.1. */
  record MultipleOf(Decimal128 divisor) implements Keyword {
    /** More factors of 2 or 5 than 34 digits have, so larger powers of ten make no difference. */
    private static final int MAX_SHIFT = 120;

    @Override
    public boolean accepts(Value value, Variables work) {
      if (!value.isNumber()) {
        return true;
      }
      Decimal128 number = Numbers.toDecimal(value);
      if (!number.isFinite() || divisor.isNaN()) {
        return false;
      }
      return isZero(value) || (divisor.isFinite() && divides(number.bigDecimalValue()));
    }

    private boolean divides(BigDecimal number) {
      BigDecimal unit = divisor.bigDecimalValue();
      long shift = (long) unit.scale() - number.scale();
      return digits(number, shift).mod(digits(unit, -shift)).signum() == 0;
    }

    private static BigInteger digits(BigDecimal number, long zeros) {
      return number.unscaledValue().multiply(BigInteger.TEN.pow(Math.clamp(zeros, 0, MAX_SHIFT)));
    }
  }

  record Matches(RegexProgram pattern) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      return !value.isString() || pattern.find(value);
    }
  }

  private ScalarKeywords() {}

  static void parse(SchemaParser parser) {
    parser.add(
        "pattern",
        argument ->
            new Matches(
                parser.regex(SchemaParser.typed("pattern", argument, BsonTypes.STRING).string())));
    parser.add("multipleOf", ScalarKeywords::multipleOf);
    bound(parser, "maximum", "exclusiveMaximum", -1);
    bound(parser, "minimum", "exclusiveMinimum", 1);
  }

  private static Keyword multipleOf(Value argument) {
    Decimal128 divisor = Numbers.toDecimal(number("multipleOf", argument));
    if (divisor.isNegative() || isZero(argument)) {
      throw SchemaParser.malformed("multipleOf", "must have a positive value");
    }
    return new MultipleOf(divisor);
  }

  private static void bound(SchemaParser parser, String keyword, String modifier, int side) {
    Value flag = parser.argument(modifier);
    if (!flag.isMissing() && parser.argument(keyword).isMissing()) {
      throw SchemaParser.malformed(modifier, "needs '" + keyword + "'");
    }
    boolean exclusive =
        !flag.isMissing() && SchemaParser.typed(modifier, flag, BsonTypes.BOOLEAN).bool();
    parser.add(keyword, argument -> new Bound(number(keyword, argument), side, exclusive));
  }

  private static Value number(String keyword, Value argument) {
    if (!argument.isNumber()) {
      throw SchemaParser.wrongType(keyword, "number", argument);
    }
    return argument;
  }

  private static boolean isZero(Value number) {
    return Numbers.compare(number, Value.of(0)) == 0;
  }
}
