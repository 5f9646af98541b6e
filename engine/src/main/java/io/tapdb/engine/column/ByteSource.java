// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Reads what a {@link ByteSink} has written. */
final class ByteSource {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] bytes;
  private int position;

  ByteSource(byte[] bytes, int position) {
    this.bytes = bytes;
    this.position = position;
  }

  /** The number in one to eight bytes, least significant first. */
  static long fixed(byte[] bytes, int at, int length) {
    if (at + Long.BYTES <= bytes.length) {
      return (long) LONG.get(bytes, at) & -1L >>> (Long.SIZE - Byte.SIZE * length);
    }
    long number = 0;
    for (int i = 0; i < length; i++) {
      number |= (bytes[at + i] & 0xffL) << (Byte.SIZE * i);
    }
    return number;
  }

  long nextFixed(int length) {
    return fixed(bytes, skip(length), length);
  }

  byte nextByte() {
    return bytes[position++];
  }

  long nextUnsigned() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte group = nextByte();
      number |= (group & 0x7fL) << shift;
      if (group >= 0) {
        return number;
      }
    }
  }

  int nextCount() {
    return Math.toIntExact(nextUnsigned());
  }

  long nextSigned() {
    long number = nextUnsigned();
    return number >>> 1 ^ -(number & 1);
  }

  /** Passes over some bytes, and returns where they begin. */
  int skip(int length) {
    position += length;
    return position - length;
  }

  byte[] bytes() {
    return bytes;
  }
}
