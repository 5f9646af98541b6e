// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/** A vector as it is indexed or searched for: finite floats, or the bytes of int8 or of bits. */
public final class Embedding {
  private final BinaryVector.Type type;
  private final float[] floats;
  private final byte[] bytes;

  private Embedding(BinaryVector.Type type, float[] floats, byte[] bytes) {
    this.type = type;
    this.floats = floats;
    this.bytes = bytes;
  }

  /** The vector in an array of numbers or in binary data of subtype 9; null for other values. */
  public static Embedding in(Value value) {
    if (value.isArray()) {
      return ofNumbers(value.doc());
    }
    BinaryVector binary = BinaryVector.in(value);
    if (binary == null || binary.dimensions() > VectorField.MAX_DIMENSIONS) {
      return null;
    }
    if (binary.type() == BinaryVector.Type.FLOAT32) {
      return ofFloats(binary.floats());
    }
    boolean padded = binary.type() == BinaryVector.Type.BITS && binary.dimensions() % Byte.SIZE > 0;
    return padded ? null : new Embedding(binary.type(), null, binary.bytes());
  }

  private static Embedding ofNumbers(Doc array) {
    int size = array.size();
    if (size > VectorField.MAX_DIMENSIONS) {
      return null;
    }
    float[] floats = new float[size];
    FieldCursor element = array.fields();
    for (int i = 0; element.next(); i++) {
      Value number = element.value();
      if (!Options.isPlainNumber(number)) {
        return null;
      }
      floats[i] = (float) Numbers.toDouble(number);
    }
    return ofFloats(floats);
  }

  private static Embedding ofFloats(float[] floats) {
    for (float element : floats) {
      if (!Float.isFinite(element)) {
        return null;
      }
    }
    return new Embedding(BinaryVector.Type.FLOAT32, floats, null);
  }

  public BinaryVector.Type type() {
    return type;
  }

  public int dimensions() {
    return switch (type) {
      case FLOAT32 -> floats.length;
      case INT8 -> bytes.length;
      case BITS -> bytes.length * Byte.SIZE;
    };
  }

  /** The elements, which must not be changed; null unless they are floats. */
  public float[] floats() {
    return floats;
  }

  /** The bytes of int8 or of bits, which must not be changed; null for floats. */
  public byte[] bytes() {
    return bytes;
  }

  /** The Euclidean length of floats or int8. */
  double length() {
    double sum = 0;
    for (int i = dimensions() - 1; i >= 0; i--) {
      double element = floats == null ? bytes[i] : floats[i];
      sum += element * element;
    }
    return Math.sqrt(sum);
  }

  /** Floats of the same direction and the length 1. */
  Embedding normalized() {
    double length = length();
    float[] unit = new float[floats.length];
    for (int i = 0; i < unit.length; i++) {
      unit[i] = (float) (floats[i] / length);
    }
    return new Embedding(type, unit, null);
  }
}
