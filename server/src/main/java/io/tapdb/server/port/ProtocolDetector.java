// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the first four bytes of a connection and lets them decide which handler follows. It
 * then removes itself, which passes everything that it has read to that handler.
 */
final class ProtocolDetector extends ByteToMessageDecoder {
  private static final int NEEDED = 4;

  private final PortListener.Other next;
  private final long millis;
  private boolean decided;
  private Future<?> timeout;

  /**
   * Detects the protocol of one connection.
   *
   * @param millis time for the connection to send the four bytes; after that it is closed
   */
  ProtocolDetector(PortListener.Other next, long millis) {
    this.next = next;
    this.millis = millis;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    timeout = context.executor().schedule(() -> giveUp(context), millis, TimeUnit.MILLISECONDS);
  }

  private static void giveUp(ChannelHandlerContext context) {
    var unused = context.close();
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    timeout.cancel(false);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (decided || in.readableBytes() < NEEDED) {
      return;
    }
    decided = true;
    Channel connection = context.channel();
    next.accept(connection, in.getInt(in.readerIndex()));
    if (context.pipeline().last() != this) {
      context.pipeline().remove(this);
    }
  }

  /** Connections that break before their protocol is known are not worth a line. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    giveUp(context);
  }
}
