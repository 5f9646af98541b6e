// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A BSON document (or array) in place: an immutable slice of a byte array.
 *
 * <p>Reading a field scans the bytes before it; only the requested field is decoded. Bytes from
 * outside must have passed {@link BsonCheck}. Equality is identity; compare with {@link BsonOrder}
 * or {@link #sameBytes}.
 */
public sealed class Doc permits AnnotatedDoc, OptionsDoc, PatchedDoc {
  /** The empty document. */
  public static final Doc EMPTY = new Doc(new byte[] {5, 0, 0, 0, 0});

  private final byte[] bytes;
  private final int offset;
  private final int length;

  public Doc(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  public Doc(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
  }

  /** The document that starts at this offset; its first four bytes are its length. */
  public static Doc at(byte[] bytes, int offset) {
    return new Doc(bytes, offset, LittleEndian.getInt(bytes, offset));
  }

  public byte[] bytes() {
    return bytes;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }

  public boolean isEmpty() {
    return length == 5;
  }

  /** A cursor positioned before the first field. */
  public FieldCursor fields() {
    return new FieldCursor(this);
  }

  /** The value of the first field with this name, or {@link Value#MISSING}. */
  public Value get(String name) {
    FieldCursor field = fields();
    while (field.next()) {
      if (field.nameIs(name)) {
        return field.value();
      }
    }
    return Value.MISSING;
  }

  /** The same, but faster for a name that is used often. */
  public Value get(FieldName name) {
    return name.valueIn(this, Integer.BYTES);
  }

  public boolean has(String name) {
    FieldCursor field = fields();
    while (field.next()) {
      if (field.nameIs(name)) {
        return true;
      }
    }
    return false;
  }

  /** The number of fields; scans all of them. */
  public int size() {
    FieldCursor field = fields();
    int count = 0;
    while (field.next()) {
      count++;
    }
    return count;
  }

  /** The values of the fields, or the elements of an array, in a new list. */
  public List<Value> values() {
    return values(Function.identity());
  }

  /** What the function makes of each value, in a new list. */
  public <T> List<T> values(Function<Value, T> reader) {
    List<T> values = new ArrayList<>();
    FieldCursor field = fields();
    while (field.next()) {
      values.add(reader.apply(field.value()));
    }
    return values;
  }

  /** The elements of an array of documents, in a new list. */
  public List<Doc> documents() {
    return values(Value::doc);
  }

  /** A copy without the fields of these names. */
  public Doc without(String... names) {
    return new DocWriter().copyAllBut(this, names).build();
  }

  /**
   * This document with other values for some fields, made in time that does not grow with the size
   * of the rest.
   *
   * @param patch has only fields that this document has exactly once
   */
  public Doc patched(Doc patch) {
    return new PatchedDoc(this, patch);
  }

  /** This document, prepared for many questions about fields that it does not have. */
  public Doc asOptions() {
    return new OptionsDoc(this);
  }

  /** A document with the wanted fields, for a reader that ignores all others; usually this one. */
  public Doc withAtLeast(Predicate<String> wanted) {
    return this;
  }

  /** A document that has this field as this one does, and whose bytes are at hand. */
  public Doc holderOf(String name) {
    return this;
  }

  /** The name of the first field, or null in an empty document. */
  public String firstName() {
    FieldCursor field = fields();
    return field.next() ? field.name() : null;
  }

  public boolean sameBytes(Doc other) {
    return Arrays.equals(
        bytes(), offset, offset + length, other.bytes(), other.offset, other.offset + other.length);
  }

  /**
   * An array with exactly the bytes of this document; a copy unless the underlying array is one.
   */
  public byte[] toByteArray() {
    byte[] all = bytes();
    return all.length == length ? all : LargeBuffers.copyOfRange(all, offset, offset + length);
  }

  /** This document in an array of its own size, so that it does not keep a larger array alive. */
  public Doc detached() {
    return bytes.length == length ? this : new Doc(toByteArray());
  }

  /** This document, detached if most of the array that it keeps alive is something else. */
  public Doc compact() {
    return bytes.length / 2 > length ? detached() : this;
  }

  /** The document as relaxed Extended JSON, for messages; only the beginning of a very long one. */
  @Override
  public String toString() {
    return Value.of(this).toString();
  }

  /** The offset of the next zero byte, searched eight bytes at a time. */
  static int cstringEnd(byte[] bytes, int from) {
    int at = from;
    while (at <= bytes.length - Long.BYTES) {
      long word = LittleEndian.getLong(bytes, at);
      // the lowest bit that is set belongs to the first zero byte
      long zeros = (word - 0x0101010101010101L) & ~word & 0x8080808080808080L;
      if (zeros != 0) {
        return at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE;
      }
      at += Long.BYTES;
    }
    while (bytes[at] != 0) {
      at++;
    }
    return at;
  }
}
