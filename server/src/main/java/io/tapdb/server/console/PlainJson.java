// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.console;

import io.tapdb.document.Uuids;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.util.HexFormat;

/**
 * Writes JSON that a script can use as it is: dates are milliseconds, timestamps {@code {t, i}},
 * numbers that JSON lacks null, and the other types of BSON text.
 */
final class PlainJson {
  private final StringBuilder out;

  private PlainJson(int expected) {
    out = new StringBuilder(expected);
  }

  static String of(Doc document) {
    PlainJson json = new PlainJson(document.length() + document.length() / 4);
    json.fields(document, true);
    return json.out.toString();
  }

  private void fields(Doc document, boolean named) {
    out.append(named ? '{' : '[');
    FieldCursor field = document.fields();
    for (String comma = ""; field.next(); comma = ",") {
      out.append(comma);
      if (named) {
        text(field.name());
        out.append(':');
      }
      value(field.value());
    }
    out.append(named ? '}' : ']');
  }

  private void value(Value value) {
    switch (value.type()) {
      case BsonTypes.DOCUMENT, BsonTypes.ARRAY -> fields(value.doc(), value.isDocument());
      case BsonTypes.STRING -> text(value.string());
      case BsonTypes.BOOLEAN -> out.append(value.bool());
      case BsonTypes.NULL, BsonTypes.UNDEFINED -> out.append("null");
      case BsonTypes.INT32 -> out.append(value.int32());
      case BsonTypes.INT64, BsonTypes.DATE -> out.append(value.int64());
      case BsonTypes.DOUBLE ->
          out.append(Double.isFinite(value.float64()) ? Double.toString(value.float64()) : "null");
      case BsonTypes.TIMESTAMP ->
          out.append("{\"t\":")
              .append(value.int64() >>> 32)
              .append(",\"i\":")
              .append(value.int64() & 0xffffffffL)
              .append('}');
      case BsonTypes.OBJECT_ID -> text(value.objectId().toHexString());
      case BsonTypes.DECIMAL128 -> text(value.decimal128().toString());
      case BsonTypes.REGEX -> text("/" + value.regexPattern() + "/" + value.regexOptions());
      case BsonTypes.BINARY -> text(isUuid(value) ? Uuids.of(value).toString() : Json.write(value));
      default -> text(Json.write(value));
    }
  }

  private static boolean isUuid(Value binary) {
    return binary.binarySubtype() == 4 && binary.binaryData().length == 16;
  }

  private void text(String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each < ' ' || each == '"' || each == '\\') {
        out.append("\\u").append(HexFormat.of().toHexDigits(each));
      } else {
        out.append(each);
      }
    }
    out.append('"');
  }
}
