// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.Doc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;

/**
 * The places of the rows of a sliding window in the order of a {@link GroupFunction.Ranking}, so
 * that a result reads only the rows that decide it.
 */
final class RankedRows {
  private static final int ENTRY_BYTES = 128;

  private record Entry(byte[] key, long index, Partition.Reader place) {}

  private final Partition partition;
  private final GroupFunction.Ranking ranking;
  private final Deque<Entry> byIndex = new ArrayDeque<>();
  private final TreeSet<Entry> ranked;
  private long bytes;

  RankedRows(Partition partition, GroupFunction.Ranking ranking) {
    this.partition = partition;
    this.ranking = ranking;
    Comparator<Entry> byKey = Comparator.comparing(Entry::key, Arrays::compareUnsigned);
    Comparator<Entry> byAge = Comparator.comparingLong(Entry::index);
    this.ranked =
        new TreeSet<>(
            (ranking.descending() ? byKey.reversed() : byKey)
                .thenComparing(
                    ranking.ties() == GroupFunction.Ties.LATER ? byAge.reversed() : byAge));
  }

  /** Adds the next row. If it does not fit, returns false, and this must not be used any more. */
  boolean add(Doc row, Partition.Reader place) {
    byte[] key = ranking.key().apply(row, partition.variables());
    if (key == null) {
      return true;
    }
    if (!partition.tryHoldOptional(key.length + ENTRY_BYTES)) {
      partition.releaseOptional(bytes);
      return false;
    }
    bytes += key.length + ENTRY_BYTES;
    Entry entry = new Entry(key, place.index(), place);
    byIndex.add(entry);
    ranked.add(entry);
    return true;
  }

  void removeBefore(long index) {
    while (!byIndex.isEmpty() && byIndex.getFirst().index() < index) {
      Entry oldest = byIndex.removeFirst();
      ranked.remove(oldest);
      bytes -= oldest.key().length + ENTRY_BYTES;
      partition.releaseOptional(oldest.key().length + ENTRY_BYTES);
    }
  }

  /** The rows that decide the result, in the order of the partition. */
  List<Partition.Reader> deciding() {
    List<Partition.Reader> places = new ArrayList<>();
    Entry entry = ranked.isEmpty() ? null : ranked.first();
    while (entry != null && places.size() < ranking.count()) {
      partition.variables().meter().pass(entry.key().length);
      places.add(entry.place());
      boolean skipsTies = ranking.ties() == GroupFunction.Ties.ONLY_EARLIEST;
      entry = ranked.higher(skipsTies ? new Entry(entry.key(), Long.MAX_VALUE, null) : entry);
    }
    places.sort(Comparator.comparingLong(Partition.Reader::index));
    return places;
  }
}
