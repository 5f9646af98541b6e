// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A value for each row of a batch, as a type and 64 bits. Those are the value itself if its type is
 * {@linkplain #isInline inline}, and otherwise its code in a dictionary. Equal values may have
 * different codes. Immutable.
 */
public final class ValueVector {
  static final Value[] NO_VALUES = {};
  static final int ROW_BYTES = 1 + Long.BYTES;

  /** The objects of an entry of the dictionary. */
  static final int ENTRY_BYTES = 48;

  private final int size;

  /** The type of all rows, if {@link #types} is null. */
  private final byte type;

  private final byte @Nullable [] types;
  private final long[] bits;

  /** 0 if all rows share the first place of the bits, otherwise all ones. */
  private final int mask;

  private final Value[] dictionary;

  ValueVector(int size, byte type, byte @Nullable [] types, long[] bits, Value[] dictionary) {
    this.size = size;
    this.type = type;
    this.types = types;
    this.bits = bits;
    this.mask = bits.length == 1 ? 0 : -1;
    this.dictionary = dictionary;
  }

  /** Values of one inline type; it keeps the array. */
  public static ValueVector of(byte type, long[] bits) {
    return of(type, bits, NO_VALUES);
  }

  /** Values of one type by their codes; it keeps the arrays. */
  public static ValueVector of(byte type, long[] codes, Value[] dictionary) {
    return new ValueVector(codes.length, type, null, codes, dictionary);
  }

  /** The same value in all rows. */
  public static ValueVector constant(Value value, int size) {
    return isInline(value.type())
        ? new ValueVector(size, value.type(), null, new long[] {bitsOf(value)}, NO_VALUES)
        : new ValueVector(size, value.type(), null, new long[1], new Value[] {value});
  }

  /**
   * The values at a path.
   *
   * @param field gives for each row the value at the first part of the path
   * @return null if the path leads through an array in any row
   */
  public static @Nullable ValueVector at(FieldPath path, int size, IntFunction<Value> field) {
    return at(path, size, field, UnaryOperator.identity());
  }

  /** The same for fields that are made for this call, and that the vector must not keep alive. */
  public static @Nullable ValueVector copiedAt(FieldPath path, int size, IntFunction<Value> field) {
    return at(path, size, field, Value::detached);
  }

  private static @Nullable ValueVector at(
      FieldPath path, int size, IntFunction<Value> field, UnaryOperator<Value> kept) {
    VectorBuilder found = new VectorBuilder(size);
    for (int row = 0; row < size; row++) {
      Value value = field.apply(row);
      for (int part = 1; part < path.size() && !value.isMissing(); part++) {
        if (value.isArray()) {
          return null;
        }
        value = value.isDocument() ? value.doc().get(path.name(part)) : Value.MISSING;
      }
      found.set(row, isInline(value.type()) ? value : kept.apply(value));
    }
    return found.build();
  }

  /** Whether a value of that type is in its bits. */
  public static boolean isInline(byte type) {
    return switch (type) {
      case BsonTypes.INT32,
          BsonTypes.INT64,
          BsonTypes.DOUBLE,
          BsonTypes.DATE,
          BsonTypes.TIMESTAMP,
          BsonTypes.BOOLEAN,
          BsonTypes.NULL,
          BsonTypes.MISSING ->
          true;
      default -> false;
    };
  }

  /** The bits of an inline value. */
  public static long bitsOf(Value value) {
    return switch (value.type()) {
      case BsonTypes.INT32 -> value.int32();
      case BsonTypes.BOOLEAN -> value.bool() ? 1 : 0;
      case BsonTypes.NULL, BsonTypes.MISSING -> 0;
      default -> value.int64();
    };
  }

  /** The inline value with those bits. */
  public static Value valueOf(byte type, long bits) {
    return switch (type) {
      case BsonTypes.INT32 -> Value.of((int) bits);
      case BsonTypes.BOOLEAN -> Value.of(bits != 0);
      case BsonTypes.NULL -> Value.NULL;
      case BsonTypes.MISSING -> Value.MISSING;
      default -> Value.of(bits).withType(type);
    };
  }

  public int size() {
    return size;
  }

  public byte type(int row) {
    return types == null ? type : types[row];
  }

  public long bits(int row) {
    return bits[row & mask];
  }

  /** The value of a row that has an int32, an int64, a date or a double, rounded to a double. */
  public double toDouble(int row) {
    return type(row) == BsonTypes.DOUBLE ? Double.longBitsToDouble(bits(row)) : (double) bits(row);
  }

  public Value value(int row) {
    byte own = type(row);
    return isInline(own) ? valueOf(own, bits(row)) : dictionary[(int) bits(row)];
  }

  /** Whether all rows have one type. */
  public boolean isUniform() {
    return types == null;
  }

  /** Whether it was made of one value. */
  public boolean isConstant() {
    return mask == 0 && types == null;
  }

  /** Some of its rows, in any order, and each any number of times. */
  public ValueVector select(int[] rows) {
    if (isConstant()) {
      return new ValueVector(rows.length, type, null, bits, dictionary);
    }
    long[] chosen = new long[rows.length];
    for (int i = 0; i < rows.length; i++) {
      chosen[i] = bits[rows[i]];
    }
    if (types == null) {
      return of(type, chosen, dictionary);
    }
    byte[] chosenTypes = new byte[rows.length];
    for (int i = 0; i < rows.length; i++) {
      chosenTypes[i] = types[rows[i]];
    }
    return ofAnyTypes(chosenTypes, chosen, dictionary);
  }

  static ValueVector ofAnyTypes(byte[] types, long[] bits, Value[] dictionary) {
    int size = types.length;
    return size == 0 || Arrays.equals(types, 0, size - 1, types, 1, size)
        ? of(size == 0 ? BsonTypes.MISSING : types[0], bits, dictionary)
        : new ValueVector(size, BsonTypes.MISSING, types, bits, dictionary);
  }

  /** All its values that are not inline, and perhaps those of rows that were not selected. */
  public List<Value> dictionary() {
    return Arrays.asList(dictionary);
  }

  /** About what it takes of the heap. */
  public long heapBytes() {
    long bytes = (long) ROW_BYTES * bits.length;
    for (Value value : dictionary) {
      bytes += ENTRY_BYTES + value.length();
    }
    return bytes;
  }

  /** The sum of the lengths of its rows' values, or a little more. */
  public long valueBytes() {
    long bytes = (long) Long.BYTES * size;
    for (int row = 0; dictionary.length > 0 && row < size; row++) {
      bytes += isInline(type(row)) ? 0 : dictionary[(int) bits(row)].length();
    }
    return bytes;
  }
}
