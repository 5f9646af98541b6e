// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.column.Block;
import io.tapdb.engine.column.Fields;
import io.tapdb.engine.column.LocatorPage;
import io.tapdb.engine.column.SeriesKey;
import java.util.HashMap;
import java.util.Map;

/**
 * The flushed measurements of a collection by their record ids, as the oplog, indexes and links
 * know them. Used by one thread at a time.
 */
final class SeriesRecords {
  /**
   * What a scan keeps of the records that it will come to, with {@link #KEPT_BYTES} for each
   * besides its document.
   */
  private static final int MAX_AHEAD_BYTES = 4 << 20;

  private static final int KEPT_BYTES = 80;
  private static final int MIN_AHEAD = 256;

  private final int table;
  private final SeriesTable stored;
  private long pageNumber = -1;
  private LocatorPage page;

  /** The block and the row that were read last; the next record is often beside it. */
  private Block block;

  private int row;

  SeriesRecords(StableSnapshot state, int table) {
    this.table = table;
    this.stored = new SeriesTable(state, Tables.seriesOrder(table));
  }

  int table() {
    return table;
  }

  /** Null if there is none. */
  byte[] get(long recordId) {
    if (!moveTo(recordId)) {
      if (pageNumber != LocatorPage.numberOf(recordId)) {
        page = stored.page(LocatorPage.numberOf(recordId));
        pageNumber = LocatorPage.numberOf(recordId);
      }
      LocatorPage.Place place = page.find(recordId);
      if (place == null) {
        return null;
      }
      readBlock(place);
    }
    return block.document(row, Fields.ALL).toByteArray();
  }

  private boolean moveTo(long recordId) {
    for (int tried = 0; block != null && tried < block.size(); tried++) {
      row = row + 1 < block.size() ? row + 1 : 0;
      if (block.recordId(row) == recordId) {
        return true;
      }
    }
    return false;
  }

  private void readBlock(LocatorPage.Place place) {
    byte[] key = SeriesKey.of(stored.series(place.seriesNumber()), place.time(), place.recordId());
    try (EntryCursor blocks = stored.blocks(key, false)) {
      block = blocks.next() ? new Block(blocks.value()) : null;
    }
    if (!moveTo(place.recordId())) {
      throw new DamagedDataException(
          "no block of table " + stored.id() + " has record " + place.recordId());
    }
  }

  EntryCursor scan(KeyRange range, boolean reverse) {
    return new Walk(range, reverse);
  }

  /**
   * Series arrive in turns, so a block that is read for one record gives those of the next turns
   * too.
   */
  private final class Walk implements EntryCursor {
    private final boolean reverse;
    private final Map<Long, byte[]> ahead = new HashMap<>();
    private KeyRange range;
    private EntryCursor pages;
    private Runnable whileSkipping = () -> {};
    private LocatorPage current = LocatorPage.EMPTY;
    private int left;
    private LocatorPage.Place place;
    private byte[] value;
    private long passed;
    private long aheadBytes;

    Walk(KeyRange range, boolean reverse) {
      this.range = range;
      this.reverse = reverse;
    }

    @Override
    public boolean next() {
      do {
        if (left == 0 && !nextPage()) {
          return false;
        }
        left--;
        place = current.place(reverse ? left : current.size() - 1 - left);
      } while (!range.contains(key()));
      passed++;
      value = ahead.remove(place.recordId());
      aheadBytes -= value == null ? 0 : value.length + KEPT_BYTES;
      return true;
    }

    private boolean nextPage() {
      if (pages == null && !range.isEmpty()) {
        pages = stored.pages(range, reverse);
        pages.whileSkipping(whileSkipping);
      }
      current = pages != null && pages.next() ? new LocatorPage(pages.value()) : LocatorPage.EMPTY;
      left = current.size();
      return left > 0;
    }

    @Override
    public byte[] key() {
      return Tables.recordKey(place.recordId());
    }

    @Override
    public byte[] value() {
      if (value == null) {
        if (!moveTo(place.recordId())) {
          // only a scan that leaves a block has to keep its records
          keepAhead();
          readBlock(place);
        }
        value = block.document(row, Fields.ALL).toByteArray();
      }
      return value;
    }

    /** The longer the scan has gone on, the further it looks. */
    private void keepAhead() {
      long reach =
          Math.min(
              MIN_AHEAD + passed,
              MAX_AHEAD_BYTES / Math.max(KEPT_BYTES, aheadBytes / (ahead.size() + 1)));
      for (int i = 0; block != null && i < block.size() && aheadBytes < MAX_AHEAD_BYTES; i++) {
        long distance = (block.recordId(i) - place.recordId()) * (reverse ? -1 : 1);
        if (distance > 0 && distance <= reach && !ahead.containsKey(block.recordId(i))) {
          byte[] document = block.document(i, Fields.ALL).toByteArray();
          ahead.put(block.recordId(i), document);
          aheadBytes += document.length + KEPT_BYTES;
        }
      }
    }

    @Override
    public void seek(byte[] bound) {
      close();
      range = range.from(bound, reverse);
      left = 0;
      ahead.clear();
      aheadBytes = 0;
    }

    @Override
    public void whileSkipping(Runnable check) {
      whileSkipping = check;
    }

    @Override
    public void close() {
      if (pages != null) {
        pages.close();
        pages = null;
      }
    }
  }
}
