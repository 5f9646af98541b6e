// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.column.Block;
import io.tapdb.engine.column.Slice;
import java.util.Arrays;

/**
 * Iterates over the flushed measurements in a range of keys, block by block and series by series.
 */
final class StoredSlices implements AutoCloseable {
  private final SeriesTable table;
  private final boolean reverse;
  private final EntryCursor blocks;

  /** Finds the blocks to which a reverse scan jumps; opened at the first jump. */
  private EntryCursor upwards;

  private KeyRange range;
  private Runnable whileSkipping = () -> {};
  private Block block;
  private byte[] fence;

  /** How many series of the block are still to come. */
  private int left;

  private boolean ended;

  StoredSlices(SeriesTable table, KeyRange range, boolean reverse) {
    this.table = table;
    this.range = range;
    this.reverse = reverse;
    this.blocks = table.blocks(range.low(), reverse);
  }

  /** Null after the last. */
  Slice next() {
    while (!ended) {
      if (left == 0) {
        ended = range.isEmpty() || !(reverse ? previousBlock() : nextBlock());
        continue;
      }
      left--;
      Slice inside = clip(block.slice(reverse ? left : block.seriesCount() - 1 - left));
      if (inside != null) {
        return inside;
      }
    }
    return null;
  }

  /** What is left of a slice in the range; null for nothing. */
  Slice clip(Slice slice) {
    return slice.part(
        range.low() == null ? 0 : slice.rowsBefore(range.low()),
        range.high() == null ? slice.size() : slice.rowsBefore(range.high()));
  }

  private boolean nextBlock() {
    if ((fence != null && range.high() != null && Arrays.compareUnsigned(fence, range.high()) >= 0)
        || !step()) {
      return false;
    }
    if (range.low() != null && Arrays.compareUnsigned(fence, range.low()) <= 0) {
      blocks.seek(SeriesTable.blockKeyAfter(range.low()));
      if (!step()) {
        return false;
      }
    }
    read(blocks);
    return true;
  }

  /** A fence is an upper bound, so the block for the end of the range has to be sought upwards. */
  private boolean previousBlock() {
    if (!step()) {
      return false;
    }
    read(blocks);
    if (range.high() == null || block.slice(0).rowsBefore(range.high()) > 0) {
      return true;
    }
    if (upwards == null) {
      upwards = table.blocks(range.low(), false);
      upwards.whileSkipping(whileSkipping);
    }
    upwards.seek(SeriesTable.blockKeyAfter(range.high()));
    if (upwards.next()) {
      read(upwards);
      blocks.seek(upwards.key());
    }
    return true;
  }

  private boolean step() {
    boolean found = blocks.next();
    // a key costs a native call, and only a forward scan with bounds compares fences
    boolean compares = !reverse && (range.low() != null || range.high() != null);
    fence = found && compares ? SeriesTable.fence(blocks.key()) : null;
    return found;
  }

  private void read(EntryCursor from) {
    block = new Block(from.value());
    left = block.seriesCount();
  }

  /** As {@link EntryCursor#seek}. */
  void seek(byte[] bound) {
    range = range.from(bound, reverse);
  }

  void whileSkipping(Runnable check) {
    whileSkipping = check;
    blocks.whileSkipping(check);
  }

  @Override
  public void close() {
    blocks.close();
    if (upwards != null) {
      upwards.close();
    }
  }
}
