// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.tapdb.proto.silence.Silence;

/**
 * Notes the pings with which a node says that a long request arrives; gRPC answers them without
 * telling its caller. It leaves the pipeline once HTTP/2 has begun.
 */
final class Receipts extends ChannelInboundHandlerAdapter {
  private final Silence silence;

  Receipts(Silence silence) {
    this.silence = silence;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    context.fireChannelRead(bytes);
    Http2ConnectionHandler http = context.pipeline().get(Http2ConnectionHandler.class);
    if (http != null && !context.isRemoved()) {
      Http2ConnectionDecoder decoder = http.decoder();
      decoder.frameListener(
          new Http2FrameListenerDecorator(decoder.frameListener()) {
            @Override
            public void onPingRead(ChannelHandlerContext from, long data) throws Http2Exception {
              silence.moved();
              super.onPingRead(from, data);
            }
          });
      context.pipeline().remove(this);
    }
  }
}
