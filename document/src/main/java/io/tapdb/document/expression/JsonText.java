// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueText;
import java.util.HexFormat;

/**
 * Converts a value to a string; an array or a document becomes JSON, with strings for other types.
 */
final class JsonText {
  private final Variables variables;
  private final Utf8Builder text;

  private JsonText(Variables variables) {
    this.variables = variables;
    this.text = new Utf8Builder(variables);
  }

  /** The string for a value that is not null. */
  static Value of(Value value, Variables variables) {
    if (!value.isDocument() && !value.isArray()) {
      return scalar(value);
    }
    JsonText writer = new JsonText(variables);
    writer.write(value);
    return writer.text.build();
  }

  private static Value scalar(Value value) {
    return switch (value.type()) {
      case BsonTypes.BINARY -> BinaryFormat.AUTO.write(value);
      case BsonTypes.CODE -> value.withType(BsonTypes.STRING);
      case BsonTypes.CODE_WITH_SCOPE ->
          Value.of(
              "CodeWScope(\""
                  + ExtendedJson.codeOf(value).string()
                  + "\", "
                  + ValueText.of(ExtendedJson.scopeOf(value))
                  + ")");
      case BsonTypes.REGEX,
          BsonTypes.TIMESTAMP,
          BsonTypes.MIN_KEY,
          BsonTypes.MAX_KEY,
          BsonTypes.DB_POINTER ->
          Value.of(ValueText.scalar(value));
      default -> ValueConversion.convert(value, BsonTypes.STRING);
    };
  }

  private void write(Value value) {
    variables.countStep();
    if (value.isDocument() || value.isArray()) {
      fields(value.doc(), value.isDocument());
    } else if (value.isNullish()) {
      add("null");
    } else if (value.type() == BsonTypes.BOOLEAN
        || (value.isNumber() && ValueMath.isFinite(value))) {
      add(scalar(value).string());
    } else {
      quote(scalar(value));
    }
  }

  private void fields(Doc document, boolean named) {
    add(named ? "{" : "[");
    FieldCursor field = document.fields();
    for (boolean first = true; field.next(); first = false) {
      add(first ? "" : ",");
      if (named) {
        quote(Value.of(field.name()));
        add(":");
      }
      write(field.value());
    }
    add(named ? "}" : "]");
  }

  private void quote(Value string) {
    add("\"");
    int from = 0;
    for (int at = 0; at < Utf8.length(string); at++) {
      byte each = Utf8.at(string, at);
      if (each == '"' || each == '\\' || (each >= 0 && each < ' ')) {
        text.add(string, from, at);
        int known = "\"\\\b\f\n\r\t".indexOf(each);
        add(
            "\\"
                + (known < 0
                    ? "u00" + HexFormat.of().toHexDigits(each)
                    : "\"\\bfnrt".substring(known, known + 1)));
        from = at + 1;
      }
    }
    text.add(string, from, Utf8.length(string));
    add("\"");
  }

  private void add(String part) {
    text.add(Value.of(part));
  }
}
