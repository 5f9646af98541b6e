// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.tapdb.server.port.ConnectionMemory;
import java.util.function.Consumer;

/**
 * Writes the encoded replies of one connection, and gives back the room that was reserved for each
 * once it has left. Confined to the connection's event loop.
 */
final class Outbox {
  /** Long replies are written in parts, which TLS encrypts one at a time. */
  static final int PART_BYTES = 256 * 1024;

  private final ChannelHandlerContext channel;
  private final ConnectionMemory memory;
  private final Consumer<Throwable> onFailure;
  private boolean unflushed;

  /** What is reserved for the replies that wait for the flush. */
  private long unflushedRoom;

  private boolean closed;

  Outbox(ChannelHandlerContext channel, ConnectionMemory memory, Consumer<Throwable> onFailure) {
    this.channel = channel;
    this.memory = memory;
    this.onFailure = onFailure;
  }

  /** Adds a short reply to those of the next {@link #flush}. */
  void add(ByteBuf reply, long room) {
    unflushed = true;
    unflushedRoom += room;
    var unused = channel.write(reply, channel.voidPromise());
  }

  void flush() {
    long room = unflushedRoom;
    unflushedRoom = 0;
    if (unflushed && !closed) {
      unflushed = false;
      channel.flush();
    }
    memory.releaseFlushed(room);
  }

  /**
   * Sends a long reply.
   *
   * @param then called when the kernel has taken all of it, or the connection is closed
   */
  void sendLong(ByteBuf reply, long room, Runnable then) {
    // a compressed reply needs less from here on than it took to make it
    long kept = Math.min(room, reply.capacity());
    memory.releaseReply(room - kept);
    sendInParts(reply, kept, then);
  }

  /** Writes each part when the kernel has taken the one before. */
  private void sendInParts(ByteBuf rest, long room, Runnable then) {
    if (closed || !rest.isReadable()) {
      rest.release();
      memory.releaseFlushed(room);
      then.run();
      return;
    }
    channel
        .writeAndFlush(rest.readRetainedSlice(Math.min(PART_BYTES, rest.readableBytes())))
        .addListener(
            sent -> {
              if (!sent.isSuccess()) {
                onFailure.accept(sent.cause());
              }
              memory.soon(() -> sendInParts(rest, room, then));
            });
  }

  /** Sends nothing more. */
  void close() {
    closed = true;
  }
}
