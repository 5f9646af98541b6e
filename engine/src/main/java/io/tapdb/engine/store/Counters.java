// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The document counts and sizes of all collections, by record table. Each has two values: one that
 * includes everything put, for the commit lane, and one for readers, as of the newest published
 * entry. Only the lane changes them; maintenance removes those of dropped collections.
 *
 * <p>Those who wait for a change of one collection are called by the lane, which looks at one field
 * of each collection that it has changed.
 */
final class Counters {
  /** The counts of one collection. */
  private static final class Counter {
    /** For the commit lane. */
    private CollectionTotals put;

    private boolean isAhead;

    private volatile CollectionTotals published;

    /** Called at the next change; null while nobody waits. */
    private volatile List<Runnable> waiting;

    Counter(CollectionTotals totals) {
      this.put = totals;
      this.published = totals;
    }
  }

  private final Map<Integer, Counter> counters = new ConcurrentHashMap<>();
  private final List<Counter> unpublished = new ArrayList<>();

  /** Sets the counts that the stable store holds. */
  void load(int recordTable, CollectionTotals totals) {
    counters.put(recordTable, new Counter(totals));
  }

  /** Loads the stored counts, and the notes of dropped tables that lie among them. */
  void loadAll(Snapshot stored, DroppedTables dropped) {
    try (EntryCursor rows = stored.scan(Tables.COUNTERS, KeyRange.ALL, false)) {
      while (rows.next()) {
        if (DroppedTables.isNote(rows.key())) {
          dropped.load(rows.key());
        } else {
          load(Tables.table(rows.key()), CollectionTotals.decode(rows.value(), stored.timestamp()));
        }
      }
    }
  }

  /** After the newest entry put; lane only. */
  CollectionTotals put(int recordTable) {
    Counter counter = counters.get(recordTable);
    return counter == null ? CollectionTotals.NONE : counter.put;
  }

  /** After the newest entry published, or one that is being published right now. */
  CollectionTotals published(int recordTable) {
    Counter counter = counters.get(recordTable);
    return counter == null ? CollectionTotals.NONE : counter.published;
  }

  /** Adds the changes of an operation of the entry with that timestamp; lane only. */
  void add(
      int recordTable, long records, long bytes, long recordId, long timestamp, int operation) {
    Counter counter = counter(recordTable);
    changed(counter);
    counter.put = counter.put.plus(records, bytes, recordId, timestamp, operation);
  }

  /** Notes the value of the last age mark of a collection; lane only. */
  void setInsertTime(int recordTable, long insertTime) {
    Counter counter = counter(recordTable);
    counter.put = counter.put.withInsertTime(insertTime);
  }

  private Counter counter(int recordTable) {
    Counter counter = counters.get(recordTable);
    return counter == null
        ? counters.computeIfAbsent(recordTable, table -> new Counter(CollectionTotals.NONE))
        : counter;
  }

  private void changed(Counter counter) {
    if (!counter.isAhead) {
      counter.isAhead = true;
      unpublished.add(counter);
    }
  }

  /** Notes that tables were dropped, for those who wait for a change; lane only. */
  void dropped(List<Integer> tables) {
    for (int table : tables) {
      Counter counter = counters.get(table);
      if (counter != null) {
        changed(counter);
      }
    }
  }

  /** Makes everything added so far visible to readers; {@link #call} must follow. Lane only. */
  void publish() {
    for (Counter counter : unpublished) {
      counter.published = counter.put;
      counter.isAhead = false;
    }
  }

  /** Calls those who wait for what has just been published; lane only. */
  void call() {
    for (Counter counter : unpublished) {
      if (counter.waiting != null) {
        List<Runnable> called;
        synchronized (counter) {
          called = counter.waiting == null ? List.of() : counter.waiting;
          counter.waiting = null;
        }
        called.forEach(Runnable::run);
      }
    }
    unpublished.clear();
  }

  /**
   * Calls back once at the next change of a collection.
   *
   * @return removes the callback
   */
  Runnable await(int recordTable, Runnable callback) {
    Counter counter = counter(recordTable);
    synchronized (counter) {
      List<Runnable> all = new ArrayList<>(counter.waiting == null ? List.of() : counter.waiting);
      all.add(callback);
      counter.waiting = all;
    }
    return () -> {
      synchronized (counter) {
        if (counter.waiting != null) {
          List<Runnable> left = new ArrayList<>(counter.waiting);
          left.remove(callback);
          counter.waiting = left.isEmpty() ? null : left;
        }
      }
    };
  }

  /** Removes the counts of dropped tables, which may include tables without counts. */
  void forget(List<Integer> tables) {
    tables.forEach(counters::remove);
  }
}
