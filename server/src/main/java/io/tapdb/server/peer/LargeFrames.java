// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;

/**
 * Makes an outgoing connection cheaper for large replies, in two ways for which gRPC has no option:
 * it allows the other end frames above HTTP/2's 16 KiB, and joins what is read without copying it.
 * It leaves the pipeline once HTTP/2 has begun.
 */
final class LargeFrames extends ChannelInboundHandlerAdapter {
  /** Only a whole frame shows that bytes move, so it must cross a narrow line within a second. */
  private static final int FRAME_BYTES = 64 << 10;

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    context.fireChannelRead(bytes);
    ChannelHandlerContext next = context.pipeline().context(Http2ConnectionHandler.class);
    if (next != null && context.channel().isActive() && !context.isRemoved()) {
      Http2ConnectionHandler http = (Http2ConnectionHandler) next.handler();
      http.setCumulator(ByteToMessageDecoder.COMPOSITE_CUMULATOR);
      Http2Settings larger = new Http2Settings().maxFrameSize(FRAME_BYTES);
      var unused = http.encoder().writeSettings(next, larger, next.newPromise());
      next.flush();
      context.pipeline().remove(this);
    }
  }
}
