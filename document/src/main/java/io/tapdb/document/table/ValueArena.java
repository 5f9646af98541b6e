// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.table;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.ArrayList;
import java.util.List;

/** Copies of values, each with a number of the caller's, one after the other in chunks. */
public final class ValueArena {
  /** What a value usually takes beside its bytes: its type, and that number in groups of 7 bits. */
  public static final int OVERHEAD_BYTES = 4;

  private static final int CHUNK_SHIFT = 16;
  private static final int CHUNK_BYTES = 1 << CHUNK_SHIFT;
  private static final int MAX_HEADER_BYTES = 11;

  /** A longer value gets a chunk of its own, so that little of the others stays empty. */
  private static final int MAX_SHARED_BYTES = CHUNK_BYTES / 16;

  private final List<byte[]> chunks = new ArrayList<>();
  private byte[] open = {};
  private int openNumber;
  private int used;

  /** Copies a value, and returns its address, which is not negative. */
  public long add(Value value, long tag) {
    int room = MAX_HEADER_BYTES + value.length();
    if (room > MAX_SHARED_BYTES) {
      chunks.add(LargeBuffers.allocate(room));
      write(value, tag, chunks.getLast(), 0);
      return (chunks.size() - 1L) << CHUNK_SHIFT;
    }
    if (used + room > open.length) {
      open = new byte[Math.clamp(2L * open.length, 2 * room, CHUNK_BYTES)];
      openNumber = chunks.size();
      chunks.add(open);
      used = 0;
    }
    long address = (long) openNumber << CHUNK_SHIFT | used;
    used = write(value, tag, open, used);
    return address;
  }

  private static int write(Value value, long tag, byte[] chunk, int from) {
    int at = from;
    long rest = tag;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      chunk[at++] = (byte) (rest | 0x80);
    }
    chunk[at++] = (byte) rest;
    chunk[at++] = value.type();
    System.arraycopy(value.bytes(), value.offset(), chunk, at, value.length());
    return at + value.length();
  }

  /** The value at an address, which keeps its chunk alive. */
  public Value value(long address) {
    byte[] chunk = chunks.get((int) (address >>> CHUNK_SHIFT));
    int at = (int) address & (CHUNK_BYTES - 1);
    while (chunk[at] < 0) {
      at++;
    }
    byte type = chunk[at + 1];
    return type == BsonTypes.MISSING
        ? Value.MISSING
        : Value.of(type, chunk, at + 2, FieldCursor.sizeOf(type, chunk, at + 2));
  }

  /** The number that was added with the value at an address. */
  public long tag(long address) {
    byte[] chunk = chunks.get((int) (address >>> CHUNK_SHIFT));
    long tag = 0;
    for (int at = (int) address & (CHUNK_BYTES - 1), shift = 0; ; at++, shift += 7) {
      tag |= (chunk[at] & 0x7fL) << shift;
      if (chunk[at] >= 0) {
        return tag;
      }
    }
  }
}
