// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.buffer.ByteBuf;
import io.tapdb.server.port.Arrival;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.ConnectionMemory;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.IntConsumer;

/**
 * Follows the messages that arrive on one HTTP/2 stream. Each starts with its length, so the memory
 * it needs is known early.
 */
final class InboundStream {
  private static final int PREFIX_BYTES = 5;

  private final ConnectionMemory memory;
  private final IntConsumer release;
  private final Queue<Large> large = new ArrayDeque<>();
  private long received;
  private long taken;
  private long messageStart;
  private long messageEnd;
  private int prefix;
  private int length;
  private int held;
  private long charged;
  private boolean closed;
  private boolean needsLogin;

  /**
   * A stream that has received nothing yet.
   *
   * @param release called with the number of withheld bytes that the client may now send
   */
  InboundStream(ConnectionMemory memory, IntConsumer release) {
    this.memory = memory;
    this.release = release;
  }

  /** A long message. It has its arrival from the first byte that gRPC consumes to the last. */
  private static final class Large {
    private final int bytes;
    private final long end;
    private Arrival arrival;

    Large(int bytes, long end) {
      this.bytes = bytes;
      this.end = end;
    }

    boolean isAdmitted() {
      return arrival != null && arrival.isAdmitted();
    }
  }

  /** Follows the message boundaries in received bytes, without consuming them. */
  void received(ByteBuf data, int padding) {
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
    charge();
  }

  /** Charges what gRPC has not consumed, and the part of a message that has no room of its own. */
  private void charge() {
    long parsed = received < messageEnd ? Math.min(taken, messageStart) : taken;
    Large coming = large.peek();
    long covered = coming != null && coming.isAdmitted() ? coming.end : 0;
    long now = closed ? 0 : Math.max(0, received - Math.max(parsed, covered));
    memory.countReceived(now - charged);
    charged = now;
  }

  /** A flag byte, then four bytes of length. */
  private void prefix(byte next) {
    // how long a compressed message is shows only when it is too late
    needsLogin |= prefix == 0 && next != 0;
    length = prefix == 0 ? 0 : length << 8 | (next & 0xff);
    if (++prefix == PREFIX_BYTES) {
      prefix = 0;
      messageStart = received;
      messageEnd = received + Math.max(0, length);
      needsLogin |= Integer.compareUnsigned(length, Caller.BYTES_BEFORE_LOGIN) > 0;
      if (length > Arrival.SHORT_BYTES) {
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
    boolean withheld = withholds(bytes);
    charge();
    return withheld;
  }

  private boolean withholds(int bytes) {
    while (!large.isEmpty() && large.element().end <= taken) {
      Large whole = large.remove();
      if (whole.arrival != null) {
        whole.arrival.complete();
        // gRPC parses it right after this, on this loop: until then it needs even more memory
        memory.soon(whole.arrival::end);
        // the whole message had arrived before it was made to wait
        giveBack();
      }
    }
    Large coming = large.peek();
    if (coming == null || taken <= coming.end - coming.bytes) {
      return false;
    }
    if (coming.arrival == null) {
      coming.arrival = memory.arriving(coming.bytes, this::onAdmitted);
    }
    coming.arrival.received(bytes);
    if (!coming.isAdmitted()) {
      held += bytes;
    }
    return !coming.isAdmitted();
  }

  /** Whether a message has begun that is not taken before a login. */
  boolean needsLogin() {
    return needsLogin;
  }

  /** Whether a long message has begun to arrive and is not complete. */
  boolean isWithinLongMessage() {
    return received < messageEnd && messageEnd - messageStart > Arrival.SHORT_BYTES;
  }

  /** Bytes that gRPC has consumed. */
  long consumed() {
    return taken;
  }

  /** Bytes that have arrived and that gRPC has not consumed. */
  long unread() {
    return received - taken;
  }

  private void onAdmitted() {
    charge();
    giveBack();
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
    if (!large.isEmpty() && large.element().arrival != null) {
      large.element().arrival.end();
    }
    large.clear();
    charge();
  }
}
