// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.tapdb.server.port.Caller;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Follows the messages that arrive on one HTTP/2 stream. Each starts with its length, so the memory
 * it needs is known early.
 */
final class InboundStream {
  /** Smaller messages are not subject to {@link LargeMessageLimit}. */
  private static final int LARGE_BYTES = 64 * 1024;

  private static final int PREFIX_BYTES = 5;
  private static final long LOOK_SECONDS = 5;
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Channel channel;
  private final LargeMessageLimit arrivals;
  private final IntConsumer release;
  private final LongSupplier nanos;
  private final Queue<Large> large = new ArrayDeque<>();
  private long received;
  private long taken;
  private long messageEnd;
  private int prefix;
  private int length;
  private int held;
  private boolean closed;
  private boolean needsLogin;

  /** When the client last sent something or was last allowed to continue. */
  private volatile long busyNanos;

  /**
   * A stream that has received nothing yet.
   *
   * @param release called with the number of withheld bytes that the client may now send
   * @param nanos a monotonic clock
   */
  InboundStream(
      Channel channel, LargeMessageLimit arrivals, IntConsumer release, LongSupplier nanos) {
    this.nanos = nanos;
    this.channel = channel;
    this.arrivals = arrivals;
    this.release = release;
  }

  /**
   * A large message. It counts towards the limit from the first byte that gRPC consumes to the
   * last.
   */
  private final class Large implements LargeMessageLimit.Message {
    private final int bytes;
    private final long end;
    private boolean begun;
    private volatile boolean admitted;
    private boolean ended;

    Large(int bytes, long end) {
      this.bytes = bytes;
      this.end = end;
    }

    @Override
    public int bytes() {
      return bytes;
    }

    void begin() {
      begun = true;
      admitted = arrivals.begin(this);
      lookWhileWaiting();
    }

    /** While it waits, it checks regularly for stalled messages. */
    private void lookWhileWaiting() {
      if (!admitted && !ended && !closed) {
        arrivals.dropStalled();
        var unused =
            channel.eventLoop().schedule(this::lookWhileWaiting, LOOK_SECONDS, TimeUnit.SECONDS);
      }
    }

    @Override
    public void onAdmitted() {
      channel
          .eventLoop()
          .execute(
              () -> {
                // the client was not to blame for the wait
                busyNanos = nanos.getAsLong();
                admitted = true;
                giveBack();
              });
    }

    @Override
    public boolean isStalled() {
      return admitted && nanos.getAsLong() - busyNanos > STALL_NANOS;
    }

    @Override
    public void dropIfStalled() {
      channel
          .eventLoop()
          .execute(
              () -> {
                // more bytes may have arrived before this ran
                if (isStalled()) {
                  channel.unsafe().close(channel.unsafe().voidPromise());
                }
              });
    }
  }

  /** Follows the message boundaries in received bytes, without consuming them. */
  void received(ByteBuf data, int padding) {
    busyNanos = nanos.getAsLong();
    int at = data.readerIndex();
    while (at < data.writerIndex()) {
      if (received < messageEnd) {
        int part = (int) Math.min(data.writerIndex() - at, messageEnd - received);
        at += part;
        received += part;
      } else {
        received++;
        prefix(data.getByte(at++));
      }
    }
    if (received < messageEnd) {
      messageEnd += padding;
    }
    received += padding;
  }

  /** A flag byte, then four bytes of length. */
  private void prefix(byte next) {
    // how long a compressed message is shows only when it is too late
    needsLogin |= prefix == 0 && next != 0;
    length = prefix == 0 ? 0 : length << 8 | (next & 0xff);
    if (++prefix == PREFIX_BYTES) {
      prefix = 0;
      messageEnd = received + Math.max(0, length);
      needsLogin |= Integer.compareUnsigned(length, Caller.BYTES_BEFORE_LOGIN) > 0;
      if (length >= LARGE_BYTES) {
        large.add(new Large(length, messageEnd));
      }
    }
  }

  /**
   * Called when gRPC has consumed bytes; true if their flow-control credit has to be withheld for
   * now.
   */
  boolean taken(int bytes) {
    taken += bytes;
    while (!large.isEmpty() && large.element().end <= taken) {
      Large whole = large.remove();
      whole.ended = true;
      if (whole.begun) {
        // gRPC parses it right after this, on this loop: until then it needs even more memory
        channel.eventLoop().execute(() -> arrivals.end(whole));
        // the whole message had arrived before it was made to wait
        giveBack();
      }
    }
    Large coming = large.peek();
    if (coming == null || taken <= coming.end - coming.bytes) {
      return false;
    }
    if (!coming.begun) {
      coming.begin();
    }
    if (!coming.admitted) {
      held += bytes;
    }
    return !coming.admitted;
  }

  /** Whether a message has begun that is not taken before a login. */
  boolean needsLogin() {
    return needsLogin;
  }

  /** Bytes that have arrived and that gRPC has not consumed. */
  long unread() {
    return received - taken;
  }

  private void giveBack() {
    if (held > 0 && !closed) {
      int bytes = held;
      held = 0;
      release.accept(bytes);
    }
  }

  /** Releases the message that is still incomplete. */
  void close() {
    closed = true;
    if (!large.isEmpty() && large.element().begun) {
      arrivals.end(large.element());
    }
    large.clear();
  }
}
