// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Charges a socket's writes until they have completed. Nearly all complete with the flush that
 * follows them, so it looks at them in the event loop's next task and charges only those that are
 * left. Confined to that loop.
 */
final class WriteMeter extends ChannelOutboundHandlerAdapter {
  /** The objects that belong to one pending write. */
  private static final int OVERHEAD_BYTES = 256;

  /** Writes of so many bytes together are charged without waiting for the next task. */
  private static final int MAX_UNCHARGED_BYTES = 256 * 1024;

  private record Write(ChannelPromise promise, long bytes) {}

  private final ConnectionMemory memory;
  private final List<Write> uncharged = new ArrayList<>(0);
  private long unchargedBytes;
  private IOException closed;

  WriteMeter(ConnectionMemory memory) {
    this.memory = memory;
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (memory.isClosing() || !context.channel().isOpen()) {
      drop(message, promise);
      return;
    }
    Object content = message instanceof ByteBufHolder frame ? frame.content() : message;
    ChannelPromise watched = promise;
    if (content instanceof ByteBuf buffer) {
      long bytes = (long) buffer.capacity() + OVERHEAD_BYTES;
      // less than a step is not worth a promise
      if (!promise.isVoid() || unsent(context.channel()) + bytes >= ConnectionMemory.STEP_BYTES) {
        watched = promise.unvoid();
        add(new Write(watched, bytes));
      }
    }
    var unused = context.write(message, watched);
  }

  /** gRPC may have thousands queued, and HTTP/2 would end the connection anew for each. */
  private void drop(Object message, ChannelPromise promise) {
    closed = closed == null ? new IOException("the socket is closed") : closed;
    ReferenceCountUtil.release(message);
    promise.tryFailure(closed);
  }

  /** What Netty holds for the socket. */
  private static long unsent(Channel channel) {
    return channel.config().getWriteBufferHighWaterMark() - channel.bytesBeforeUnwritable();
  }

  private void add(Write write) {
    uncharged.add(write);
    unchargedBytes += write.bytes();
    if (unchargedBytes >= MAX_UNCHARGED_BYTES) {
      chargeIncomplete();
    } else if (uncharged.size() == 1) {
      memory.soon(this::chargeIncomplete);
    }
  }

  void chargeIncomplete() {
    while (!uncharged.isEmpty()) {
      Write write = uncharged.removeLast();
      unchargedBytes -= write.bytes();
      if (!write.promise().isDone()) {
        memory.countWritten(write.bytes());
        write.promise().addListener(done -> memory.countWritten(-write.bytes()));
      }
    }
  }
}
