// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A forward-only cursor over the fields of one document; allocates nothing unless a name or value
 * is requested.
 */
public final class FieldCursor {
  /** The size of a value by its type; negative if it varies. */
  private static final byte[] FIXED_SIZES = new byte[256];

  static {
    for (int type = 0; type < FIXED_SIZES.length; type++) {
      FIXED_SIZES[type] = fixedSize((byte) type);
    }
  }

  private final byte[] bytes;
  private final int end;
  private int nameStart;
  private int nameEnd;
  private int valueStart;
  private int valueEnd;
  private byte type;

  FieldCursor(Doc doc) {
    this(doc, 4);
  }

  /** A cursor before the field that begins so many bytes into the document. */
  FieldCursor(Doc doc, int skipped) {
    this(doc.bytes(), doc.offset() + doc.length() - 1, doc.offset() + skipped);
  }

  private FieldCursor(byte[] bytes, int end, int elementStart) {
    this.bytes = bytes;
    this.end = end;
    this.valueEnd = elementStart;
  }

  /** Another cursor, at the field of the same document whose name starts there. */
  FieldCursor at(int startOfName) {
    FieldCursor other = new FieldCursor(bytes, end, startOfName - 1);
    other.next();
    return other;
  }

  /** Moves to the next field; false after the last one. */
  public boolean next() {
    if (valueEnd >= end) {
      return false;
    }
    type = bytes[valueEnd];
    nameStart = valueEnd + 1;
    nameEnd = Doc.cstringEnd(bytes, nameStart);
    valueStart = nameEnd + 1;
    valueEnd = valueStart + sizeOf(type, bytes, valueStart);
    return true;
  }

  public byte type() {
    return type;
  }

  public String name() {
    return LargeBuffers.string(bytes, nameStart, nameEnd - nameStart);
  }

  public int nameLength() {
    return nameEnd - nameStart;
  }

  /** Whether the name starts with this ASCII character. */
  public boolean nameStartsWith(char first) {
    return bytes[nameStart] == first;
  }

  /** Whether the field has this name; cheap when both are ASCII. */
  public boolean nameIs(String name) {
    return nameIs(bytes, nameStart, nameEnd - nameStart, name);
  }

  static boolean nameIs(byte[] bytes, int nameStart, int length, String name) {
    if (length < name.length()) {
      return false;
    }
    for (int i = 0; i < name.length(); i++) {
      char wanted = name.charAt(i);
      if (wanted > 127) {
        // such a character has several bytes in UTF-8
        return length > name.length()
            && name.equals(new String(bytes, nameStart, length, StandardCharsets.UTF_8));
      }
      if (bytes[nameStart + i] != wanted) {
        return false;
      }
    }
    return length == name.length();
  }

  /** Whether both fields have the same name. */
  public boolean nameIsSame(FieldCursor other) {
    return Arrays.equals(bytes, nameStart, nameEnd, other.bytes, other.nameStart, other.nameEnd);
  }

  /** Whether both values have the same type and the same bytes. */
  public boolean valueIsSame(FieldCursor other) {
    return type == other.type
        && Arrays.equals(
            bytes, valueStart, valueEnd, other.bytes, other.valueStart, other.valueEnd);
  }

  /** Whether the name is that of the array element at this index. */
  public boolean nameIsIndex(int index) {
    int rest = index;
    for (int i = nameEnd - 1; i >= nameStart; i--) {
      if (bytes[i] != '0' + rest % 10) {
        return false;
      }
      rest /= 10;
      if (rest == 0) {
        return i == nameStart;
      }
    }
    return false;
  }

  public Value value() {
    return new Value(type, bytes, valueStart, valueEnd - valueStart);
  }

  /** Offset of the type byte, where the element starts. */
  public int elementStart() {
    return nameStart - 1;
  }

  /** Offset after the last byte of the element. */
  public int elementEnd() {
    return valueEnd;
  }

  byte[] bytes() {
    return bytes;
  }

  int nameStart() {
    return nameStart;
  }

  /** The payload size of a value of this type that starts at the offset. */
  public static int sizeOf(byte type, byte[] bytes, int offset) {
    // short enough to be inlined into every walk, and without a jump that depends on the type
    int fixed = FIXED_SIZES[type & 0xff];
    return fixed >= 0 ? fixed : varyingSize(type, bytes, offset);
  }

  static int varyingSize(byte type, byte[] bytes, int offset) {
    return type == BsonTypes.STRING
        ? 4 + LittleEndian.getInt(bytes, offset)
        : otherSize(type, bytes, offset);
  }

  static byte fixedSize(byte type) {
    return switch (type) {
      case BsonTypes.DOUBLE, BsonTypes.DATE, BsonTypes.INT64, BsonTypes.TIMESTAMP -> 8;
      case BsonTypes.INT32 -> 4;
      case BsonTypes.BOOLEAN -> 1;
      case BsonTypes.OBJECT_ID -> 12;
      case BsonTypes.DECIMAL128 -> 16;
      case BsonTypes.NULL, BsonTypes.UNDEFINED, BsonTypes.MIN_KEY, BsonTypes.MAX_KEY -> 0;
      default -> -1;
    };
  }

  private static int otherSize(byte type, byte[] bytes, int offset) {
    return switch (type) {
      case BsonTypes.SYMBOL, BsonTypes.CODE -> 4 + LittleEndian.getInt(bytes, offset);
      case BsonTypes.DOCUMENT, BsonTypes.ARRAY, BsonTypes.CODE_WITH_SCOPE ->
          LittleEndian.getInt(bytes, offset);
      case BsonTypes.BINARY -> 5 + LittleEndian.getInt(bytes, offset);
      case BsonTypes.REGEX -> {
        int options = Doc.cstringEnd(bytes, offset) + 1;
        yield Doc.cstringEnd(bytes, options) + 1 - offset;
      }
      case BsonTypes.DB_POINTER -> 4 + LittleEndian.getInt(bytes, offset) + 12;
      default -> throw new IllegalStateException("not a BSON type: " + type);
    };
  }
}
