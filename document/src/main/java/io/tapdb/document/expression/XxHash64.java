// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The hash XXH64 with the seed 0, as its specification defines it. The JDK does not have it. */
final class XxHash64 {
  private static final long PRIME_1 = 0x9E3779B185EBCA87L;
  private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
  private static final long PRIME_3 = 0x165667B19E3779F9L;
  private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
  private static final long PRIME_5 = 0x27D4EB2F165667C5L;
  private static final int STRIPE_BYTES = 32;

  private XxHash64() {}

  /** The hash of the remaining bytes, which it consumes. */
  static long of(ByteBuffer data) {
    data.order(ByteOrder.LITTLE_ENDIAN);
    int length = data.remaining();
    long hash = (length < STRIPE_BYTES ? PRIME_5 : stripes(data)) + length;
    while (data.remaining() >= Long.BYTES) {
      hash = Long.rotateLeft(hash ^ round(0, data.getLong()), 27) * PRIME_1 + PRIME_4;
    }
    if (data.remaining() >= Integer.BYTES) {
      hash ^= Integer.toUnsignedLong(data.getInt()) * PRIME_1;
      hash = Long.rotateLeft(hash, 23) * PRIME_2 + PRIME_3;
    }
    while (data.hasRemaining()) {
      hash = Long.rotateLeft(hash ^ (Byte.toUnsignedLong(data.get()) * PRIME_5), 11) * PRIME_1;
    }
    hash = (hash ^ (hash >>> 33)) * PRIME_2;
    hash = (hash ^ (hash >>> 29)) * PRIME_3;
    return hash ^ (hash >>> 32);
  }

  @SuppressWarnings("ConstantOverflow") // the specification computes modulo 2^64
  private static long stripes(ByteBuffer data) {
    long[] lanes = {PRIME_1 + PRIME_2, PRIME_2, 0, -PRIME_1};
    while (data.remaining() >= STRIPE_BYTES) {
      for (int i = 0; i < lanes.length; i++) {
        lanes[i] = round(lanes[i], data.getLong());
      }
    }
    long hash =
        Long.rotateLeft(lanes[0], 1)
            + Long.rotateLeft(lanes[1], 7)
            + Long.rotateLeft(lanes[2], 12)
            + Long.rotateLeft(lanes[3], 18);
    for (long lane : lanes) {
      hash = (hash ^ round(0, lane)) * PRIME_1 + PRIME_4;
    }
    return hash;
  }

  private static long round(long lane, long input) {
    return Long.rotateLeft(lane + input * PRIME_2, 31) * PRIME_1;
  }
}
