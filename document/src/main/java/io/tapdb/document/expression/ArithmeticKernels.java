// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.BsonTypes;

/**
 * The {@link Kernel}s of {@link ArithmeticOperators}. They leave out integers that overflow, and
 * results that are NaN, whose bits depend on the order of the operands.
 */
final class ArithmeticKernels {
  private ArithmeticKernels() {}

  static void add(ValueVector[] operands, VectorBuilder results, boolean[] left) {
    for (int row = 0; row < left.length; row++) {
      long whole = 0;
      double binary = 0;
      byte widest = BsonTypes.INT32;
      boolean fails = false;
      for (ValueVector operand : operands) {
        byte type = operand.type(row);
        fails |= !VectorOrder.isBinary(type);
        if (widest == BsonTypes.DOUBLE || type == BsonTypes.DOUBLE) {
          binary = (widest == BsonTypes.DOUBLE ? binary : (double) whole) + operand.toDouble(row);
        } else {
          long sum = whole + operand.bits(row);
          fails |= ((whole ^ sum) & (operand.bits(row) ^ sum)) < 0;
          whole = sum;
        }
        widest = wider(widest, type);
      }
      left[row] = fails || !set(results, row, widest, whole, binary);
    }
  }

  static void multiply(ValueVector[] operands, VectorBuilder results, boolean[] left) {
    for (int row = 0; row < left.length; row++) {
      long whole = 1;
      double binary = 1;
      byte widest = BsonTypes.INT32;
      boolean fails = false;
      for (ValueVector operand : operands) {
        byte type = operand.type(row);
        fails |= !VectorOrder.isBinary(type);
        widest = wider(widest, type);
        binary *= operand.toDouble(row);
        if (widest != BsonTypes.DOUBLE) {
          long product = whole * operand.bits(row);
          fails |= Math.multiplyHigh(whole, operand.bits(row)) != product >> 63;
          whole = product;
        }
      }
      left[row] = fails || !set(results, row, widest, whole, binary);
    }
  }

  static void subtract(ValueVector[] operands, VectorBuilder results, boolean[] left) {
    ValueVector from = operands[0];
    ValueVector by = operands[1];
    for (int row = 0; row < left.length; row++) {
      boolean dates = from.type(row) == BsonTypes.DATE && by.type(row) == BsonTypes.DATE;
      byte widest = dates ? BsonTypes.INT64 : wider(from.type(row), by.type(row));
      long whole = from.bits(row) - by.bits(row);
      boolean overflows = ((from.bits(row) ^ by.bits(row)) & (from.bits(row) ^ whole)) < 0;
      left[row] =
          !(dates || areBinary(from, by, row))
              || (overflows && widest != BsonTypes.DOUBLE)
              || !set(results, row, widest, whole, from.toDouble(row) - by.toDouble(row));
    }
  }

  static void divide(ValueVector[] operands, VectorBuilder results, boolean[] left) {
    for (int row = 0; row < left.length; row++) {
      double divisor = operands[1].toDouble(row);
      left[row] =
          !areBinary(operands[0], operands[1], row)
              || divisor == 0
              || !set(results, row, BsonTypes.DOUBLE, 0, operands[0].toDouble(row) / divisor);
    }
  }

  private static boolean areBinary(ValueVector a, ValueVector b, int row) {
    return VectorOrder.isBinary(a.type(row)) && VectorOrder.isBinary(b.type(row));
  }

  private static byte wider(byte a, byte b) {
    return a == BsonTypes.DOUBLE || b == BsonTypes.INT32 ? a : b;
  }

  /** Sets a result in the widest type of its operands; false if it is NaN. */
  private static boolean set(
      VectorBuilder results, int row, byte widest, long whole, double binary) {
    if (widest == BsonTypes.DOUBLE) {
      results.set(row, BsonTypes.DOUBLE, Double.doubleToRawLongBits(binary));
      return !Double.isNaN(binary);
    }
    boolean narrow = widest == BsonTypes.INT32 && whole == (int) whole;
    results.set(row, narrow ? BsonTypes.INT32 : BsonTypes.INT64, whole);
    return true;
  }
}
