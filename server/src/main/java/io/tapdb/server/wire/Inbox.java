// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.tapdb.server.port.Arrival;
import io.tapdb.server.port.ConnectionMemory;

/**
 * The received bytes of one connection: hands out complete messages and keeps the beginning of the
 * next. Uses no memory while it is empty.
 */
final class Inbox {
  /** Room behind a long message for the beginning of the next one. */
  private static final int SPARE_BYTES = 64 * 1024;

  private final int maxBytes;
  private final ConnectionMemory memory;
  private final Runnable onAdmitted;
  private ByteBuf received;
  private long charged;

  /** The memory of the next message, if that is long and its turn has come; else null. */
  private Arrival arrival;

  /** Bytes of a refused message that are still to come. */
  private int skipped;

  /**
   * An empty inbox.
   *
   * @param maxBytes maximum length of a message
   * @param onAdmitted called when a message that had to wait has got its memory
   */
  Inbox(int maxBytes, ConnectionMemory memory, Runnable onAdmitted) {
    this.maxBytes = maxBytes;
    this.memory = memory;
    this.onAdmitted = onAdmitted;
  }

  /** Adds received bytes. */
  void add(ByteBuf part, ByteBufAllocator buffers) {
    if (skipped > 0) {
      int dropped = Math.min(skipped, part.readableBytes());
      part.skipBytes(dropped);
      skipped -= dropped;
    }
    if (arrival != null) {
      arrival.received(part.readableBytes());
    }
    if (received == null) {
      received = part;
      return;
    }
    try {
      if (part.readableBytes() > received.writableBytes()
          || received.refCnt() > 1
          || received.isReadOnly()) {
        grow(received.readableBytes() + part.readableBytes(), buffers);
      }
      received.writeBytes(part);
    } finally {
      part.release();
    }
  }

  /** Makes room for all of an admitted message; otherwise doubles the buffer. */
  private void grow(int needed, ByteBufAllocator buffers) {
    int room = isAdmitted() ? Math.max(needed, nextLength() + SPARE_BYTES) : doubled(needed);
    ByteBuf larger =
        room > MessageReader.LONG_BYTES
            ? MessageBuffers.allocate(buffers, room)
            : buffers.ioBuffer(room);
    larger.writeBytes(received);
    received.release();
    received = larger;
  }

  /** A message that has to wait stops within one read after its short part, and needs no more. */
  private static int doubled(int needed) {
    boolean readsAhead = needed > 2 * Arrival.SHORT_BYTES;
    return readsAhead ? 2 * needed : Math.max(needed, Math.min(2 * needed, Arrival.SHORT_BYTES));
  }

  private int nextLength() {
    return received.getIntLE(received.readerIndex());
  }

  private boolean isAdmitted() {
    return arrival != null && arrival.isAdmitted();
  }

  /** Whether a long message has its memory, and lacks bytes. */
  boolean awaitsRest() {
    return isAdmitted() && bytes() < nextLength();
  }

  /** Whether a message has all its bytes, and lacks the memory to be parsed. */
  boolean awaitsOnlyMemory() {
    return arrival != null && !arrival.isAdmitted() && bytes() >= nextLength();
  }

  /** Charges the buffer that stays here, as far as the next message has not paid for it. */
  void charge() {
    long covered = isAdmitted() ? nextLength() : 0;
    long now = received == null ? 0 : Math.max(0, received.capacity() - covered);
    memory.countReceived(now - charged);
    charged = now;
  }

  /**
   * The next complete message, or null. It shares the memory of this inbox, so it has to be parsed
   * before {@link #releaseMemory}.
   */
  ByteBuf next() throws MalformedMessage {
    if (received == null || received.readableBytes() < 4) {
      return null;
    }
    int length = nextLength();
    if (length < Header.BYTES || length > maxBytes) {
      throw new MalformedMessage("a message that says it has " + length + " bytes");
    }
    // a length alone gets no memory: it would cost a client nothing to hold up others
    if (arrival == null && bytes() >= Math.min(length, Arrival.SHORT_BYTES)) {
      askForMemory(length);
    }
    if (bytes() < length || (arrival != null && !arrival.isAdmitted())) {
      return null;
    }
    return received.readSlice(length);
  }

  private void askForMemory(int length) {
    int unpacked = MessageReader.unpackedBytes(received);
    if (Math.max(length, unpacked) > Arrival.SHORT_BYTES) {
      // unpacking copies the packed bytes; the copy that becomes the command is the operation's
      long unpacking = unpacked == 0 ? 0 : (long) length + Math.min(unpacked, maxBytes);
      arrival = memory.arriving(length + unpacking, onAdmitted);
    }
  }

  /**
   * Hands over the memory of the message that {@link #next} has just returned, to be ended when
   * that is parsed; null if it is short.
   */
  Arrival takeArrival() {
    Arrival taken = arrival;
    arrival = null;
    if (taken != null) {
      taken.complete();
    }
    return taken;
  }

  /** The beginning of the next message, which stays; null if fewer bytes have arrived. */
  ByteBuf peek(int bytes) {
    return bytes() < bytes ? null : received.slice(received.readerIndex(), bytes);
  }

  /** Drops the next message, also what has not arrived of it. */
  void skip(int length) {
    int here = Math.min(length, received.readableBytes());
    received.skipBytes(here);
    skipped = length - here;
  }

  /** Number of buffered bytes. */
  int bytes() {
    return received == null ? 0 : received.readableBytes();
  }

  /** Frees memory that is no longer needed. */
  void releaseMemory() {
    if (received != null && !received.isReadable()) {
      clear();
    }
  }

  /** Leaves the buffer of the last message to the caller, who has retained it. */
  void leave(ByteBufAllocator buffers) {
    int rest = received.readableBytes();
    if (rest <= SPARE_BYTES) {
      ByteBuf next = rest == 0 ? null : buffers.ioBuffer(rest).writeBytes(received);
      clear();
      received = next;
    }
  }

  /** Drops everything. */
  void clear() {
    if (received != null) {
      received.release();
      received = null;
    }
    if (arrival != null) {
      takeArrival().end();
    }
  }
}
