// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.table;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Hashes of values, which are the same for all that a collation finds equal. */
public final class ValueHash {
  private static final long FACTOR = 0x9E3779B97F4A7C15L;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Differs between processes, so that nobody can prepare colliding values. No result shows it. */
  private static final long SEED = System.identityHashCode(new Object()) * FACTOR;

  private ValueHash() {}

  public static int of(Value value, Collation collation) {
    return (int) add(SEED, collation.comparable(value));
  }

  /** The hash of any 64 bits. */
  public static int ofBits(long bits) {
    return (int) mix(SEED, bits);
  }

  /** The hash of a hash and a number. */
  static int of(int hash, int number) {
    return ofBits((long) hash << Integer.SIZE ^ number);
  }

  private static long add(long hash, Value value) {
    return switch (value.type()) {
      case BsonTypes.INT32, BsonTypes.INT64 -> mix(hash, Numbers.toLong(value));
      case BsonTypes.DOUBLE, BsonTypes.DECIMAL128 -> addFraction(hash, value);
      case BsonTypes.DOCUMENT, BsonTypes.ARRAY -> addFields(hash, value);
      case BsonTypes.CODE_WITH_SCOPE -> addKey(hash, value);
      default ->
          addBytes(
              hash + BsonTypes.rank(value.type()),
              value.bytes(),
              value.offset(),
              value.offset() + value.length());
    };
  }

  /** As the long or the double that it equals, if there is one. */
  private static long addFraction(long hash, Value number) {
    if (Numbers.isIntegral(number)) {
      return mix(hash, Numbers.toLong(number));
    }
    double nearest = Numbers.toDouble(number);
    return number.type() == BsonTypes.DOUBLE || BsonOrder.equal(number, Value.of(nearest))
        ? mix(hash, Double.doubleToLongBits(nearest))
        : addKey(hash, number);
  }

  private static long addKey(long hash, Value value) {
    byte[] key = KeyWriter.keyOf(value);
    return addBytes(hash, key, 0, key.length);
  }

  private static long addFields(long before, Value nested) {
    long hash = mix(before, nested.type());
    for (FieldCursor field = nested.doc().fields(); field.next(); ) {
      int name = field.elementStart() + 1;
      hash =
          add(
              nested.isArray()
                  ? hash
                  : addBytes(hash, nested.bytes(), name, name + field.nameLength()),
              field.value());
    }
    return mix(hash, 0);
  }

  private static long addBytes(long before, byte[] bytes, int from, int to) {
    long hash = before;
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      hash = mix(hash, (long) LONG.get(bytes, at));
    }
    long rest = 1;
    for (; at < to; at++) {
      rest = rest << Byte.SIZE | (bytes[at] & 0xff);
    }
    return mix(hash, rest);
  }

  /** Both halves of a product, as in wyhash. */
  private static long mix(long hash, long word) {
    long sum = hash ^ word;
    return sum * FACTOR ^ Math.unsignedMultiplyHigh(sum, FACTOR);
  }
}
