// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;

/**
 * The buffers of whole messages. A long one consists of pooled parts, because Netty pools no large
 * buffer, and to clear a new one costs more than to fill it.
 */
final class MessageBuffers {
  private MessageBuffers() {}

  static ByteBuf allocate(ByteBufAllocator memory, int length) {
    if (length <= Outbox.PART_BYTES) {
      return memory.ioBuffer(length);
    }
    CompositeByteBuf parts = memory.compositeDirectBuffer(Integer.MAX_VALUE);
    try {
      for (int left = length; left > 0; left -= Outbox.PART_BYTES) {
        int bytes = Math.min(left, Outbox.PART_BYTES);
        parts.addComponent(memory.ioBuffer(bytes, bytes).writerIndex(bytes));
      }
      return parts;
    } catch (OutOfMemoryError exhausted) {
      parts.release();
      throw exhausted;
    }
  }
}
