// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Short ways to write commands and to read replies. */
public final class Bsons {
  private Bsons() {}

  /** A document of names and values in turn; a null or missing value leaves its field out. */
  public static Doc doc(Object... namesAndValues) {
    DocWriter writer = new DocWriter();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      writer.put((String) namesAndValues[i], value(namesAndValues[i + 1]));
    }
    return writer.build();
  }

  /** A document with further fields at its end. */
  public static Doc with(Doc document, Object... namesAndValues) {
    return new DocWriter().copyAll(document).copyAll(doc(namesAndValues)).build();
  }

  private static Value value(Object given) {
    if (given == null) {
      return Value.MISSING;
    }
    return switch (given) {
      case Value value -> value;
      case Doc document -> Value.of(document);
      case String text -> Value.of(text);
      case Integer number -> Value.of(number.intValue());
      case Long number -> Value.of(number.longValue());
      case Boolean flag -> Value.of(flag.booleanValue());
      case Collection<?> all -> Value.arrayOf(all.stream().map(Bsons::value).toList());
      default -> throw new IllegalArgumentException("no BSON for " + given.getClass());
    };
  }

  /** The value below a path of names, which may be missing. */
  public static Value at(Doc document, String... path) {
    Value value = Value.of(document);
    for (String name : path) {
      value = value.isDocument() ? value.doc().get(name) : Value.MISSING;
    }
    return value;
  }

  /** The document below a path, or an empty one. */
  public static Doc part(Doc document, String... path) {
    Value value = at(document, path);
    return value.isDocument() ? value.doc() : Doc.EMPTY;
  }

  /** The string below a path, or an empty one. */
  public static String text(Doc document, String... path) {
    Value value = at(document, path);
    return value.isString() ? value.string() : "";
  }

  /** The number, date or timestamp below a path, or 0. */
  public static long number(Doc document, String... path) {
    Value value = at(document, path);
    if (value.type() == BsonTypes.DATE || value.type() == BsonTypes.TIMESTAMP) {
      return value.int64();
    }
    return value.isNumber() ? Numbers.toLong(value) : 0;
  }

  /** Whether a field is true or, as old definitions may say it, a number other than 0. */
  public static boolean isSet(Doc document, String name) {
    return document.get(name).sameBytes(Value.TRUE) || number(document, name) != 0;
  }

  /** The elements of the array in a field; none if it is missing. */
  public static <T> List<T> elements(Doc document, String name, Function<Value, T> reader) {
    Value array = document.get(name);
    return array.isArray() ? array.doc().values(reader) : List.of();
  }

  /** The fields in their order. */
  public static Map<String, Value> fields(Doc document) {
    Map<String, Value> fields = new LinkedHashMap<>();
    FieldCursor field = document.fields();
    while (field.next()) {
      fields.put(field.name(), field.value());
    }
    return fields;
  }

  /** The document of those fields. */
  public static Doc of(Map<String, Value> fields) {
    DocWriter writer = new DocWriter();
    fields.forEach(writer::put);
    return writer.build();
  }

  /** The value with the fields of all its documents in the order of their names. */
  public static Value sorted(Value value) {
    if (value.isArray()) {
      return Value.arrayOf(value.doc().values(Bsons::sorted));
    }
    if (!value.isDocument()) {
      return value;
    }
    Map<String, Value> fields = new TreeMap<>(fields(value.doc()));
    fields.replaceAll((name, each) -> sorted(each));
    return Value.of(of(fields));
  }

  /** 64 bits that stand for the bytes of a document: its CRC-32C and its CRC-32. */
  public static long checksum(Doc document) {
    CRC32C high = new CRC32C();
    CRC32 low = new CRC32();
    high.update(document.bytes(), document.offset(), document.length());
    low.update(document.bytes(), document.offset(), document.length());
    return (high.getValue() << 32) | low.getValue();
  }
}
