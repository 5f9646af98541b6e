// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Converts between arrays and binary vectors, for {@code $convert}. */
final class VectorConversion {
  private VectorConversion() {}

  /** The vector in binary data of subtype 9; no data at all count as an empty one. */
  static BinaryVector read(Value binary) {
    if (binary.length() == Integer.BYTES + 1) {
      return BinaryVector.ofInt8();
    }
    BinaryVector vector = BinaryVector.ignoringPadding(binary);
    if (vector != null) {
      return vector;
    }
    BinaryVector.Flaw flaw = BinaryVector.flaw(binary);
    int code =
        switch (flaw) {
          case UNKNOWN_TYPE -> 10506600;
          case NO_HEADER -> 10506601;
          case PARTIAL_FLOAT -> 10506602;
          case PADDING_WITHOUT_BITS, PADDING_TOO_LONG, PADDING_NOT_ZERO -> 10506606;
        };
    throw new TapdbException(
        AnyErrorCode.of(code), "the binary vector is malformed: " + flaw.reason());
  }

  /** The elements of a binary vector: booleans, integers or doubles. */
  static Value toArray(Value binary, ByteOrder order, Variables variables) {
    if (!BinaryVector.isOne(binary)) {
      throw ValueConversion.failure("only binary data of subtype 9 can be converted to an array");
    }
    BinaryVector vector = inOrder(read(binary), order);
    ArrayWriter array = new ArrayWriter(variables);
    for (int i = 0; i < vector.dimensions(); i++) {
      variables.countStep();
      float element = vector.get(i);
      array.add(
          switch (vector.type()) {
            case FLOAT32 -> Value.of((double) element);
            case INT8 -> Value.of((int) element);
            case BITS -> Value.of(element != 0);
          });
    }
    return array.build();
  }

  /** An array as a vector of the narrowest type that has all its elements. */
  static Value toBinary(Value array, ByteOrder order, Variables variables) {
    float[] numbers = new float[array.doc().size()];
    variables.holdInBuffer((long) Float.BYTES * numbers.length);
    boolean bits = true;
    boolean floats = false;
    boolean anyBoolean = false;
    boolean anyWideInt = false;
    FieldCursor element = array.doc().fields();
    for (int i = 0; element.next(); i++) {
      double number = number(element.value());
      boolean isDouble = element.type() == BsonTypes.DOUBLE;
      boolean wide = number != (byte) number;
      numbers[i] = (float) number;
      bits &= !isDouble && (number == 0 || number == 1);
      floats |= isDouble && wide;
      anyWideInt |= !isDouble && wide;
      anyBoolean |= element.type() == BsonTypes.BOOLEAN;
    }
    if (anyBoolean && !bits) {
      throw ValueConversion.failure(
          "a vector cannot have both booleans and other numbers than 0 and 1");
    }
    if (anyWideInt && !floats) {
      throw ValueConversion.failure("the integers of a vector must be between -128 and 127");
    }
    return (floats ? inOrder(BinaryVector.ofFloats(numbers), order) : narrow(numbers, bits))
        .value();
  }

  private static double number(Value element) {
    return switch (element.type()) {
      case BsonTypes.BOOLEAN -> element.bool() ? 1 : 0;
      case BsonTypes.INT32, BsonTypes.DOUBLE -> Numbers.toDouble(element);
      default ->
          throw ValueConversion.failure(
              "a vector has ints, doubles or booleans, found " + BsonTypes.name(element.type()));
    };
  }

  private static BinaryVector narrow(float[] numbers, boolean bits) {
    byte[] bytes = new byte[bits ? Math.ceilDiv(numbers.length, Byte.SIZE) : numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      if (!bits) {
        bytes[i] = (byte) numbers[i];
      } else if (numbers[i] == 1) {
        bytes[i / Byte.SIZE] |= (byte) (0x80 >> (i % Byte.SIZE));
      }
    }
    return bits
        ? BinaryVector.ofBits(bytes, Math.floorMod(-numbers.length, Byte.SIZE))
        : BinaryVector.ofInt8(bytes);
  }

  /** For big-endian, the vector with the bytes of each float reversed. */
  private static BinaryVector inOrder(BinaryVector vector, ByteOrder order) {
    if (order.equals(ByteOrder.LITTLE_ENDIAN) || vector.type() != BinaryVector.Type.FLOAT32) {
      return vector;
    }
    ByteBuffer data = ByteBuffer.wrap(vector.value().binaryData());
    for (int at = data.limit() - Float.BYTES; at > 0; at -= Float.BYTES) {
      data.putInt(at, Integer.reverseBytes(data.getInt(at)));
    }
    return BinaryVector.in(Value.binary(BinaryVector.SUBTYPE, data.array()));
  }
}
