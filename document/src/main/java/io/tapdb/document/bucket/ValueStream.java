// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;

/**
 * Values as a sequence of items, each a BSON element without a name, or a control byte and up to 16
 * words of differences to the value before.
 *
 * <p>For that, a value is seen as a number of 128 bits. Dates, timestamps and ObjectIds store the
 * change of their difference. Doubles are multiplied by the power of ten that the control byte
 * names, or taken as their bits. Types that have no number can only repeat.
 */
final class ValueStream implements Column {
  private static final int FIRST_OF_WORDS = 0x80;
  private static final double AS_BITS = 0;
  private static final double[] SCALES = {AS_BITS, 1, 10, 100, 1e4, 1e8};

  /** The bytes of an ObjectId that make its number, lowest first: counter and seconds in turns. */
  private static final int[] ID_BYTES = {11, 3, 10, 2, 9, 1, 0};

  private static final int NUMBER_BYTES = 16;

  /** The length and a string's terminator, or the length and a subtype. */
  private static final int FRAME = 5;

  private final ColumnInput input;
  private final Unpacking unpacking;
  private Simple8b differences;
  private Value last;
  private long low;
  private long high;
  private long step;
  private double scale;

  ValueStream(Value reference, ColumnInput input, Unpacking unpacking) {
    this.input = input;
    this.unpacking = unpacking;
    restartAt(reference);
  }

  /** Whether the next value takes an item from the input. */
  boolean needsItem() {
    return differences.isExhausted();
  }

  @Override
  public Value next() {
    if (needsItem()) {
      int control = input.nextByte();
      if (BsonTypes.isKnown((byte) control)) {
        unpacking.require(input.nextByte() == 0, "a value in a column has a name");
        restartAt(input.value((byte) control));
        return last;
      }
      readWords(control);
    }
    if (!differences.advance()) {
      return Value.MISSING;
    }
    if (step != 0 || !differences.isZero()) {
      addDifference();
      last = valueOfNumber();
    }
    return last;
  }

  private void readWords(int control) {
    int kind = (control - FIRST_OF_WORDS) >> 4;
    unpacking.require(kind >= 0 && kind < SCALES.length, "a column has an unknown control byte");
    scale = SCALES[kind];
    if (last.type() == BsonTypes.DOUBLE) {
      double number = last.float64();
      low = scale == AS_BITS ? Double.doubleToRawLongBits(number) : rounded(number * scale);
    }
    differences.continueWith(input.words((control & 15) + 1));
  }

  /** Halves go away from zero. */
  private static long rounded(double number) {
    return number < 0 ? -Math.round(-number) : Math.round(number);
  }

  private void addDifference() {
    byte type = last.type();
    if (type == BsonTypes.DATE || type == BsonTypes.TIMESTAMP || type == BsonTypes.OBJECT_ID) {
      step += differences.low();
      low += step;
    } else {
      long sum = low + differences.low();
      high += differences.high() + (Long.compareUnsigned(sum, low) < 0 ? 1 : 0);
      low = sum;
    }
  }

  private void restartAt(Value value) {
    differences = new Simple8b(unpacking);
    last = value;
    low = 0;
    high = 0;
    step = 0;
    int size = numberBytes(value);
    for (int i = size - 1; i >= 0; i--) {
      high = (high << 8) | (low >>> 56);
      low = (low << 8) | (value.bytes()[value.offset() + place(i, size)] & 0xFF);
    }
  }

  private Value valueOfNumber() {
    return switch (last.type()) {
      case BsonTypes.DOUBLE ->
          scale == AS_BITS
              ? Value.of(low).withType(BsonTypes.DOUBLE)
              : Value.of((double) low / scale);
      case BsonTypes.BOOLEAN -> Value.of(low != 0);
      case BsonTypes.STRING, BsonTypes.CODE -> {
        int unused =
            high == 0
                ? Long.SIZE + Long.numberOfLeadingZeros(low)
                : Long.numberOfLeadingZeros(high);
        int size = NUMBER_BYTES - unused / 8;
        byte[] bytes = LargeBuffers.allocate(FRAME + size);
        bytes[0] = (byte) (size + 1);
        yield withNumber(bytes, size);
      }
      default -> {
        int size = numberBytes(last);
        unpacking.require(size > 0, "a column has a difference to a value that can only repeat");
        yield withNumber(
            LargeBuffers.copyOfRange(last.bytes(), last.offset(), last.offset() + last.length()),
            size);
      }
    };
  }

  private Value withNumber(byte[] bytes, int size) {
    for (int i = 0; i < size; i++) {
      bytes[place(i, size)] = (byte) ((i < Long.BYTES ? low : high) >>> (i % Long.BYTES * 8));
    }
    return Value.of(last.type(), bytes, 0, bytes.length);
  }

  /** How many of the value's bytes make its number. */
  private static int numberBytes(Value value) {
    int size =
        switch (value.type()) {
          case BsonTypes.BOOLEAN,
              BsonTypes.INT32,
              BsonTypes.INT64,
              BsonTypes.DATE,
              BsonTypes.TIMESTAMP,
              BsonTypes.DECIMAL128 ->
              value.length();
          case BsonTypes.OBJECT_ID -> ID_BYTES.length;
          case BsonTypes.BINARY -> value.length() - FRAME;
          case BsonTypes.STRING, BsonTypes.CODE ->
              value.bytes()[value.offset() + Integer.BYTES] == 0 ? 0 : value.length() - FRAME;
          default -> 0;
        };
    return size <= NUMBER_BYTES ? size : 0;
  }

  /** Where in a value the number's byte of that significance is. */
  private int place(int significance, int size) {
    return switch (last.type()) {
      case BsonTypes.OBJECT_ID -> ID_BYTES[significance];
      case BsonTypes.BINARY -> FRAME + significance;
      case BsonTypes.STRING, BsonTypes.CODE -> Integer.BYTES + size - 1 - significance;
      default -> significance;
    };
  }
}
