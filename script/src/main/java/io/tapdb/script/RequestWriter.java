// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes one request for {@code serve.js}: {@code [job, function, values, places]}. The values are
 * JSON, which the engine parses many times faster than a script could read anything else.
 *
 * <p>What JSON lacks is written as {@code [BSON type, parts...]}, and found through the places.
 * Each place is three elements: the number of its container's place, its name there, and {@code 0}
 * for a container, {@code 1} for a typed value, or the names of a document in an order that an
 * object would not keep. Place 0 is the list of values.
 */
final class RequestWriter implements AutoCloseable {
  private static final long MAX_EXACT = 1L << 53;
  private static final int BYTES_PER_PLACE = 96;

  /** A document or array, which gets a number when a place needs that. */
  private static final class Container {
    final @Nullable Container parent;
    final String name;
    int number;

    Container(@Nullable Container parent, String name) {
      this.parent = parent;
      this.name = name;
    }
  }

  /** JSON in UTF-8. */
  private final class Text {
    byte[] bytes = new byte[64];
    int size;

    void reserve(int more) {
      if (bytes.length - size < more) {
        int capacity = Math.max(Math.addExact(size, more), size + size / 2);
        // the old array is copied now, and the new one at the end
        hold(2L * (capacity - bytes.length));
        bytes = LargeBuffers.copyOf(bytes, capacity);
      }
    }

    Text add(char ascii) {
      reserve(1);
      bytes[size++] = (byte) ascii;
      return this;
    }

    Text add(String ascii) {
      reserve(ascii.length());
      for (int i = 0; i < ascii.length(); i++) {
        bytes[size++] = (byte) ascii.charAt(i);
      }
      return this;
    }

    Text add(long number) {
      return add(Long.toString(number));
    }

    Text quote(String text) {
      byte[] utf8 = LargeBuffers.utf8(text);
      reserve(utf8.length + 2);
      add('"');
      for (byte each : utf8) {
        if (each >= 0 && each < ' ') {
          add(each < 0x10 ? "\\u000" : "\\u001").add(Character.forDigit(each & 0xF, 16));
        } else {
          (each == '"' || each == '\\' ? add('\\') : this).add((char) each);
        }
      }
      return add('"');
    }
  }

  private final WorkMeter meter;
  private final MemoryClaim claim;
  private final boolean notesOrigins;
  private final Text text = new Text();
  private final Text places = new Text();
  private final List<Doc> origins = new ArrayList<>(List.of(Doc.EMPTY));
  private long held;

  /**
   * A writer for one text; its memory is charged until it is closed.
   *
   * @param notesOrigins whether each document gets a place, because the reply may have it
   */
  RequestWriter(Operation operation, boolean notesOrigins) {
    this.meter = operation.meter();
    this.claim = new MemoryClaim(operation);
    this.notesOrigins = notesOrigins;
  }

  byte[] request(int job, int function, List<Value> values) {
    text.add('[').add(job).add(',').add(function).add(",[");
    Container all = new Container(null, "");
    for (int i = 0; i < values.size(); i++) {
      value(values.get(i), all, Integer.toString(i), i == 0);
    }
    text.add(']');
    if (places.size > 0 || notesOrigins) {
      text.add(",[").reserve(places.size + 2);
      System.arraycopy(places.bytes, 0, text.bytes, text.size, places.size);
      text.size += places.size;
      text.add(']');
    }
    text.add(']');
    return LargeBuffers.copyOf(text.bytes, text.size);
  }

  /** The document at each place; empty at other places. */
  List<Doc> origins() {
    return origins;
  }

  private void hold(long bytes) {
    held += bytes;
    claim.resize(held);
  }

  private void value(Value value, Container parent, String name, boolean isFirst) {
    meter.pass(value.isDocument() || value.isArray() ? 0 : value.length());
    if (!isFirst) {
      text.add(',');
    }
    switch (value.type()) {
      case BsonTypes.DOCUMENT -> document(value.doc(), new Container(parent, name));
      case BsonTypes.ARRAY -> array(value.doc(), new Container(parent, name));
      case BsonTypes.STRING, BsonTypes.SYMBOL -> text.quote(string(value));
      case BsonTypes.INT32 -> text.add(value.int32());
      case BsonTypes.BOOLEAN -> text.add(value.bool() ? "true" : "false");
      case BsonTypes.NULL, BsonTypes.MISSING -> text.add("null");
      default -> {
        if (value.type() == BsonTypes.DOUBLE && Double.isFinite(value.float64())) {
          number(value.float64());
        } else {
          place(parent, name, Doc.EMPTY).add('1');
          typed(value);
        }
      }
    }
  }

  private static String string(Value value) {
    return value.withType(BsonTypes.STRING).string();
  }

  private void number(double number) {
    boolean isWhole = number != 0 && Math.abs(number) < MAX_EXACT && number == Math.rint(number);
    text.add(isWhole ? Long.toString((long) number) : Double.toString(number));
  }

  private void typed(Value value) {
    text.add('[').add(value.type()).add(',');
    switch (value.type()) {
      case BsonTypes.DOUBLE -> text.quote(Double.toString(value.float64()));
      case BsonTypes.INT64 -> text.quote(Long.toString(value.int64()));
      case BsonTypes.DECIMAL128 -> text.quote(value.decimal128().toString());
      case BsonTypes.OBJECT_ID -> text.quote(value.objectId().toHexString());
      case BsonTypes.DATE -> text.add(value.int64());
      case BsonTypes.TIMESTAMP ->
          text.add(value.int64() >>> Integer.SIZE).add(',').add(value.int64() & 0xFFFF_FFFFL);
      case BsonTypes.REGEX -> text.quote(value.regexPattern()).add(',').quote(value.regexOptions());
      case BsonTypes.BINARY -> {
        hold(3L * value.length());
        String data = Base64.getEncoder().encodeToString(value.binaryData());
        text.add(value.binarySubtype() & 0xFF).add(",\"").add(data).add('"');
      }
      case BsonTypes.CODE -> text.quote(string(value));
      case BsonTypes.CODE_WITH_SCOPE -> text.quote(string(stringAt(value, Integer.BYTES)));
      case BsonTypes.DB_POINTER -> {
        Value collection = stringAt(value, 0);
        int end = value.offset() + collection.length();
        Value id =
            Value.of(BsonTypes.OBJECT_ID, value.bytes(), end, value.length() - collection.length());
        text.quote(collection.string()).add(',').quote(id.objectId().toHexString());
      }
      default -> text.add('0');
    }
    text.add(']');
  }

  private static Value stringAt(Value value, int offset) {
    int start = value.offset() + offset;
    int length = FieldCursor.sizeOf(BsonTypes.STRING, value.bytes(), start);
    return Value.of(BsonTypes.STRING, value.bytes(), start, length);
  }

  private void array(Doc elements, Container self) {
    text.add('[');
    FieldCursor element = elements.fields();
    for (int i = 0; element.next(); i++) {
      value(element.value(), self, Integer.toString(i), i == 0);
    }
    text.add(']');
  }

  private void document(Doc document, Container self) {
    if (hasNumberAsName(document)) {
      number(self, document).add('[');
      FieldCursor field = document.fields();
      for (int i = 0; field.next(); i++) {
        (i == 0 ? places : places.add(',')).quote(field.name());
      }
      places.add(']');
    } else if (notesOrigins) {
      number(self, document).add('0');
    }
    text.add('{');
    FieldCursor field = document.fields();
    for (int i = 0; field.next(); i++) {
      String name = field.name();
      (i == 0 ? text : text.add(',')).quote(name).add(':');
      value(field.value(), self, name, true);
    }
    text.add('}');
  }

  /** An object of JavaScript moves such names to its front. */
  private static boolean hasNumberAsName(Doc document) {
    FieldCursor field = document.fields();
    while (field.next()) {
      byte first = document.bytes()[field.elementStart() + 1];
      if (first >= '0' && first <= '9') {
        return true;
      }
    }
    return false;
  }

  /** Begins the place of a container that is not the list of values. */
  private Text number(Container container, Doc origin) {
    Text begun = place(Objects.requireNonNull(container.parent), container.name, origin);
    container.number = origins.size() - 1;
    return begun;
  }

  /** Writes the first two elements of a place, after the places of its containers. */
  private Text place(Container parent, String name, Doc origin) {
    if (parent.parent != null && parent.number == 0) {
      number(parent, Doc.EMPTY).add('0');
    }
    hold(BYTES_PER_PLACE);
    origins.add(origin);
    return (places.size == 0 ? places : places.add(','))
        .add(parent.number)
        .add(',')
        .quote(name)
        .add(',');
  }

  @Override
  public void close() {
    claim.close();
  }
}
