// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The keys that an index build has put into one memtable: a sorted run for each chunk of records,
 * merged when they are read.
 *
 * <p>They lie below the versions that writes give the same keys, whichever came first. That is
 * sound because writes maintain an index from the start of its build: if a write has touched a key
 * that is filled later, the last such write has put it.
 *
 * <p>One writer, many readers. Writes look into a unique index between any two chunks, while they
 * are planned and again on the commit lane. So a lookup takes no lock while few runs are unmerged,
 * and then merges only what takes a few milliseconds. A long backlog of runs is merged while the
 * write is planned, so the lane does not pay for it.
 */
final class FilledKeys {
  private static final int MAX_UNMERGED = 8;
  private static final int MAX_SHORT_MERGE_KEYS = 1 << 16;

  /** The timestamp of the first run. No query uses the index before the last one is there. */
  private final long timestamp;

  private final Queue<SortedRun> added = new ConcurrentLinkedQueue<>();
  private volatile List<SortedRun> merged = List.of();

  FilledKeys(long timestamp) {
    this.timestamp = timestamp;
  }

  void add(SortedRun run) {
    added.add(run);
  }

  /** A cursor for each run. A scan of everything is worth merging them all first. */
  List<EntryCursor> cursors(KeyRange range, boolean reverse) {
    List<SortedRun> runs = runs(range.low() == null && range.high() == null);
    return runs.stream().map(run -> run.cursor(range, reverse)).toList();
  }

  private List<SortedRun> runs(boolean asOne) {
    // in this order, because a merge publishes its result before it removes what it has merged
    List<SortedRun> runs = new ArrayList<>(added);
    int unmerged = runs.size();
    runs.addAll(merged);
    return (asOne ? runs.size() > 1 : unmerged > MAX_UNMERGED) ? merge(asOne) : runs;
  }

  /** Merges the added runs, together with all others or with those of a similar, small size. */
  private synchronized List<SortedRun> merge(boolean asOne) {
    List<SortedRun> kept = new ArrayList<>(merged);
    List<SortedRun> joined = new ArrayList<>(added);
    int taken = joined.size();
    long size = joined.stream().mapToLong(SortedRun::size).sum();
    while (!kept.isEmpty()
        && (asOne || kept.getLast().size() <= Math.min(2 * size, MAX_SHORT_MERGE_KEYS - size))) {
      size += kept.getLast().size();
      joined.add(kept.removeLast());
    }
    if (!joined.isEmpty()) {
      kept.add(joined.size() == 1 ? joined.getFirst() : SortedRun.merge(joined));
    }
    merged = kept;
    for (int i = 0; i < taken; i++) {
      added.remove();
    }
    return kept;
  }

  boolean isVisibleAt(long readTimestamp) {
    return Long.compareUnsigned(timestamp, readTimestamp) <= 0;
  }

  /** The filled version of a key, or null. */
  Version find(byte[] key) {
    for (SortedRun run : runs(false)) {
      Version filled = run.versionOf(key, timestamp);
      if (filled != null) {
        return filled;
      }
    }
    return null;
  }
}
