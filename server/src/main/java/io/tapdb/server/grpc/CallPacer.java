// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tapdb.server.port.Turns;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.IntSupplier;

/**
 * Keeps a socket that opens many calls at once from holding its event loop. One read can bring a
 * thousand, and gRPC would set all of them up before the loop turns to another socket. So while a
 * socket opens calls, its reads go to HTTP/2 in slices, which wait when its turn is over. Confined
 * to that loop.
 */
final class CallPacer extends ChannelInboundHandlerAdapter {
  /** Some tens of calls. */
  static final int SLICE_BYTES = 1024;

  private final Turns turns;
  private final IntSupplier lastCall;
  private final Runnable onChange;
  private final Queue<ByteBuf> held = new ArrayDeque<>(0);

  /** The newest call before the previous read; none at first, so that the first read is sliced. */
  private int callBeforeLastRead = -1;

  /**
   * A pacer that holds nothing.
   *
   * @param lastCall the id of the newest stream
   * @param onChange called when {@link #holdsBytes} may have changed
   */
  CallPacer(Turns turns, IntSupplier lastCall, Runnable onChange) {
    this.turns = turns;
    this.lastCall = lastCall;
    this.onChange = onChange;
  }

  /** Whether bytes wait for the next turn, so that the socket is not to be read. */
  boolean holdsBytes() {
    return !held.isEmpty();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (holdsBytes()) {
      held.add(bytes);
    } else if (passSlices(context, bytes)) {
      context.fireChannelRead(bytes);
    } else {
      held.add(bytes);
      turns.inNextTurn(() -> passOneSlice(context));
      onChange.run();
    }
  }

  /** Passes slices while calls are being opened; false if the rest has to wait. */
  private boolean passSlices(ChannelHandlerContext context, ByteBuf bytes) {
    int before = lastCall.getAsInt();
    // slicing costs a copy, which the messages of long-lived streams are spared
    boolean opening = before != callBeforeLastRead;
    callBeforeLastRead = before;
    while (opening && bytes.readableBytes() > SLICE_BYTES) {
      context.fireChannelRead(bytes.readRetainedSlice(SLICE_BYTES));
      if (lastCall.getAsInt() == before) {
        return true;
      }
      if (!turns.mayGoOn()) {
        return false;
      }
    }
    return true;
  }

  private void passOneSlice(ChannelHandlerContext context) {
    ByteBuf bytes = held.peek();
    if (bytes == null) {
      return;
    }
    ByteBuf slice = bytes.readRetainedSlice(Math.min(SLICE_BYTES, bytes.readableBytes()));
    if (!bytes.isReadable()) {
      held.remove().release();
    }
    context.fireChannelRead(slice);
    if (holdsBytes()) {
      turns.inNextTurn(() -> passOneSlice(context));
    } else {
      context.fireChannelReadComplete();
      onChange.run();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    while (holdsBytes()) {
      held.remove().release();
    }
  }
}
