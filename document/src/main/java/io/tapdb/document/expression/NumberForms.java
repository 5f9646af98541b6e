// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.Set;

/**
 * Numbers as binary data and in other bases: {@code byteOrder} and {@code base} of {@code
 * $convert}.
 */
final class NumberForms {
  /** The base if none is given, with which a string may also have a fraction. */
  static final int NO_BASE = 0;

  private static final int COLUMN_SUBTYPE = 7;
  private static final Set<Long> BASES = Set.of(2L, 8L, 10L, 16L);

  private NumberForms() {}

  /** Reads the argument {@code byteOrder}. */
  static ByteOrder order(Value name) {
    if (name.isNullish()) {
      return ByteOrder.LITTLE_ENDIAN;
    }
    StringOperands.require(name, AnyErrorCode.of(9130001), "'byteOrder' of $convert");
    return switch (name.string()) {
      case "little" -> ByteOrder.LITTLE_ENDIAN;
      case "big" -> ByteOrder.BIG_ENDIAN;
      default ->
          throw new TapdbException(
              AnyErrorCode.of(9130002),
              "'byteOrder' of $convert must be 'little' or 'big', not " + name);
    };
  }

  /** Reads the argument {@code base}. */
  static int base(Value base) {
    if (base.isNullish()) {
      return NO_BASE;
    }
    boolean whole = base.isNumber() && Numbers.isIntegral(base);
    if (!whole || !BASES.contains(Numbers.toLong(base))) {
      throw new TapdbException(
          AnyErrorCode.of(whole ? 3501301 : 3501300),
          "'base' of $convert must be 2, 8, 10 or 16, not " + base);
    }
    return (int) Numbers.toLong(base);
  }

  /** Whether numbers of a type convert to and from binary data. */
  static boolean hasBytes(byte type) {
    return type == BsonTypes.INT32 || type == BsonTypes.INT64 || type == BsonTypes.DOUBLE;
  }

  static Value toBinary(Value number, int subtype, ByteOrder order) {
    if (subtype == BinaryFormat.OLD_SUBTYPE
        || subtype == BinaryFormat.UUID_SUBTYPE
        || subtype == COLUMN_SUBTYPE) {
      // clients could not read it
      throw ValueConversion.failure("a number is no binary data of subtype " + subtype);
    }
    ByteBuffer data = ByteBuffer.allocate(number.length()).order(order);
    if (number.type() == BsonTypes.INT32) {
      data.putInt(number.int32());
    } else {
      data.putLong(number.int64());
    }
    return Value.binary(subtype, data.array());
  }

  static Value fromBinary(Value binary, byte to, ByteOrder order) {
    ByteBuffer data = ByteBuffer.wrap(binary.binaryData()).order(order);
    int length = data.remaining();
    int least = to == BsonTypes.DOUBLE ? Float.BYTES : 1;
    int most = to == BsonTypes.INT32 ? Integer.BYTES : Long.BYTES;
    if (length < least || length > most || Integer.bitCount(length) != 1) {
      throw ValueConversion.failure(
          "binary data of " + length + " bytes cannot be converted to " + BsonTypes.name(to));
    }
    if (to == BsonTypes.DOUBLE) {
      return Value.of(length == Float.BYTES ? (double) data.getFloat() : data.getDouble());
    }
    long number =
        switch (length) {
          case Byte.BYTES -> data.get();
          case Short.BYTES -> data.getShort();
          case Integer.BYTES -> data.getInt();
          default -> data.getLong();
        };
    return to == BsonTypes.INT32 ? Value.of((int) number) : Value.of(number);
  }

  /** A whole number as digits; as in MongoDB, a double or decimal must fit into 32 bits. */
  static Value toDigits(Value number, int base) {
    long whole = Numbers.toLong(number);
    if (number.type() != BsonTypes.INT64 && (!Numbers.isIntegral(number) || whole != (int) whole)) {
      throw ValueConversion.failure("only integers can be converted to a string with a 'base'");
    }
    return Value.of(Long.toString(whole, base).toUpperCase(Locale.ROOT));
  }

  /** The int64 that digits stand for. */
  static Value fromDigits(Value text, int base) {
    try {
      // Java's parser would take the digits of any script
      if (text.string().length() == Utf8.length(text)) {
        return Value.of(Long.parseLong(text.string(), base));
      }
    } catch (NumberFormatException notANumber) {
      // reported below
    }
    throw ValueConversion.failure("Failed to parse " + text + " as an integer in base " + base);
  }
}
