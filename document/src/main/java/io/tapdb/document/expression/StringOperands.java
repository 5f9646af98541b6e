// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Converts values to strings. */
final class StringOperands {
  private static final int OPERAND_DIGITS = 6;
  private static final int LONGEST_PLAIN = 16;
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private StringOperands() {}

  /** The string that string operators use for a value; null and missing give the empty string. */
  static Value of(Value value) {
    if (value.isString()) {
      return value;
    }
    if (value.isNullish()) {
      return Utf8.EMPTY;
    }
    return switch (value.type()) {
      case BsonTypes.SYMBOL, BsonTypes.CODE -> value.withType(BsonTypes.STRING);
      case BsonTypes.INT32, BsonTypes.INT64 -> Value.of(Long.toString(Numbers.toLong(value)));
      case BsonTypes.DOUBLE -> Value.of(operand(value.float64()));
      case BsonTypes.DECIMAL128 -> Value.of(value.decimal128().toString());
      case BsonTypes.DATE -> Value.of(DateStrings.iso(value.int64()));
      case BsonTypes.TIMESTAMP -> Value.of(timestamp(value.int64()));
      default ->
          throw new TapdbException(
              QueryErrorCode.NOT_COERCIBLE_TO_STRING,
              "can't convert from BSON type " + BsonTypes.name(value.type()) + " to String");
    };
  }

  private static String timestamp(long timestamp) {
    Instant time = Instant.ofEpochSecond(timestamp >>> 32);
    return TIMESTAMP.format(time) + ":" + (timestamp & 0xffffffffL);
  }

  /** A double as string operators see it: with six digits, like {@code %g} of C. */
  private static String operand(double number) {
    if (Double.isFinite(number)) {
      MathContext digits = new MathContext(OPERAND_DIGITS, RoundingMode.HALF_EVEN);
      return text(number, new BigDecimal(number, digits), OPERAND_DIGITS);
    }
    return Double.isNaN(number) ? "nan" : number > 0 ? "inf" : "-inf";
  }

  /** A double as {@code $toString} writes it: with the fewest digits that identify it. */
  static String converted(double number) {
    return Double.isFinite(number)
        ? text(number, shortest(number), LONGEST_PLAIN)
        : Double.toString(number);
  }

  /** Java writes at least two digits, although one identifies the smallest doubles. */
  private static BigDecimal shortest(double number) {
    BigDecimal digits = BigDecimal.valueOf(number);
    BigDecimal first = digits.round(new MathContext(1));
    return first.doubleValue() == number ? first : digits;
  }

  /** With an exponent if the number is small, or has more digits than that before the point. */
  private static String text(double number, BigDecimal rounded, int longestPlain) {
    if (number == 0) {
      return 1 / number < 0 ? "-0" : "0";
    }
    BigDecimal shown = rounded.stripTrailingZeros();
    int exponent = shown.precision() - shown.scale() - 1;
    if (exponent >= -4 && exponent < longestPlain) {
      return shown.toPlainString();
    }
    String digits = shown.unscaledValue().abs().toString();
    return (number < 0 ? "-" : "")
        + digits.charAt(0)
        + (digits.length() > 1 ? "." + digits.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  /** The operand as a string, or an error for operators that accept nothing else. */
  static Value require(Value operand, AnyErrorCode notString, String what) {
    if (!operand.isString()) {
      throw new TapdbException(
          notString, what + " must be a string, found: " + BsonTypes.name(operand.type()));
    }
    return operand;
  }
}
