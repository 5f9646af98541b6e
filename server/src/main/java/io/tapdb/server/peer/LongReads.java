// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Reports each read of a connection that is too long for pings. That includes the rest of a
 * cancelled reply, which gRPC drops without telling anyone, and behind which other replies wait.
 */
final class LongReads extends ChannelInboundHandlerAdapter {
  /** Less than a packet, and more than a dozen pings with TLS. */
  private static final int LONG_BYTES = 512;

  private final Runnable moved;

  LongReads(Runnable moved) {
    this.moved = moved;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object read) {
    if (read instanceof ByteBuf bytes && bytes.readableBytes() >= LONG_BYTES) {
      moved.run();
    }
    context.fireChannelRead(read);
  }
}
