// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;

/**
 * Writes values as MongoDB does in the text of a duplicate key error, which programs parse. Nothing
 * is escaped, and long values are cut.
 */
public final class ValueText {
  private static final int MAX_CHARS = 64 << 10;
  private static final int MAX_STRING_BYTES = 160;
  private static final int MAX_DATA_BYTES = 80;

  /** A value that is too long is cut by so many bytes more. */
  private static final int CUT_BYTES = 10;

  private static final int OLD_BINARY = 2;
  private static final int UUID_SUBTYPE = 4;
  private static final int UUID_BYTES = 16;
  private static final int OBJECT_ID_BYTES = 12;
  private static final MathContext DOUBLE_DIGITS = new MathContext(16, RoundingMode.HALF_EVEN);

  private final StringBuilder text = new StringBuilder();

  private ValueText() {}

  /** The text of a document. */
  public static String of(Doc document) {
    ValueText writer = new ValueText();
    writer.fields(document, true);
    return writer.text.toString();
  }

  private void fields(Doc document, boolean named) {
    String before = " ";
    text.append(named ? '{' : '[');
    FieldCursor field = document.fields();
    while (field.next()) {
      text.append(before);
      if (text.length() > MAX_CHARS) {
        text.append("...");
        break;
      }
      text.append(named ? field.name() + ": " : "");
      value(field.value());
      before = ", ";
    }
    text.append(document.isEmpty() ? "" : " ").append(named ? '}' : ']');
  }

  private void value(Value value) {
    switch (value.type()) {
      case BsonTypes.DOCUMENT, BsonTypes.ARRAY -> fields(value.doc(), value.isDocument());
      case BsonTypes.CODE_WITH_SCOPE -> {
        int code = value.offset() + Integer.BYTES;
        int length = LittleEndian.getInt(value.bytes(), code);
        text.append("CodeWScope( ").append(utf8(value.bytes(), code, MAX_CHARS)).append(", ");
        fields(Doc.at(value.bytes(), code + Integer.BYTES + length), true);
        text.append(')');
      }
      default -> text.append(scalar(value));
    }
  }

  /** The text of a value that has no fields. */
  public static String scalar(Value value) {
    return switch (value.type()) {
      case BsonTypes.DOUBLE -> ofDouble(value.float64());
      case BsonTypes.INT32, BsonTypes.INT64 -> Long.toString(Numbers.toLong(value));
      case BsonTypes.DECIMAL128 -> value.decimal128().toString();
      case BsonTypes.STRING, BsonTypes.SYMBOL ->
          '"' + utf8(value.bytes(), value.offset(), MAX_STRING_BYTES) + '"';
      case BsonTypes.CODE -> utf8(value.bytes(), value.offset(), MAX_DATA_BYTES);
      case BsonTypes.BINARY -> binary(value);
      case BsonTypes.OBJECT_ID -> "ObjectId('" + value.objectId().toHexString() + "')";
      case BsonTypes.BOOLEAN -> Boolean.toString(value.bool());
      case BsonTypes.DATE -> "new Date(" + value.int64() + ")";
      case BsonTypes.TIMESTAMP ->
          "Timestamp("
              + (value.int64() >>> Integer.SIZE)
              + ", "
              + (value.int64() & 0xffffffffL)
              + ")";
      case BsonTypes.REGEX -> "/" + value.regexPattern() + "/" + value.regexOptions();
      case BsonTypes.DB_POINTER -> pointer(value);
      case BsonTypes.MIN_KEY -> "MinKey";
      case BsonTypes.MAX_KEY -> "MaxKey";
      case BsonTypes.UNDEFINED -> "undefined";
      default -> "null";
    };
  }

  /** The string whose length, which counts its last zero, is stored at that offset. */
  private static String utf8(byte[] bytes, int offset, int max) {
    int length = LittleEndian.getInt(bytes, offset);
    int shown = length > max ? max - CUT_BYTES : length - 1;
    return new String(bytes, offset + Integer.BYTES, shown, StandardCharsets.UTF_8)
        + (length > max ? "..." : "");
  }

  /** C's {@code %.16g}, followed by {@code .0} if that has no point. */
  private static String ofDouble(double number) {
    String digits;
    if (Double.isNaN(number)) {
      digits = "nan";
    } else {
      String sign = Math.copySign(1, number) < 0 ? "-" : "";
      digits = sign + (Double.isInfinite(number) ? "inf" : magnitude(Math.abs(number)));
    }
    return digits.contains(".") ? digits : digits + ".0";
  }

  private static String magnitude(double number) {
    BigDecimal rounded = new BigDecimal(number).round(DOUBLE_DIGITS).stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    return exponent >= -4 && exponent < DOUBLE_DIGITS.getPrecision()
        ? rounded.toPlainString()
        : rounded.scaleByPowerOfTen(-exponent).toPlainString()
            + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  private static String binary(Value value) {
    int subtype = value.binarySubtype();
    int end = value.offset() + value.length();
    int start = value.offset() + Integer.BYTES + 1;
    if (subtype == UUID_SUBTYPE && end - start == UUID_BYTES) {
      ByteBuffer data = ByteBuffer.wrap(value.bytes(), start, UUID_BYTES);
      return "UUID(\"" + new UUID(data.getLong(), data.getLong()) + "\")";
    }
    // that subtype repeats the length
    start += subtype == OLD_BINARY && end - start >= Integer.BYTES ? Integer.BYTES : 0;
    boolean isCut = end - start > MAX_DATA_BYTES;
    String hex =
        HexFormat.of()
            .withUpperCase()
            .formatHex(value.bytes(), start, isCut ? start + MAX_DATA_BYTES - CUT_BYTES : end);
    return "BinData(" + subtype + ", " + hex + (isCut ? "...)" : ")");
  }

  private static String pointer(Value value) {
    int end = value.offset() + value.length();
    return "DBRef('"
        + utf8(value.bytes(), value.offset(), MAX_CHARS)
        + "',"
        + HexFormat.of().formatHex(value.bytes(), end - OBJECT_ID_BYTES, end)
        + ")";
  }
}
