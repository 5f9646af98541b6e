// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.tapdb.server.port.ByteBudget;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of the replies of one stream, from the end of their commands until the client
 * reads them. They wait first in the {@link ReplyQueue}, which gRPC knows nothing about, and then
 * in gRPC's buffers. Thread-safe.
 */
final class UnreadReplies {
  /** An error in place of a reply of this size would save nothing. */
  private static final int SMALL_BYTES = 1024;

  /** What may be queued without counting; gRPC calls a stream ready with as much in its buffers. */
  private static final int FREE_BYTES = 32 * 1024;

  /**
   * The room of one reply.
   *
   * @param charged the part of its bytes that counts towards the limits
   */
  record Room(int bytes, int charged) {
    static final Room NONE = new Room(0, 0);
  }

  private final ServerCallStreamObserver<?> out;
  private final ByteBudget own;
  private final ByteBudget shared;
  private final AtomicLong queued = new AtomicLong();
  private final AtomicLong buffered = new AtomicLong();
  private volatile boolean ended;

  /** The replies of a stream, limited to that many bytes and by the budget of all streams. */
  UnreadReplies(ServerCallStreamObserver<?> out, long maxBytes, ByteBudget shared) {
    this.out = out;
    this.own = new ByteBudget(maxBytes);
    this.shared = shared;
  }

  /**
   * Reserves room for a reply; null if there is none. A client that has read its earlier replies
   * always gets the next one, whatever other clients do.
   */
  Room reserve(int bytes) {
    if (bytes <= SMALL_BYTES) {
      return Room.NONE;
    }
    if (queued.getAndAdd(bytes) < FREE_BYTES && out.isReady()) {
      return new Room(bytes, 0);
    }
    if (own.reserve(bytes)) {
      if (shared.reserve(bytes)) {
        return new Room(bytes, bytes);
      }
      own.release(bytes);
    }
    queued.addAndGet(-bytes);
    return null;
  }

  /** Called when a reply has left the queue. */
  void sent(Room room) {
    queued.addAndGet(-room.bytes());
    if (room.charged() > 0) {
      buffered.addAndGet(room.charged());
      // gRPC may have reported that before the bytes were added
      if (ended || out.isReady()) {
        read();
      }
    }
  }

  /** Called when gRPC's buffers are empty. */
  void read() {
    long bytes = buffered.getAndSet(0);
    own.release(bytes);
    shared.release(bytes);
  }

  /** Called when the stream has ended in any way; its commands may still reply. */
  void end() {
    ended = true;
    read();
  }
}
