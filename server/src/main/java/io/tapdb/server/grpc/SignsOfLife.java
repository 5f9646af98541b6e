// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.tapdb.proto.silence.Silence;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Lets both ends of an HTTP/2 connection tell a slow line from a dead one. Confined to the
 * connection's event loop.
 *
 * <ul>
 *   <li>A client cannot see its long message move once its kernel has it, and its own checks wait
 *       behind that message. So it is pinged while the bytes arrive.
 *   <li>A client from which nothing has come for minutes is pinged, and then closed. gRPC's own
 *       keepalive overlooks the window updates of a client that reads a long reply, behind which
 *       the ping waits.
 * </ul>
 */
final class SignsOfLife extends ChannelInboundHandlerAdapter {
  private static final long RECEIPT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long PING_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final long DEAD_NANOS = PING_NANOS + TimeUnit.SECONDS.toNanos(20);

  /** That of gRPC's keepalive; it warns of the answer to any other. */
  private static final long PAYLOAD = 0xDEAD;

  private final ChannelHandlerContext http2;
  private final Silence silence = new Silence(this::nanos);
  private final long openedNanos;
  private long pingedNanos;
  private Future<?> look;

  SignsOfLife(ChannelHandlerContext http2) {
    this.http2 = http2;
    this.openedNanos = nanos();
    this.pingedNanos = openedNanos;
  }

  private long nanos() {
    return http2.executor().ticker().nanoTime();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    look();
    context.channel().closeFuture().addListener(closed -> look.cancel(false));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    silence.moved();
    context.fireChannelRead(bytes);
  }

  /** More of a long message has arrived. HTTP/2 flushes at the end of the read. */
  void receiving() {
    if (nanos() - pingedNanos >= RECEIPT_NANOS && http2.channel().isWritable()) {
      ping();
    }
  }

  private void look() {
    long left = silence.leftNanos(openedNanos, PING_NANOS);
    if (left <= 0) {
      left = silence.leftNanos(openedNanos, DEAD_NANOS);
      if (left <= 0) {
        // from before HTTP/2, which would wait for the open calls
        var unused = http2.close();
        return;
      }
      ping();
      http2.flush();
    }
    look = http2.executor().schedule(this::look, left, TimeUnit.NANOSECONDS);
  }

  private void ping() {
    pingedNanos = nanos();
    Http2ConnectionHandler handler = (Http2ConnectionHandler) http2.handler();
    var unused = handler.encoder().writePing(http2, false, PAYLOAD, http2.newPromise());
  }
}
