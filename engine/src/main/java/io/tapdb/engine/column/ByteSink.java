// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.invariant.io.LargeBuffers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** A growing array for the numbers and bytes of a block or a document. */
final class ByteSink {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] bytes;
  private int size;

  ByteSink(int expectedBytes) {
    bytes = LargeBuffers.allocate(expectedBytes);
  }

  static void setInt(byte[] into, int at, int number) {
    INT.set(into, at, number);
  }

  static void setLong(byte[] into, int at, long number) {
    LONG.set(into, at, number);
  }

  /** Leaves room for some bytes, and returns where it begins. */
  int skip(int length) {
    reserve(length);
    size += length;
    return size - length;
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = LargeBuffers.copyOf(bytes, Math.max(size + more + Long.BYTES, 2 * bytes.length));
    }
  }

  /** Appends the lowest bytes of a number, least significant first. */
  void putFixed(long number, int length) {
    reserve(Long.BYTES);
    LONG.set(bytes, size, number);
    size += length;
  }

  void putByte(int number) {
    putFixed(number, 1);
  }

  /** Appends a number in groups of seven bits. */
  void putUnsigned(long number) {
    long rest = number;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      putFixed(rest | 0x80, 1);
    }
    putFixed(rest, 1);
  }

  void putSigned(long number) {
    putUnsigned(number << 1 ^ number >> 63);
  }

  void put(byte[] source, int offset, int length) {
    reserve(length);
    System.arraycopy(source, offset, bytes, size, length);
    size += length;
  }

  void put(ByteSink other) {
    put(other.bytes, 0, other.size);
  }

  /** Begins a BSON document, and returns what {@link #endDocument} needs. */
  int beginDocument() {
    putFixed(0, Integer.BYTES);
    return size - Integer.BYTES;
  }

  void endDocument(int begin) {
    putByte(0);
    INT.set(bytes, begin, size - begin);
  }

  int size() {
    return size;
  }

  ByteSink clear() {
    size = 0;
    return this;
  }

  byte[] toByteArray() {
    return LargeBuffers.copyOf(bytes, size);
  }
}
