// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.bson.types.ObjectId;

/**
 * Builds one BSON document from front to back in a growing array.
 *
 * <pre>{@code
 * Doc reply = new DocWriter().put("n", 1).put("ok", 1.0).build();
 * }</pre>
 *
 * <p>{@link #open} and {@link #openArray} start a nested document or array, {@link #close} ends it,
 * and {@link #build} ends the outermost one. A writer builds one document and belongs to one
 * thread.
 */
public final class DocWriter {
  private static final int MAX_OPEN = 256;

  private byte[] bytes;
  private int size;
  private int[] starts = new int[8];
  private int[] arrayIndexes = new int[8];
  private int depth;

  public DocWriter() {
    this(256);
  }

  /** A writer with this initial capacity in bytes. */
  public DocWriter(int expectedBytes) {
    bytes = LargeBuffers.allocate(Math.max(expectedBytes, 16));
    begin(false);
  }

  private void begin(boolean array) {
    if (depth == starts.length) {
      if (depth >= MAX_OPEN) {
        throw new IllegalStateException("documents nested deeper than " + MAX_OPEN);
      }
      starts = Arrays.copyOf(starts, depth * 2);
      arrayIndexes = Arrays.copyOf(arrayIndexes, depth * 2);
    }
    starts[depth] = size;
    arrayIndexes[depth] = array ? 0 : -1;
    depth++;
    reserve(4);
    size += 4;
  }

  /** Reserves space for this many more bytes. */
  public DocWriter ensureCapacity(int more) {
    reserve(more);
    return this;
  }

  private void reserve(int more) {
    if (bytes.length - size < more) {
      bytes = LargeBuffers.copyOf(bytes, Math.max(size + more, bytes.length + (bytes.length >> 1)));
    }
  }

  /** A NUL would end the name, so it is written as U+FFFD. */
  private void element(byte type, String name) {
    int length = name.length();
    reserve(2 + length * 3);
    bytes[size++] = type;
    int i = 0;
    for (; i < length && name.charAt(i) > 0 && name.charAt(i) < 128; i++) {
      bytes[size++] = (byte) name.charAt(i);
    }
    if (i < length) {
      byte[] rest = name.substring(i).replace('\0', (char) 0xFFFD).getBytes(StandardCharsets.UTF_8);
      System.arraycopy(rest, 0, bytes, size, rest.length);
      size += rest.length;
    }
    bytes[size++] = 0;
  }

  private void arrayElement(byte type) {
    int index = arrayIndexes[depth - 1]++;
    if (index < 0) {
      throw new IllegalStateException("an unnamed value outside an array");
    }
    reserve(12);
    bytes[size++] = type;
    size = writeDecimal(index, bytes, size);
    bytes[size++] = 0;
  }

  static int writeDecimal(int number, byte[] into, int at) {
    int digits = 1;
    for (int rest = number; rest >= 10; rest /= 10) {
      digits++;
    }
    int rest = number;
    for (int i = at + digits - 1; i >= at; i--) {
      into[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return at + digits;
  }

  private void raw(byte[] from, int offset, int length) {
    reserve(length);
    System.arraycopy(from, offset, bytes, size, length);
    size += length;
  }

  private DocWriter eight(String name, byte type, long bits) {
    element(type, name);
    reserve(8);
    LittleEndian.putLong(bytes, size, bits);
    size += 8;
    return this;
  }

  public DocWriter put(String name, int number) {
    element(BsonTypes.INT32, name);
    reserve(4);
    LittleEndian.putInt(bytes, size, number);
    size += 4;
    return this;
  }

  public DocWriter put(String name, long number) {
    return eight(name, BsonTypes.INT64, number);
  }

  /** A whole number as int32 if it fits, else as int64, as counts in replies are. */
  public DocWriter putCount(String name, long number) {
    return number == (int) number ? put(name, (int) number) : put(name, number);
  }

  public DocWriter put(String name, double number) {
    return eight(name, BsonTypes.DOUBLE, Double.doubleToRawLongBits(number));
  }

  public DocWriter put(String name, boolean flag) {
    element(BsonTypes.BOOLEAN, name);
    reserve(1);
    bytes[size++] = (byte) (flag ? 1 : 0);
    return this;
  }

  public DocWriter put(String name, String text) {
    element(BsonTypes.STRING, name);
    string(text);
    return this;
  }

  private void string(String text) {
    byte[] utf8 = LargeBuffers.utf8(text);
    reserve(5 + utf8.length);
    LittleEndian.putInt(bytes, size, utf8.length + 1);
    System.arraycopy(utf8, 0, bytes, size + 4, utf8.length);
    size += 4 + utf8.length;
    bytes[size++] = 0;
  }

  public DocWriter put(String name, Doc document) {
    element(BsonTypes.DOCUMENT, name);
    raw(document.bytes(), document.offset(), document.length());
    return this;
  }

  public DocWriter put(String name, ObjectId id) {
    element(BsonTypes.OBJECT_ID, name);
    raw(id.toByteArray(), 0, 12);
    return this;
  }

  /** Writes a field; a missing value writes nothing. */
  public DocWriter put(String name, Value value) {
    if (!value.isMissing()) {
      element(value.type(), name);
      raw(value.bytes(), value.offset(), value.length());
    }
    return this;
  }

  /** Writes a field with the name of the field at the cursor and another value. */
  public DocWriter put(FieldCursor name, Value value) {
    reserve(1);
    bytes[size++] = value.type();
    raw(name.bytes(), name.nameStart(), name.nameLength() + 1);
    raw(value.bytes(), value.offset(), value.length());
    return this;
  }

  /** Writes bytes into the array of a writer. */
  public interface Filler<E extends Exception> {
    /** Returns how many it has written, at most {@code length}. */
    int fill(byte[] into, int from, int length) throws E;
  }

  /** Generic binary data of up to that length, which are written in place instead of copied. */
  public <E extends Exception> DocWriter putBinary(String name, int maxBytes, Filler<E> filler)
      throws E {
    element(BsonTypes.BINARY, name);
    reserve(5 + maxBytes);
    int length = filler.fill(bytes, size + 5, maxBytes);
    LittleEndian.putInt(bytes, size, length);
    bytes[size + 4] = 0;
    size += 5 + length;
    return this;
  }

  public DocWriter putNull(String name) {
    element(BsonTypes.NULL, name);
    return this;
  }

  /** A date, in milliseconds since the epoch. */
  public DocWriter putDate(String name, long millis) {
    return eight(name, BsonTypes.DATE, millis);
  }

  /** A timestamp: seconds in the upper 32 bits, increment in the lower. */
  public DocWriter putTimestamp(String name, long timestamp) {
    return eight(name, BsonTypes.TIMESTAMP, timestamp);
  }

  /** Writes an array of strings. */
  public DocWriter putTexts(String name, Iterable<String> texts) {
    openArray(name);
    texts.forEach(this::add);
    return close();
  }

  /** Writes an array of documents. */
  public DocWriter putDocs(String name, Iterable<Doc> documents) {
    openArray(name);
    documents.forEach(this::add);
    return close();
  }

  /** Copies the field at the cursor, name and value, without decoding it. */
  public DocWriter copy(FieldCursor field) {
    raw(field.bytes(), field.elementStart(), field.elementEnd() - field.elementStart());
    return this;
  }

  /** Copies every field of the document. */
  public DocWriter copyAll(Doc document) {
    raw(document.bytes(), document.offset() + 4, document.length() - 5);
    return this;
  }

  /** Copies the fields of the document, except those of these names; null names no field. */
  public DocWriter copyAllBut(Doc document, String... names) {
    List<String> omitted = Arrays.asList(names);
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!omitted.contains(field.name())) {
        copy(field);
      }
    }
    return this;
  }

  public DocWriter open(String name) {
    element(BsonTypes.DOCUMENT, name);
    begin(false);
    return this;
  }

  public DocWriter openArray(String name) {
    element(BsonTypes.ARRAY, name);
    begin(true);
    return this;
  }

  /** Appends to the open array; a missing value becomes null, since arrays have no gaps. */
  public DocWriter add(Value value) {
    Value present = value.isMissing() ? Value.NULL : value;
    arrayElement(present.type());
    raw(present.bytes(), present.offset(), present.length());
    return this;
  }

  public DocWriter add(Doc document) {
    arrayElement(BsonTypes.DOCUMENT);
    raw(document.bytes(), document.offset(), document.length());
    return this;
  }

  public DocWriter add(String text) {
    arrayElement(BsonTypes.STRING);
    string(text);
    return this;
  }

  /** Opens a document as the next element of the open array. */
  public DocWriter addOpen() {
    arrayElement(BsonTypes.DOCUMENT);
    begin(false);
    return this;
  }

  /** Closes the innermost open document or array. */
  public DocWriter close() {
    depth--;
    reserve(1);
    bytes[size++] = 0;
    LittleEndian.putInt(bytes, starts[depth], size - starts[depth]);
    return this;
  }

  /** Bytes written so far, including those in documents that are still open. */
  public int size() {
    return size;
  }

  /** Ends the outermost document. The writer must not be used afterwards. */
  public Doc build() {
    if (depth != 1) {
      throw new IllegalStateException(depth - 1 + " nested documents are still open");
    }
    close();
    return new Doc(
        bytes.length - size > size / 4 ? LargeBuffers.copyOf(bytes, size) : bytes, 0, size);
  }

  /** Ends the outermost document with this field, which is copied once, into an exact array. */
  public byte[] endWith(String name, Doc last) {
    element(BsonTypes.DOCUMENT, name);
    bytes = LargeBuffers.copyOf(bytes, size + last.length() + 1);
    raw(last.bytes(), last.offset(), last.length());
    return build().toByteArray();
  }

  /** Ends the outermost array and returns it as an array value. */
  public Value buildArray() {
    return Value.array(build());
  }

  /** A writer whose outermost level is an array, to be ended with {@link #buildArray}. */
  public static DocWriter array() {
    return array(64, 0);
  }

  /**
   * A writer of an array whose first element gets this index, so that its elements can be appended
   * to another array.
   */
  public static DocWriter array(int expectedBytes, int firstIndex) {
    DocWriter writer = new DocWriter(expectedBytes);
    writer.arrayIndexes[0] = firstIndex;
    return writer;
  }
}
