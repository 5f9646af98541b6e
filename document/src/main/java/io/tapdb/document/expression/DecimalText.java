// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Reads decimal numbers in linear time; {@link BigDecimal} takes quadratic time for long ones. */
final class DecimalText {
  /** The significant digits of a 128-bit decimal. */
  private static final int KEPT_DIGITS = 34;

  private DecimalText() {}

  /**
   * The number in the text, cut off after 34 digits.
   *
   * @throws NumberFormatException if the text is no number
   * @throws ArithmeticException if its exponent has more than 32 bits
   */
  static BigDecimal parse(String text) {
    StringBuilder kept = new StringBuilder();
    boolean inFraction = false;
    long scale = 0;
    long lost = 0;
    int at = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    for (; at < text.length() && text.charAt(at) != 'e' && text.charAt(at) != 'E'; at++) {
      char next = text.charAt(at);
      if (next == '.' && !inFraction) {
        inFraction = true;
        continue;
      }
      if (next < '0' || next > '9') {
        throw new NumberFormatException("not a digit: " + next);
      }
      scale += inFraction ? 1 : 0;
      if (kept.length() == 1 && kept.charAt(0) == '0') {
        kept.setCharAt(0, next);
      } else if (kept.length() < KEPT_DIGITS) {
        kept.append(next);
      } else {
        lost++;
      }
    }
    long exponent = at < text.length() ? Long.parseLong(text, at + 1, text.length(), 10) : 0;
    BigDecimal number =
        new BigDecimal(
            new BigInteger(kept.toString()),
            Math.toIntExact(Math.toIntExact(Math.subtractExact(scale, exponent)) - lost));
    return text.startsWith("-") ? number.negate() : number;
  }
}
