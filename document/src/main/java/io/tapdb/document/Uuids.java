// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Reads UUIDs, and creates random ones from a given source of randomness. */
public final class Uuids {
  private static final long VERSION_MASK = 0xffffffffffff0fffL;
  private static final long VERSION_4 = 0x4000L;
  private static final long VARIANT_MASK = 0x3fffffffffffffffL;

  private Uuids() {}

  /** The UUID in a binary value of subtype 4. */
  public static UUID of(Value value) {
    ByteBuffer bytes = ByteBuffer.wrap(value.binaryData());
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  public static UUID random(RandomGenerator random) {
    return new UUID(
        (random.nextLong() & VERSION_MASK) | VERSION_4,
        (random.nextLong() & VARIANT_MASK) | Long.MIN_VALUE);
  }
}
