// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The bytes of a compressed column. They were opaque to the check of the BSON around them. */
final class ColumnInput {
  private static final int BINARY_HEADER = 5;
  private static final int MAX_DEPTH = 200;
  private static final String TRUNCATED = "a column is truncated";

  private final ByteBuffer bytes;
  private final Unpacking unpacking;

  ColumnInput(Value binary, Unpacking unpacking) {
    this.bytes =
        ByteBuffer.wrap(
            binary.bytes(), binary.offset() + BINARY_HEADER, binary.length() - BINARY_HEADER);
    this.unpacking = unpacking;
  }

  int remaining() {
    return bytes.remaining();
  }

  int peek() {
    unpacking.require(bytes.hasRemaining(), TRUNCATED);
    return bytes.get(bytes.position()) & 0xFF;
  }

  int nextByte() {
    return bytes.get(take(1)) & 0xFF;
  }

  ByteBuffer words(int count) {
    int size = count * Long.BYTES;
    return bytes.slice(take(size), size).order(ByteOrder.LITTLE_ENDIAN);
  }

  Value value(byte type) {
    int size = BsonCheck.valueSize(type, bytes.array(), bytes.position(), bytes.limit(), MAX_DEPTH);
    unpacking.require(size >= 0, "a column has a malformed value");
    return Value.of(type, bytes.array(), take(size), size);
  }

  private int take(int size) {
    unpacking.require(size <= bytes.remaining(), TRUNCATED);
    int start = bytes.position();
    bytes.position(start + size);
    return start;
  }
}
