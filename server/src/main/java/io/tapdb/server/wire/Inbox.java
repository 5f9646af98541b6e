// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * The received bytes of one connection: hands out complete messages and keeps the beginning of the
 * next. Uses no memory while it is empty.
 */
final class Inbox {
  /** Larger messages count towards {@link IncompleteMessageLimit}. */
  private static final int SMALL_BYTES = 64 * 1024;

  private final int maxBytes;
  private final IncompleteMessageLimit unfinished;
  private final IncompleteMessageLimit.Receiver receiver;
  private ByteBuf received;
  private boolean counted;

  /** Bytes of a refused message that are still to come. */
  private int skipped;

  /**
   * An empty inbox.
   *
   * @param maxBytes maximum length of a message
   * @param unfinished the limit over all connections
   * @param receiver called if this message has to be dropped
   */
  Inbox(int maxBytes, IncompleteMessageLimit unfinished, IncompleteMessageLimit.Receiver receiver) {
    this.maxBytes = maxBytes;
    this.unfinished = unfinished;
    this.receiver = receiver;
  }

  /**
   * Adds received bytes.
   *
   * @throws MalformedMessage if there is no room for them
   */
  void add(ByteBuf part, ByteBufAllocator memory) throws MalformedMessage {
    if (skipped > 0) {
      int dropped = Math.min(skipped, part.readableBytes());
      part.skipBytes(dropped);
      skipped -= dropped;
    }
    if (received == null) {
      received = part;
    } else if (part.readableBytes() <= received.writableBytes()
        && received.refCnt() == 1
        && !received.isReadOnly()) {
      received.writeBytes(part);
      part.release();
    } else {
      grow(part, memory);
    }
    count();
  }

  /** Doubles the buffer, but at most to the length of the incoming message. */
  private void grow(ByteBuf part, ByteBufAllocator memory) {
    int needed = received.readableBytes() + part.readableBytes();
    int expected =
        received.readableBytes() < 4 ? needed : received.getIntLE(received.readerIndex());
    int room = Math.max(needed, Math.clamp(expected, 0, 2 * needed));
    ByteBuf larger = memory.ioBuffer(room);
    larger.writeBytes(received).writeBytes(part);
    part.release();
    received.release();
    received = larger;
  }

  private void count() throws MalformedMessage {
    if (received.capacity() <= SMALL_BYTES) {
      forget();
      return;
    }
    counted = unfinished.recordProgress(receiver, received.capacity());
    if (!counted) {
      throw new MalformedMessage("part of a message for which there is no room");
    }
  }

  private void forget() {
    if (counted) {
      unfinished.remove(receiver);
      counted = false;
    }
  }

  /** Records whether the connection is being read. */
  void isRead(boolean read) {
    if (counted && read) {
      unfinished.resume(receiver);
    } else if (counted) {
      unfinished.pause(receiver);
    }
  }

  /**
   * Whether the incomplete message has to be dropped, because it stalled and others need the room.
   */
  boolean isLate() {
    return counted && !unfinished.has(receiver);
  }

  /**
   * The next complete message, or null. It shares the memory of this inbox, so it has to be parsed
   * before {@link #releaseMemory}.
   */
  ByteBuf next() throws MalformedMessage {
    if (received == null || received.readableBytes() < 4) {
      return null;
    }
    int length = received.getIntLE(received.readerIndex());
    if (length < Header.BYTES || length > maxBytes) {
      throw new MalformedMessage("a message that says it has " + length + " bytes");
    }
    return received.readableBytes() < length ? null : received.readSlice(length);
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

  /** Hands over the last message and its memory to the caller. */
  void leave(ByteBufAllocator memory) {
    int rest = received.readableBytes();
    if (rest <= SMALL_BYTES) {
      ByteBuf next = rest == 0 ? null : memory.ioBuffer(rest).writeBytes(received);
      clear();
      received = next;
    }
  }

  /** Drops everything. */
  void clear() {
    if (received != null) {
      received.release();
      received = null;
      forget();
    }
  }
}
