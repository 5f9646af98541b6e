// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.nio.charset.StandardCharsets;

/** A name that is looked up in many documents. Its first eight bytes are compared at once. */
public final class FieldName {
  private final String text;

  /** The first bytes, in little-endian order. */
  private final long head;

  /** The bits of the head that are compared; none unless the name is in ASCII. */
  private final long mask;

  private final int hash;

  public FieldName(String text) {
    this.text = text;
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    this.hash = hash(encoded, 0, encoded.length);
    int length = isAscii(text) ? Math.min(text.length(), Long.BYTES) : 0;
    long word = 0;
    for (int i = 0; i < length; i++) {
      word |= (long) text.charAt(i) << (i * Byte.SIZE);
    }
    this.head = word;
    this.mask = length == 0 ? 0 : -1L >>> (Long.SIZE - length * Byte.SIZE);
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 128) {
        return false;
      }
    }
    return true;
  }

  public String text() {
    return text;
  }

  int hash() {
    return hash;
  }

  /** The length and the last bytes of a name, which tell numbered fields apart. */
  static int hash(byte[] bytes, int from, int length) {
    if (length >= Integer.BYTES) {
      return LittleEndian.getInt(bytes, from + length - Integer.BYTES) + length;
    }
    return length == 0 ? 0 : (bytes[from] << 16) + (bytes[from + length - 1] << 8) + length;
  }

  /** Its value among the fields that follow so many bytes of a document. */
  Value valueIn(Doc document, int skipped) {
    byte[] bytes = document.bytes();
    int end = document.offset() + document.length() - 1;
    for (int at = document.offset() + skipped; at < end; ) {
      int value = Doc.cstringEnd(bytes, at + 1) + 1;
      int size = FieldCursor.sizeOf(bytes[at], bytes, value);
      if (isAt(bytes, at + 1, value - at - 2)) {
        return new Value(bytes[at], bytes, value, size);
      }
      at = value + size;
    }
    return Value.MISSING;
  }

  /** Whether the field has this name. */
  public boolean isOf(FieldCursor field) {
    return isAt(field.bytes(), field.nameStart(), field.nameLength());
  }

  private boolean isAt(byte[] bytes, int at, int length) {
    if (mask == 0 || at > bytes.length - Long.BYTES) {
      return spells(bytes, at, length);
    }
    return (LittleEndian.getLong(bytes, at) & mask) == head
        && length == text.length()
        && (length <= Long.BYTES || spells(bytes, at, length));
  }

  private boolean spells(byte[] bytes, int at, int length) {
    return FieldCursor.nameIs(bytes, at, length, text);
  }
}
