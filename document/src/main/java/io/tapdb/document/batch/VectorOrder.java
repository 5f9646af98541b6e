// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import io.tapdb.document.bson.BsonTypes;

/** Compares numbers and dates in their bits. */
public final class VectorOrder {
  /** The outcomes, as bits of a set. */
  public static final int LESS = 1;

  public static final int EQUAL = 2;
  public static final int GREATER = 4;

  /** The values have other types, or one is NaN, or too large to be compared as a double. */
  public static final int UNDECIDED = 8;

  private static final double EXACT = 0x1p53;

  private VectorOrder() {}

  /** The outcome for each row of two vectors. */
  public static byte[] compare(ValueVector a, ValueVector b) {
    byte[] orders = new byte[a.size()];
    if (orders.length > 0 && a.isUniform() && b.isUniform() && areWhole(a.type(0), b.type(0))) {
      for (int row = 0; row < orders.length; row++) {
        orders[row] = ofWhole(a.bits(row), b.bits(row));
      }
      return orders;
    }
    for (int row = 0; row < orders.length; row++) {
      byte first = a.type(row);
      byte second = b.type(row);
      if (areWhole(first, second)) {
        orders[row] = ofWhole(a.bits(row), b.bits(row));
      } else if (isBinary(first) && isBinary(second)) {
        orders[row] = ofDoubles(a.toDouble(row), b.toDouble(row));
      } else {
        orders[row] = UNDECIDED;
      }
    }
    return orders;
  }

  private static byte ofWhole(long a, long b) {
    return (byte) (1 << ((a >= b ? 1 : 0) + (a > b ? 1 : 0)));
  }

  private static byte ofDoubles(double a, double b) {
    boolean exact = Math.abs(a) < EXACT && Math.abs(b) < EXACT;
    return (byte) (exact ? 1 << ((a >= b ? 1 : 0) + (a > b ? 1 : 0)) : UNDECIDED);
  }

  private static boolean areWhole(byte a, byte b) {
    return (isInteger(a) && isInteger(b)) || (a == BsonTypes.DATE && b == BsonTypes.DATE);
  }

  public static boolean isInteger(byte type) {
    return type == BsonTypes.INT32 || type == BsonTypes.INT64;
  }

  /** Whether it is the type of a number that is no decimal. */
  public static boolean isBinary(byte type) {
    return isInteger(type) || type == BsonTypes.DOUBLE;
  }
}
