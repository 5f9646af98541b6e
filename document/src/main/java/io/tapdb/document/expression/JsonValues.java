// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Converts a string of plain JSON to an array or a document. Names with a dollar are only names.
 */
final class JsonValues {
  private static final int MAX_DEPTH = 200;

  private final JsonReader reader;
  private final Variables variables;

  private JsonValues(String text, Variables variables) {
    this.reader = new JsonReader(new StringReader(text));
    this.variables = variables;
    reader.setStrictness(Strictness.STRICT);
    reader.setNestingLimit(MAX_DEPTH);
  }

  /** The value of a text, which must be of that type. */
  static Value parse(Value text, byte type, Variables variables) {
    JsonValues parser = new JsonValues(text.string(), variables);
    try {
      Value value = parser.next();
      require(parser.reader.peek() == JsonToken.END_DOCUMENT, "it has more than one value");
      require(value.type() == type, "it is not an " + BsonTypes.name(type));
      return value;
    } catch (IOException malformed) {
      throw failure("it is malformed, or has more than " + MAX_DEPTH + " levels");
    }
  }

  private Value next() throws IOException {
    variables.countStep();
    long before = variables.held();
    Value value =
        switch (reader.peek()) {
          case BEGIN_ARRAY -> array();
          case BEGIN_OBJECT -> object();
          case NUMBER -> number(reader.nextString());
          case BOOLEAN -> Value.of(reader.nextBoolean());
          case NULL -> {
            reader.nextNull();
            yield Value.NULL;
          }
          default -> Value.of(whole(reader.nextString()));
        };
    // the buffers of its parts are garbage now
    variables.holdOnly(before);
    return value;
  }

  private Value array() throws IOException {
    ArrayWriter array = new ArrayWriter(variables);
    reader.beginArray();
    while (reader.hasNext()) {
      array.add(next());
    }
    reader.endArray();
    return array.build();
  }

  /** A repeated name keeps its first place and its last value. */
  private Value object() throws IOException {
    Map<String, Value> fields = new LinkedHashMap<>();
    long bytes = 0;
    reader.beginObject();
    while (reader.hasNext()) {
      String name = whole(reader.nextName());
      require(name.indexOf('\0') < 0, "a name has a null character");
      Value value = next();
      long added = (long) name.length() + value.length();
      bytes += added;
      ValueLimits.checkBytes(bytes);
      variables.holdElement();
      variables.holdInBuffer(added);
      fields.put(name, value);
    }
    reader.endObject();
    DocWriter document = new DocWriter();
    fields.forEach(document::put);
    return Value.of(document.build());
  }

  private static Value number(String digits) {
    if (digits.chars().allMatch(each -> each == '-' || Character.isDigit(each))) {
      BigInteger whole = new BigInteger(digits);
      if (whole.bitLength() < Long.SIZE) {
        return Value.intOrLong(whole.longValue());
      }
    }
    double number = Double.parseDouble(digits);
    require(Double.isFinite(number), "a number is too large");
    return Value.of(number);
  }

  /** An escape can stand for half a character, which UTF-8 does not have. */
  private static String whole(String text) {
    require(
        text.codePoints().noneMatch(each -> Character.getType(each) == Character.SURROGATE),
        "a string has half a character");
    return text;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw failure(otherwise);
    }
  }

  private static TapdbException failure(String reason) {
    return ValueConversion.failure(
        "Failed to convert JSON in $convert with no onError value: " + reason);
  }
}
