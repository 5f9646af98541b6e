// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.util.Arrays;

/**
 * Merges changed measurements into one block, and makes any number of blocks of the result.
 *
 * <p>A block has the keys from the <i>fence</i> of the block before it up to its own, which is
 * exclusive. The last new block keeps the fence of the old one, so no neighbour has to change.
 */
public final class BlockMerge {
  /** Takes the results. */
  public interface Output {
    /** A block in the order of the fences; null if none is left. */
    void block(byte[] fence, byte[] block);

    /** A number that no series has had; not 0. */
    long newSeriesNumber();

    /** That many more blocks know a series by that number. */
    void countBlocks(long seriesNumber, byte[] series, int more);

    /** A record has entered or left a block. */
    void locate(LocatorPage.Place place);
  }

  private final Block old;
  private final byte[] fence;
  private final Output output;
  private final BlockCutter cutter;

  /** The series of the old block that is next, and what is left of it; null after the last. */
  private int index = -1;

  private Slice rest;
  private byte[] lastSeries;
  private long lastNumber;

  /** Begins a merge; the block is null if there is none for these keys. */
  public BlockMerge(Block old, byte[] fence, Output output) {
    this.old = old;
    this.fence = fence;
    this.output = output;
    this.cutter = new BlockCutter(output);
    nextSeries();
  }

  public boolean covers(byte[] key) {
    return Arrays.compareUnsigned(key, fence) < 0;
  }

  /** Takes the next change in key order; a null document removes the key, if it is there. */
  public void put(byte[] key, byte[] document) {
    while (rest != null) {
      int before = rest.rowsBefore(key);
      if (before == 0) {
        break;
      }
      keep(before);
    }
    boolean exists = rest != null && Arrays.equals(rest.key(0), key);
    if (document != null) {
      Slice row = Slice.of(key, document);
      add(row, numberOf(row.series()));
    }
    if (exists) {
      pass(1);
    }
    if (exists == (document == null)) {
      output.locate(
          new LocatorPage.Place(
              SeriesKey.recordId(key),
              exists ? LocatorPage.NOWHERE : lastNumber,
              SeriesKey.time(key)));
    }
  }

  public void finish() {
    while (rest != null) {
      keep(rest.size());
    }
    if (lastSeries != null) {
      cutter.finish(fence);
    } else if (old != null) {
      output.block(fence, null);
    }
  }

  private long numberOf(byte[] series) {
    if (Arrays.equals(series, lastSeries)) {
      return lastNumber;
    }
    return rest != null && Arrays.equals(series, rest.series())
        ? old.seriesNumber(index)
        : output.newSeriesNumber();
  }

  private void keep(int rows) {
    add(rest.part(0, rows), old.seriesNumber(index));
    pass(rows);
  }

  private void add(Slice slice, long number) {
    cutter.add(slice, number);
    lastSeries = slice.series();
    lastNumber = number;
  }

  private void pass(int rows) {
    rest = rest.part(rows, rest.size());
    if (rest == null) {
      nextSeries();
    }
  }

  private void nextSeries() {
    if (old != null && ++index < old.seriesCount()) {
      rest = old.slice(index);
      output.countBlocks(old.seriesNumber(index), rest.series(), -1);
    }
  }
}
