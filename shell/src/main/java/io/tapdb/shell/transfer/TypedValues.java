// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDecimal128;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.types.Decimal128;

/** Reads a cell as a value of one type, with the spellings that mongoimport accepts. */
final class TypedValues {
  private static final Pattern WHOLE = Pattern.compile("[-+]?\\d+");
  private static final Pattern FRACTIONAL =
      Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?");
  private static final Pattern HEXADECIMAL =
      Pattern.compile("(?i)[-+]?0x([\\da-f]++\\.?[\\da-f]*+|\\.[\\da-f]++)p[-+]?\\d++");
  private static final Pattern INFINITY = Pattern.compile("(?i)[-+]?inf(inity)?");
  private static final Pattern NAN = Pattern.compile("(?i)[-+]?nan");
  private static final Pattern BETWEEN_DIGITS = Pattern.compile("(?<=\\d)_(?=\\d)");
  private static final Pattern LINE_BREAK = Pattern.compile("[\r\n]");
  private static final Pattern BASE32 = Pattern.compile("[A-Z2-7]*+=*");
  private static final String BASE32_DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int BASE32_BITS = 5;

  private TypedValues() {}

  /** The narrowest number that the cell is, or else its text. */
  static BsonValue auto(String cell) {
    Long whole = wholeOrNull(cell);
    if (whole != null) {
      return whole == whole.intValue() ? new BsonInt32(whole.intValue()) : new BsonInt64(whole);
    }
    Double number = doubleOrNull(cell);
    return number == null ? new BsonString(cell) : new BsonDouble(number);
  }

  static BsonValue bool(String cell) throws Misfit {
    return switch (cell.toLowerCase(Locale.ROOT)) {
      case "true", "1" -> BsonBoolean.TRUE;
      case "false", "0" -> BsonBoolean.FALSE;
      default -> throw new Misfit("it is not true, false, 1 or 0");
    };
  }

  static BsonValue int32(String cell) throws Misfit {
    long whole = int64(cell).asInt64().getValue();
    if (whole != (int) whole) {
      throw new Misfit("it needs more than 32 bits; int64() takes it");
    }
    return new BsonInt32((int) whole);
  }

  static BsonValue int64(String cell) throws Misfit {
    Long whole = wholeOrNull(cell);
    if (whole == null) {
      throw new Misfit(
          WHOLE.matcher(cell).matches() ? "it needs more than 64 bits" : "it is no whole number");
    }
    return new BsonInt64(whole);
  }

  private static Long wholeOrNull(String cell) {
    try {
      return WHOLE.matcher(cell).matches() ? Long.valueOf(cell) : null;
    } catch (NumberFormatException tooLarge) {
      return null;
    }
  }

  static BsonValue float64(String cell) throws Misfit {
    Double number = doubleOrNull(cell);
    if (number == null) {
      throw new Misfit(FRACTIONAL.matcher(cell).matches() ? "it is too large" : "it is no number");
    }
    return new BsonDouble(number);
  }

  private static Double doubleOrNull(String cell) {
    String plain = cell.indexOf('_') < 0 ? cell : BETWEEN_DIGITS.matcher(cell).replaceAll("");
    if (FRACTIONAL.matcher(plain).matches() || HEXADECIMAL.matcher(plain).matches()) {
      double number = Double.parseDouble(plain);
      return Double.isFinite(number) ? number : null;
    }
    if (INFINITY.matcher(cell).matches()) {
      return cell.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    return cell.equalsIgnoreCase("nan") ? Double.NaN : null;
  }

  static BsonValue decimal(String cell) throws Misfit {
    if (FRACTIONAL.matcher(cell).matches()) {
      try {
        return new BsonDecimal128(Decimal128.parse(cell));
      } catch (NumberFormatException | ArithmeticException inexact) {
        throw new Misfit("it has more than 34 digits, or its exponent is out of range");
      }
    }
    if (INFINITY.matcher(cell).matches()) {
      return new BsonDecimal128(
          cell.startsWith("-") ? Decimal128.NEGATIVE_INFINITY : Decimal128.POSITIVE_INFINITY);
    }
    if (NAN.matcher(cell).matches()) {
      return new BsonDecimal128(Decimal128.NaN);
    }
    throw new Misfit("it is no number");
  }

  static BsonValue isoDate(String cell) throws Misfit {
    BsonDateTime date = DatedSource.parse(cell);
    if (date == null) {
      throw new Misfit(
          "it is no date like 2023-01-08T09:30:00Z; others need a layout, as in date_ms(dd.MM.yyyy)");
    }
    return date;
  }

  static BsonValue hex(String cell) throws Misfit {
    try {
      return new BsonBinary(HexFormat.of().parseHex(cell));
    } catch (IllegalArgumentException other) {
      throw new Misfit("it is not pairs of hexadecimal digits");
    }
  }

  static BsonValue base64(String cell) throws Misfit {
    String digits = padded(cell, 4);
    try {
      return new BsonBinary(Base64.getDecoder().decode(digits));
    } catch (IllegalArgumentException other) {
      throw new Misfit("it is not letters, digits, + and /, padded with =");
    }
  }

  static BsonValue base32(String cell) throws Misfit {
    String all = padded(cell, 8);
    String digits = all.replace("=", "");
    if (!BASE32.matcher(all).matches() || digits.length() * BASE32_BITS % 8 >= BASE32_BITS) {
      throw new Misfit("it is not capital letters and the digits 2 to 7, padded with =");
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int bits = 0;
    int pending = 0;
    for (int i = 0; i < digits.length(); i++) {
      bits = (bits << BASE32_BITS) | BASE32_DIGITS.indexOf(digits.charAt(i));
      pending += BASE32_BITS;
      if (pending >= Byte.SIZE) {
        pending -= Byte.SIZE;
        bytes.write(bits >> pending);
      }
    }
    return new BsonBinary(bytes.toByteArray());
  }

  /** The cell without line breaks, if it consists of whole groups. */
  private static String padded(String cell, int group) throws Misfit {
    String digits = LINE_BREAK.matcher(cell).replaceAll("");
    if (digits.length() % group != 0) {
      throw new Misfit("its length is no multiple of " + group + "; it is cut off, or lacks a =");
    }
    return digits;
  }
}
