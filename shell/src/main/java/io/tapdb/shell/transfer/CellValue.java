// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.print.JsonText;
import java.time.Instant;
import org.bson.BsonBoolean;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonSerializationException;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonParseException;

/**
 * Converts values to and from table cells, which have no types.
 *
 * <p>Strings, numbers, dates and ids are written as plain text, everything else as Extended JSON.
 * When reading, text that looks like a number, {@code true}, {@code false} or Extended JSON is
 * converted; anything else is a string, and so are numbers with leading zeros, which are usually
 * identifiers.
 */
final class CellValue {
  /** Longer digit strings are not numbers. */
  private static final int LONGEST_NUMBER = 32;

  private CellValue() {}

  /** The text of a value, or null for a missing one. */
  static String write(BsonValue value) {
    if (value == null) {
      return null;
    }
    return switch (value.getBsonType()) {
      case NULL, UNDEFINED -> null;
      case STRING -> value.asString().getValue();
      case INT32 -> Integer.toString(value.asInt32().getValue());
      case INT64 -> Long.toString(value.asInt64().getValue());
      case DOUBLE -> Double.toString(value.asDouble().getValue());
      case DECIMAL128 -> value.asDecimal128().getValue().toString();
      case BOOLEAN -> Boolean.toString(value.asBoolean().getValue());
      case OBJECT_ID -> value.asObjectId().getValue().toHexString();
      case DATE_TIME -> Instant.ofEpochMilli(value.asDateTime().getValue()).toString();
      default -> JsonText.canonical(value);
    };
  }

  /** Whether a value is written as text, and not as a number, a boolean or Extended JSON. */
  static boolean isText(BsonValue value) {
    return switch (value.getBsonType()) {
      case STRING, OBJECT_ID, DATE_TIME -> true;
      case DOUBLE -> !Double.isFinite(value.asDouble().getValue());
      case DECIMAL128 -> !value.asDecimal128().getValue().isFinite();
      default -> false;
    };
  }

  /** The most likely value of a text. */
  static BsonValue read(String text) {
    if (text.isEmpty()) {
      return new BsonString(text);
    }
    char first = text.charAt(0);
    if (first == '-' || (first >= '0' && first <= '9')) {
      BsonValue number = number(text);
      return number == null ? new BsonString(text) : number;
    }
    if (first == '{' || first == '[') {
      return json(text);
    }
    if (text.equals("true")) {
      return BsonBoolean.TRUE;
    }
    return text.equals("false") ? BsonBoolean.FALSE : new BsonString(text);
  }

  /** Whether it is a boolean in any letter case, because spreadsheets write TRUE without quotes. */
  static boolean isBoolean(String text) {
    return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
  }

  private static BsonValue json(String text) {
    try {
      return JsonSource.parse("{\"\": " + text + "}").get("");
    } catch (JsonParseException
        | IllegalArgumentException
        | BsonInvalidOperationException
        | BsonSerializationException other) {
      return new BsonString(text);
    }
  }

  private static BsonValue number(String text) {
    if (text.length() > LONGEST_NUMBER || !isNumber(text)) {
      return null;
    }
    if (text.chars().anyMatch(c -> c == '.' || c == 'e' || c == 'E')) {
      return new BsonDouble(Double.parseDouble(text));
    }
    try {
      long number = Long.parseLong(text);
      return number == (int) number ? new BsonInt32((int) number) : new BsonInt64(number);
    } catch (NumberFormatException tooLarge) {
      return null;
    }
  }

  /** Whether it is a number in JSON notation. */
  static boolean isNumber(String text) {
    int i = text.startsWith("-") ? 1 : 0;
    int whole = digits(text, i);
    if (whole == i || (text.charAt(i) == '0' && whole > i + 1)) {
      return false;
    }
    i = whole;
    if (i < text.length() && text.charAt(i) == '.') {
      int fraction = digits(text, i + 1);
      if (fraction == i + 1) {
        return false;
      }
      i = fraction;
    }
    if (i < text.length() && (text.charAt(i) == 'e' || text.charAt(i) == 'E')) {
      i++;
      if (i < text.length() && (text.charAt(i) == '-' || text.charAt(i) == '+')) {
        i++;
      }
      int exponent = digits(text, i);
      if (exponent == i) {
        return false;
      }
      i = exponent;
    }
    return i == text.length();
  }

  private static int digits(String text, int from) {
    int i = from;
    while (i < text.length() && text.charAt(i) >= '0' && text.charAt(i) <= '9') {
      i++;
    }
    return i;
  }
}
