// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.util.Arrays;

/**
 * Edits a document: replaces or removes some of its fields and appends others.
 *
 * <p>Untouched fields are copied as ranges of bytes, so an edit costs little more than the copy.
 * Edits refer to fields by a cursor over the old document and must follow their order. Used once,
 * by one thread.
 */
public final class DocEdits {
  private final Doc base;
  private int[] ranges = new int[8];
  private Value[] values = new Value[4];
  private int edits;
  private int end;
  private long size;
  private DocWriter tail;

  public DocEdits(Doc base) {
    this.base = base;
    this.end = base.offset() + base.length() - 1;
    this.size = base.length();
  }

  /** A document with another value in a field, which is added at the end if it is missing. */
  public static Doc with(Doc document, String name, Value value) {
    FieldCursor field = document.fields();
    while (field.next()) {
      if (field.nameIs(name)) {
        DocEdits edits = new DocEdits(document);
        edits.replace(field, value);
        return edits.build();
      }
    }
    return new DocWriter(document.length() + value.length() + 32)
        .copyAll(document)
        .put(name, value)
        .build();
  }

  /** A document of only the field at the cursor, with another value that is not missing. */
  public static Doc only(FieldCursor field, Value value) {
    int valueStart = 4 + 1 + field.nameLength() + 1;
    byte[] bytes = LargeBuffers.allocate(valueStart + value.length() + 1);
    LittleEndian.putInt(bytes, 0, bytes.length);
    bytes[4] = value.type();
    System.arraycopy(field.bytes(), field.nameStart(), bytes, 5, field.nameLength());
    System.arraycopy(value.bytes(), value.offset(), bytes, valueStart, value.length());
    return new Doc(bytes);
  }

  /** Replaces the value of the field at the cursor; a missing value removes the field. */
  public void replace(FieldCursor field, Value value) {
    if (edits == values.length) {
      values = Arrays.copyOf(values, edits * 2);
      ranges = Arrays.copyOf(ranges, edits * 4);
    }
    ranges[2 * edits] = field.elementStart();
    ranges[2 * edits + 1] = field.elementEnd();
    values[edits++] = value;
    size +=
        (value.isMissing() ? 0 : 2 + field.nameLength() + value.length())
            - (field.elementEnd() - field.elementStart());
  }

  /** Removes this field and all fields after it, none of which may be replaced. */
  public void removeFrom(FieldCursor field) {
    size -= end - field.elementStart();
    end = field.elementStart();
  }

  /** Appends a field. */
  public void append(String name, Value value) {
    if (tail == null) {
      tail = new DocWriter(value.length() + name.length() * 3 + 16);
    }
    size -= tail.size();
    tail.put(name, value);
    size += tail.size();
  }

  /** Appends an element to an array; indexes must be consecutive. */
  public void appendElement(int index, Value value) {
    if (tail == null) {
      tail = DocWriter.array(value.length() + 32, index);
    }
    size -= tail.size();
    tail.add(value);
    size += tail.size();
  }

  /** Whether nothing has been changed. */
  public boolean isUnchanged() {
    return edits == 0 && tail == null && end == base.offset() + base.length() - 1;
  }

  /** The size of the new document in bytes. */
  public long size() {
    return size;
  }

  /** The new document. */
  public Doc build() {
    byte[] bytes = LargeBuffers.allocate(Math.toIntExact(size));
    byte[] old = base.bytes();
    LittleEndian.putInt(bytes, 0, bytes.length);
    int at = 4;
    int copied = base.offset() + 4;
    for (int i = 0; i < edits; i++) {
      int start = ranges[2 * i];
      System.arraycopy(old, copied, bytes, at, start - copied);
      at += start - copied;
      copied = ranges[2 * i + 1];
      Value value = values[i];
      if (!value.isMissing()) {
        int nameEnd = Doc.cstringEnd(old, start + 1) + 1;
        bytes[at] = value.type();
        System.arraycopy(old, start + 1, bytes, at + 1, nameEnd - start - 1);
        at += nameEnd - start;
        System.arraycopy(value.bytes(), value.offset(), bytes, at, value.length());
        at += value.length();
      }
    }
    System.arraycopy(old, copied, bytes, at, end - copied);
    at += end - copied;
    if (tail != null) {
      Doc added = tail.build();
      System.arraycopy(added.bytes(), added.offset() + 4, bytes, at, added.length() - 5);
    }
    return new Doc(bytes);
  }
}
