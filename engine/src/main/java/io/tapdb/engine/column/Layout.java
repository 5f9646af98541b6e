// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/**
 * How the values of a column become integers: each is cut into parts, and each part is compressed
 * with those of the others.
 */
enum Layout {
  /** A document or an array whose fields have columns of their own. */
  NESTED(0),
  /** A value of any length, as its number in a dictionary. */
  BYTES(1),
  BOOLEAN(1),
  INT32(1),
  INT64(1),
  DOUBLE(1),
  DECIMAL(2),
  /** The second, the random bytes of the client, and its counter. */
  OBJECT_ID(3);

  final int parts;

  Layout(int parts) {
    this.parts = parts;
  }

  static Layout of(byte type, boolean nested) {
    return switch (type) {
      case BsonTypes.BOOLEAN -> BOOLEAN;
      case BsonTypes.INT32 -> INT32;
      case BsonTypes.INT64, BsonTypes.DATE, BsonTypes.TIMESTAMP -> INT64;
      case BsonTypes.DOUBLE -> DOUBLE;
      case BsonTypes.DECIMAL128 -> DECIMAL;
      case BsonTypes.OBJECT_ID -> OBJECT_ID;
      default -> nested ? NESTED : BYTES;
    };
  }

  /** The length of a value in BSON, without what a dictionary or other columns hold of it. */
  int length() {
    return switch (this) {
      case NESTED -> Doc.EMPTY.length();
      case BYTES -> 0;
      case BOOLEAN -> 1;
      case INT32 -> Integer.BYTES;
      case INT64, DOUBLE, DECIMAL -> parts * Long.BYTES;
      case OBJECT_ID -> 12;
    };
  }

  /** Cuts a value of fixed length into its parts. */
  void split(byte[] bytes, int at, long[][] into, int index) {
    if (this == OBJECT_ID) {
      into[0][index] = reversed(ByteSource.fixed(bytes, at, 4), 4);
      into[1][index] = ByteSource.fixed(bytes, at + 4, 5);
      into[2][index] = reversed(ByteSource.fixed(bytes, at + 9, 3), 3);
    } else if (this == DECIMAL) {
      into[0][index] = ByteSource.fixed(bytes, at, Long.BYTES);
      into[1][index] = ByteSource.fixed(bytes, at + Long.BYTES, Long.BYTES);
    } else {
      long number = ByteSource.fixed(bytes, at, length());
      into[0][index] = this == INT32 ? (int) number : number;
    }
  }

  /** Writes exactly the bytes of a value of fixed length. */
  void join(long[][] from, int index, byte[] bytes, int at) {
    long first = from[0][index];
    switch (this) {
      case BOOLEAN -> bytes[at] = (byte) first;
      case INT32 -> ByteSink.setInt(bytes, at, (int) first);
      case OBJECT_ID -> {
        ByteSink.setInt(bytes, at, Integer.reverseBytes((int) first));
        ByteSink.setLong(bytes, at + 4, from[1][index] | Long.reverseBytes(from[2][index]));
      }
      case DECIMAL -> {
        ByteSink.setLong(bytes, at, first);
        ByteSink.setLong(bytes, at + Long.BYTES, from[1][index]);
      }
      default -> ByteSink.setLong(bytes, at, first);
    }
  }

  private static long reversed(long number, int length) {
    return Long.reverseBytes(number) >>> (Long.SIZE - Byte.SIZE * length);
  }

  /** Whether a block records the minimum and the maximum of such a column. */
  boolean hasBounds() {
    return this == INT32 || this == INT64 || this == DOUBLE || this == OBJECT_ID;
  }

  /**
   * What the bounds of a column compare of a value, given its first part. No larger value has a
   * smaller one.
   */
  float magnitude(long first) {
    return magnitudeOf(this == DOUBLE ? Double.longBitsToDouble(first) : (double) first);
  }

  /** The same for a number, a date or an ObjectId. */
  static float magnitude(Value value) {
    if (value.type() == BsonTypes.OBJECT_ID) {
      return OBJECT_ID.magnitude(reversed(ByteSource.fixed(value.bytes(), value.offset(), 4), 4));
    }
    return value.isNumber() ? magnitudeOf(Numbers.toDouble(value)) : INT64.magnitude(value.int64());
  }

  private static float magnitudeOf(double number) {
    return Double.isNaN(number) ? Float.NEGATIVE_INFINITY : (float) number;
  }
}
