// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import io.tapdb.proto.silence.Silence;

/**
 * Sizes a socket's reads as Netty does, and notes each one that brings bytes. gRPC shows only whole
 * messages, and lets no handler into its pipeline.
 */
final class NotedReads implements RecvByteBufAllocator {
  /** Netty's number for sockets. */
  private static final int READS_IN_A_ROW = 16;

  private final RecvByteBufAllocator usual =
      new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(READS_IN_A_ROW);
  private final Silence silence;

  NotedReads(Silence silence) {
    this.silence = silence;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new Noting((ExtendedHandle) usual.newHandle());
  }

  private final class Noting extends DelegatingHandle implements ExtendedHandle {
    private final ExtendedHandle sizes;

    Noting(ExtendedHandle sizes) {
      super(sizes);
      this.sizes = sizes;
    }

    @Override
    public void lastBytesRead(int bytes) {
      if (bytes > 0) {
        silence.moved();
      }
      sizes.lastBytesRead(bytes);
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
      return sizes.continueReading(mayHaveMore);
    }
  }
}
