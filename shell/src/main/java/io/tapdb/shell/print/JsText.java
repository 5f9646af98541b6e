// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.print;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Formats strings and numbers as JavaScript literals. */
final class JsText {
  private static final double MIN_PLAIN = 1e-6;
  private static final double FIRST_WITH_EXPONENT = 1e21;

  private JsText() {}

  /** A field name, quoted only if necessary. */
  static String key(String name) {
    return isIdentifier(name) ? name : quote(name);
  }

  private static boolean isIdentifier(String name) {
    if (name.isEmpty() || !isIdentifierStart(name.charAt(0))) {
      return false;
    }
    for (int i = 1; i < name.length(); i++) {
      if (!isIdentifierStart(name.charAt(i)) && !isDigit(name.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isIdentifierStart(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '$';
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /** A string in the quotes that it does not contain. */
  static String quote(String text) {
    char mark = '\'';
    if (text.indexOf('\'') >= 0 && text.indexOf('"') < 0) {
      mark = '"';
    } else if (text.indexOf('\'') >= 0 && text.indexOf('`') < 0 && !text.contains("${")) {
      mark = '`';
    }
    StringBuilder out = new StringBuilder(text.length() + 2).append(mark);
    for (int i = 0; i < text.length(); i++) {
      appendEscaped(out, text.charAt(i), mark);
    }
    return out.append(mark).toString();
  }

  private static void appendEscaped(StringBuilder out, char c, char mark) {
    switch (c) {
      case '\b' -> out.append("\\b");
      case '\f' -> out.append("\\f");
      case '\\' -> out.append("\\\\");
      default -> {
        if (c == mark) {
          out.append('\\').append(c);
        } else {
          Printable.append(out, c);
        }
      }
    }
  }

  /** The source of a regular expression, escaped for use between slashes. */
  static String pattern(String source) {
    StringBuilder out = new StringBuilder(source.length() + 4);
    boolean escaped = false;
    for (int i = 0; i < source.length(); i++) {
      char c = source.charAt(i);
      if (c == '/' && !escaped) {
        out.append('\\');
      }
      Printable.append(out, c);
      escaped = c == '\\' && !escaped;
    }
    return out.toString();
  }

  /** A number; whole numbers have no decimal point. */
  static String number(double value) {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "Infinity" : "-Infinity";
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
    double size = Math.abs(value);
    return size >= MIN_PLAIN && size < FIRST_WITH_EXPONENT
        ? exact.toPlainString()
        : withExponent(exact);
  }

  private static String withExponent(BigDecimal value) {
    BigInteger digits = value.unscaledValue().abs();
    String all = digits.toString();
    int exponent = all.length() - 1 - value.scale();
    return (value.signum() < 0 ? "-" : "")
        + all.charAt(0)
        + (all.length() > 1 ? "." + all.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + Math.abs(exponent);
  }
}
