// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.column.LocatorPage;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * How the stable store holds a time series collection. The first byte of a key says what it is of:
 *
 * <ol start="0">
 *   <li>a {@link Block}, by its fence;
 *   <li>a series, by its number: how many blocks use the number, and the key of the series. Number
 *       0 holds the last number that was given;
 *   <li>a {@link LocatorPage}, by its number.
 * </ol>
 *
 * @param reading how {@link #blocks} reads
 */
record SeriesTable(StableSnapshot state, int id, Reading reading) {
  /** The scans of a {@link StableSnapshot}; {@code ONCE} only goes forward. */
  enum Reading {
    CACHED,
    ONCE,
    FROM_MEMORY
  }

  /** After every series. */
  static final byte[] LAST_FENCE = {(byte) 0xff};

  private static final byte BLOCKS = 0;
  private static final byte SERIES = 1;
  private static final byte PAGES = 2;

  SeriesTable(StableSnapshot state, int id) {
    this(state, id, Reading.CACHED);
  }

  static byte[] blockKey(byte[] fence) {
    return ByteBuffer.allocate(1 + fence.length).put(BLOCKS).put(fence).array();
  }

  /** The smallest key that the block for a measurement can have. */
  static byte[] blockKeyAfter(byte[] key) {
    return ByteBuffer.allocate(2 + key.length).put(BLOCKS).put(key).array();
  }

  static byte[] fence(byte[] blockKey) {
    return Arrays.copyOfRange(blockKey, 1, blockKey.length);
  }

  static byte[] seriesKey(long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(SERIES).putLong(number).array();
  }

  /** Null if no block is left. */
  static byte[] seriesValue(int blocks, byte[] series) {
    return blocks == 0
        ? null
        : ByteBuffer.allocate(Integer.BYTES + series.length).putInt(blocks).put(series).array();
  }

  static byte[] pageKey(long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(PAGES).putLong(number).array();
  }

  /** The blocks from the one for a key on, or all if that is null. */
  EntryCursor blocks(byte[] from, boolean reverse) {
    KeyRange range = new KeyRange(from == null ? null : blockKeyAfter(from), seriesKey(0));
    return switch (reading) {
      case CACHED -> state.scan(id, range, reverse);
      case ONCE -> state.scanOnce(id, range);
      case FROM_MEMORY -> state.scanFromMemory(id, range, reverse);
    };
  }

  long lastSeriesNumber() {
    byte[] value = state.get(id, seriesKey(0));
    return value == null ? 0 : Tables.recordId(value);
  }

  int blocksOf(long seriesNumber) {
    return ByteBuffer.wrap(storedSeries(seriesNumber)).getInt();
  }

  byte[] series(long number) {
    byte[] value = storedSeries(number);
    return Arrays.copyOfRange(value, Integer.BYTES, value.length);
  }

  private byte[] storedSeries(long number) {
    byte[] value = state.get(id, seriesKey(number));
    if (value == null) {
      throw new DamagedDataException("table " + id + " lacks series " + number);
    }
    return value;
  }

  LocatorPage page(long number) {
    byte[] value = state.get(id, pageKey(number));
    return value == null ? LocatorPage.EMPTY : new LocatorPage(value);
  }

  /** The pages with the records of a range. */
  EntryCursor pages(KeyRange records, boolean reverse) {
    return state.scan(
        id,
        new KeyRange(
            pageKey(records.low() == null ? 0 : pageOf(records.low())),
            records.high() == null ? null : pageKey(pageOf(records.high()) + 1)),
        reverse);
  }

  private static long pageOf(byte[] bound) {
    return LocatorPage.numberOf(Tables.recordId(Arrays.copyOf(bound, Long.BYTES)));
  }
}
