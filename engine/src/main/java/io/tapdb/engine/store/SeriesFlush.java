// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.column.Block;
import io.tapdb.engine.column.BlockMerge;
import io.tapdb.engine.column.LocatorPage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Turns the changed measurements of one flush into the entries of a {@link SeriesTable}, in key
 * order. It holds a few blocks at a time, and the place of each changed record.
 */
final class SeriesFlush implements EntryCursor, BlockMerge.Output {
  private record Entry(byte[] key, byte[] value) {}

  /** By how many the blocks of a series have changed. */
  private record Use(byte[] series, int more) {
    Use plus(Use other) {
      return more + other.more == 0 ? null : new Use(series, more + other.more);
    }
  }

  private final EntryCursor changes;
  private final SeriesTable table;
  private final EntryCursor blocks;
  private final long lastStoredNumber;
  private final Deque<Entry> ready = new ArrayDeque<>();
  private final NavigableMap<Long, Use> uses = new TreeMap<>();
  private final List<LocatorPage.Place> places = new ArrayList<>();
  private long lastNumber;
  private BlockMerge merge;
  private boolean merged;
  private int located;
  private Entry entry;

  SeriesFlush(EntryCursor changes, SeriesTable table) {
    this.changes = changes;
    this.table = table;
    this.lastStoredNumber = table.lastSeriesNumber();
    this.lastNumber = lastStoredNumber;
    this.blocks = table.blocks(null, false);
  }

  @Override
  public boolean next() {
    while (ready.isEmpty() && !merged) {
      if (changes.next()) {
        mergeFor(changes.key()).put(changes.key(), changes.value());
      } else {
        endBlocks();
      }
    }
    if (!ready.isEmpty()) {
      entry = ready.remove();
    } else if (!uses.isEmpty()) {
      entry = nextSeries();
    } else {
      entry = located < places.size() ? nextPage() : null;
    }
    return entry != null;
  }

  private BlockMerge mergeFor(byte[] key) {
    if (merge == null || !merge.covers(key)) {
      finishMerge();
      blocks.seek(SeriesTable.blockKeyAfter(key));
      merge =
          blocks.next()
              ? new BlockMerge(new Block(blocks.value()), SeriesTable.fence(blocks.key()), this)
              : new BlockMerge(null, SeriesTable.LAST_FENCE, this);
    }
    return merge;
  }

  private void finishMerge() {
    if (merge != null) {
      merge.finish();
    }
  }

  private void endBlocks() {
    finishMerge();
    merged = true;
    places.sort(null);
    if (lastNumber != lastStoredNumber) {
      ready.add(new Entry(SeriesTable.seriesKey(0), Tables.recordKey(lastNumber)));
    }
  }

  private Entry nextSeries() {
    long number = uses.firstKey();
    Use use = uses.remove(number);
    int before = number > lastStoredNumber ? 0 : table.blocksOf(number);
    return new Entry(
        SeriesTable.seriesKey(number), SeriesTable.seriesValue(before + use.more(), use.series()));
  }

  private Entry nextPage() {
    int first = located;
    long number = LocatorPage.numberOf(places.get(first).recordId());
    while (located < places.size()
        && LocatorPage.numberOf(places.get(located).recordId()) == number) {
      located++;
    }
    return new Entry(
        SeriesTable.pageKey(number), table.page(number).with(places.subList(first, located)));
  }

  @Override
  public void block(byte[] fence, byte[] block) {
    ready.add(new Entry(SeriesTable.blockKey(fence), block));
  }

  @Override
  public long newSeriesNumber() {
    return ++lastNumber;
  }

  @Override
  public void countBlocks(long seriesNumber, byte[] series, int more) {
    uses.merge(seriesNumber, new Use(series, more), Use::plus);
  }

  @Override
  public void locate(LocatorPage.Place place) {
    places.add(place);
  }

  @Override
  public byte[] key() {
    return entry.key();
  }

  @Override
  public byte[] value() {
    return entry.value();
  }

  @Override
  public void seek(byte[] bound) {
    throw new UnsupportedOperationException("a flush takes every entry");
  }

  @Override
  public void close() {
    blocks.close();
    changes.close();
  }
}
