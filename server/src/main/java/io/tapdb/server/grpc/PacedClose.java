// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.ReferenceCountUtil;
import io.tapdb.server.port.Caller;

/**
 * Keeps a socket that ends with many calls open from holding its event loop: gRPC would cancel all
 * of them in one task. So they are reset first, a few in each turn, and then the socket is closed.
 * Sits next to the socket, and is confined to its loop.
 */
final class PacedClose extends ChannelDuplexHandler {
  static final int SLICE_CALLS = 16;

  private final ChannelHandlerContext http2;
  private final Http2ConnectionHandler handler;
  private final Http2Connection connection;
  private final Caller caller;
  private ChannelHandlerContext own;
  private boolean begun;

  /** For the socket of that context, whose handler is gRPC's. */
  PacedClose(ChannelHandlerContext http2, Caller caller) {
    this.http2 = http2;
    this.handler = (Http2ConnectionHandler) http2.handler();
    this.connection = handler.connection();
    this.caller = caller;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    own = context;
    connection.addListener(
        new Http2ConnectionAdapter() {
          @Override
          public void onStreamActive(Http2Stream stream) {
            if (connection.numActiveStreams() == SLICE_CALLS) {
              takeOverClosing();
            }
          }
        });
  }

  /** From now on, Netty reports the end of the input or a failed write instead of closing. */
  private void takeOverClosing() {
    own.channel().config().setAutoClose(false).setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    caller.memory().closeBy(this::begin);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent || event instanceof ChannelOutputShutdownEvent) {
      begin();
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    if (connection.numActiveStreams() < SLICE_CALLS) {
      var unused = context.close(promise);
    } else {
      context.channel().closeFuture().addListener(closed -> promise.trySuccess());
      begin();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (begun) {
      ReferenceCountUtil.release(message);
    } else {
      context.fireChannelRead(message);
    }
  }

  /** The client is to see a connection that has ended, and not calls that have failed. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (begun) {
      ReferenceCountUtil.release(message);
      promise.trySuccess();
    } else {
      var unused = context.write(message, promise);
    }
  }

  private void begin() {
    if (!begun) {
      begun = true;
      caller.memory().beginClosing();
      caller.pacer().firstInNextTurn(this::resetSome);
    }
  }

  private void resetSome() {
    if (connection.numActiveStreams() < SLICE_CALLS || !own.channel().isOpen()) {
      var unused = own.close();
      return;
    }
    try {
      for (int i = 0; i < SLICE_CALLS && connection.numActiveStreams() > 0; i++) {
        reset(connection.forEachActiveStream(first -> false));
      }
      caller.pacer().firstInNextTurn(this::resetSome);
    } catch (Http2Exception broken) {
      // the others end with the socket
      var unused = own.close();
    }
  }

  /** Does what a frame of the client would. */
  private void reset(Http2Stream stream) throws Http2Exception {
    handler.decoder().frameListener().onRstStreamRead(http2, stream.id(), Http2Error.CANCEL.code());
    stream.close();
  }
}
