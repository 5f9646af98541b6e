// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.List;

/** Rows on disk, one after the other, found by their position in bytes. */
public final class SpilledRows implements AutoCloseable {
  private static final int BLOCK_BYTES = 16 << 10;
  private static final int CACHED_BLOCKS = 32;

  /** The most that {@link #heldBytes} can be. */
  public static final int MAX_HELD_BYTES = CACHED_BLOCKS * BLOCK_BYTES;

  private final Scratch scratch;
  private final long start;
  private long size;

  /** Blocks by their position in the file, the least recently used first. */
  private final LinkedHashMap<Long, byte[]> blocks = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Creates an empty file of rows.
   *
   * @param start the position of the first row to be appended
   */
  public SpilledRows(Scratch scratch, long start) {
    this.scratch = scratch;
    this.start = start;
  }

  public void append(List<Doc> rows) {
    // the last block grows
    blocks.remove(size - size % BLOCK_BYTES);
    ByteBuffer buffer = ByteBuffer.allocate(BLOCK_BYTES);
    for (Doc row : rows) {
      if (row.length() > buffer.remaining()) {
        scratch.append(buffer.array(), 0, buffer.position());
        buffer.clear();
      }
      if (row.length() > BLOCK_BYTES) {
        scratch.append(row.bytes(), row.offset(), row.length());
      } else {
        buffer.put(row.bytes(), row.offset(), row.length());
      }
      size += row.length();
    }
    scratch.append(buffer.array(), 0, buffer.position());
  }

  public Doc rowAt(long position) {
    return new Doc(read(position - start, lengthAt(position)));
  }

  public int lengthAt(long position) {
    return ByteBuffer.wrap(read(position - start, Integer.BYTES))
        .order(ByteOrder.LITTLE_ENDIAN)
        .getInt();
  }

  private byte[] read(long from, int length) {
    int inBlock = (int) (from % BLOCK_BYTES);
    if (inBlock + length > BLOCK_BYTES) {
      return scratch.read(from, length);
    }
    byte[] block =
        blocks.computeIfAbsent(
            from - inBlock, at -> scratch.read(at, (int) Math.min(BLOCK_BYTES, size - at)));
    if (blocks.size() > CACHED_BLOCKS) {
      blocks.pollFirstEntry();
    }
    return LargeBuffers.copyOfRange(block, inBlock, inBlock + length);
  }

  public long heldBytes() {
    return (long) blocks.size() * BLOCK_BYTES;
  }

  @Override
  public void close() {
    scratch.close();
  }
}
