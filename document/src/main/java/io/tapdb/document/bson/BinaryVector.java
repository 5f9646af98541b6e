// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;

/**
 * A vector in binary data of subtype 9, read in place: a byte for the type of its elements, a byte
 * for the number of unused low bits at its end, and the elements.
 */
public final class BinaryVector {
  /** The subtype of binary data that holds a vector. */
  public static final int SUBTYPE = 9;

  /** The length and the subtype of a binary value come before its data. */
  private static final int DATA_AT = Integer.BYTES + 1;

  private static final int HEADER_BYTES = 2;

  /** The types of elements. */
  public enum Type {
    FLOAT32(0x27),
    INT8(0x03),
    /** Eight elements in a byte, the first in its highest bit. */
    BITS(0x10);

    private final int code;

    Type(int code) {
      this.code = code;
    }

    private static Type of(int code) {
      return code == FLOAT32.code
          ? FLOAT32
          : code == INT8.code ? INT8 : code == BITS.code ? BITS : null;
    }
  }

  /** The ways in which binary data of subtype 9 can fail to be a vector. */
  public enum Flaw {
    NO_HEADER("it has no header of two bytes"),
    UNKNOWN_TYPE("the type of its elements is not float32, int8 or packed bits"),
    PADDING_WITHOUT_BITS("it has padding, but no packed bits"),
    PADDING_TOO_LONG("its padding is longer than 7 bits"),
    PARTIAL_FLOAT("its length is not a multiple of the 4 bytes of a float32"),
    PADDING_NOT_ZERO("the bits of its padding are not zero");

    private final String reason;

    Flaw(String reason) {
      this.reason = reason;
    }

    /** A clause for a message, about the vector as "it". */
    public String reason() {
      return reason;
    }
  }

  private final Value value;
  private final Type type;

  private BinaryVector(Value value) {
    this.value = value;
    this.type = Type.of(header(value, 0));
  }

  /** Whether a value is binary data of subtype 9. It may still have a {@link #flaw}. */
  public static boolean isOne(Value value) {
    return value.type() == BsonTypes.BINARY && value.binarySubtype() == SUBTYPE;
  }

  /** Why binary data of subtype 9 is not a vector; null if it is one. */
  public static Flaw flaw(Value value) {
    int length = value.length() - DATA_AT - HEADER_BYTES;
    if (length < 0) {
      return Flaw.NO_HEADER;
    }
    Type type = Type.of(header(value, 0));
    int padding = header(value, 1);
    if (type == null) {
      return Flaw.UNKNOWN_TYPE;
    }
    if (padding > 0 && (type != Type.BITS || length == 0)) {
      return Flaw.PADDING_WITHOUT_BITS;
    }
    if (padding >= Byte.SIZE) {
      return Flaw.PADDING_TOO_LONG;
    }
    if (type == Type.FLOAT32 && length % Float.BYTES != 0) {
      return Flaw.PARTIAL_FLOAT;
    }
    int last = value.bytes()[value.offset() + value.length() - 1];
    return (last & ((1 << padding) - 1)) == 0 ? null : Flaw.PADDING_NOT_ZERO;
  }

  private static int header(Value value, int at) {
    return value.bytes()[value.offset() + DATA_AT + at] & 0xff;
  }

  /** The vector in a value; null if the value is of another type or subtype, or has a flaw. */
  public static BinaryVector in(Value value) {
    return isOne(value) && flaw(value) == null ? new BinaryVector(value) : null;
  }

  /** The same as {@link #in}, but the bits of the padding may have any value. */
  public static BinaryVector ignoringPadding(Value value) {
    return isOne(value) && flaw(value) == Flaw.PADDING_NOT_ZERO
        ? new BinaryVector(value)
        : in(value);
  }

  public static BinaryVector ofFloats(float... elements) {
    byte[] bytes = new byte[Float.BYTES * elements.length];
    for (int i = 0; i < elements.length; i++) {
      LittleEndian.putInt(bytes, Float.BYTES * i, Float.floatToRawIntBits(elements[i]));
    }
    return of(Type.FLOAT32, 0, bytes);
  }

  public static BinaryVector ofInt8(byte... elements) {
    return of(Type.INT8, 0, elements);
  }

  /**
   * A vector of packed bits.
   *
   * @param padding how many low bits of the last byte are unused; they must be zero
   */
  public static BinaryVector ofBits(byte[] packed, int padding) {
    return of(Type.BITS, padding, packed);
  }

  private static BinaryVector of(Type type, int padding, byte[] elements) {
    byte[] data = new byte[HEADER_BYTES + elements.length];
    data[0] = (byte) type.code;
    data[1] = (byte) padding;
    System.arraycopy(elements, 0, data, HEADER_BYTES, elements.length);
    Value value = Value.binary(SUBTYPE, data);
    Flaw flaw = padding < 0 || padding >= Byte.SIZE ? Flaw.PADDING_TOO_LONG : flaw(value);
    if (flaw != null) {
      throw new IllegalArgumentException("not a vector: " + flaw.reason());
    }
    return new BinaryVector(value);
  }

  public Type type() {
    return type;
  }

  /** The number of elements; for packed bits, of bits without the padding. */
  public int dimensions() {
    int length = value.length() - DATA_AT - HEADER_BYTES;
    return switch (type) {
      case FLOAT32 -> length / Float.BYTES;
      case INT8 -> length;
      case BITS -> length * Byte.SIZE - header(value, 1);
    };
  }

  /** One element as a number; a bit is 0 or 1. */
  public float get(int index) {
    byte[] bytes = value.bytes();
    return switch (type) {
      case FLOAT32 ->
          Float.intBitsToFloat(LittleEndian.getInt(bytes, start() + Float.BYTES * index));
      case INT8 -> bytes[start() + index];
      case BITS -> (bytes[start() + index / Byte.SIZE] >> (Byte.SIZE - 1 - index % Byte.SIZE)) & 1;
    };
  }

  /** All elements as numbers, in a new array. */
  public float[] floats() {
    float[] elements = new float[dimensions()];
    for (int i = 0; i < elements.length; i++) {
      elements[i] = get(i);
    }
    return elements;
  }

  /** The elements as they are stored, in a new array: one int8 or eight bits in each byte. */
  public byte[] bytes() {
    return LargeBuffers.copyOfRange(value.bytes(), start(), value.offset() + value.length());
  }

  private int start() {
    return value.offset() + DATA_AT + HEADER_BYTES;
  }

  /** The vector as binary data. */
  public Value value() {
    return value;
  }
}
