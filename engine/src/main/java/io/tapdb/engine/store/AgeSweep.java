// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.function.IntPredicate;

/**
 * Finds the {@link AgeMarks} whose records are all gone, so that marks do not outgrow a collection
 * that is capped, expires or serves as a queue. It goes round the marks of a store in small steps.
 * Each member sweeps for itself: removing such a mark changes no record's age.
 *
 * <p>Used by one thread at a time.
 */
public final class AgeSweep {
  /** A step ends after so many marks that are still needed. */
  private static final int MAX_KEPT = 2000;

  private static final int MAX_RETIRED = 50_000;

  private final VersionStore store;

  /** Where the next step begins; null at the start of a round. */
  private byte[] next;

  private int kept;
  private int retired;

  public AgeSweep(VersionStore store) {
    this.store = store;
  }

  /**
   * Takes one step, unless the marks that the last one found still wait for their removal.
   *
   * @param exists whether a record table belongs to a collection in the snapshot
   */
  public void step(Snapshot snapshot, IntPredicate exists) {
    if (store.ages().hasRetired()) {
      return;
    }
    kept = 0;
    retired = 0;
    while (hasTime()) {
      try (EntryCursor marks = snapshot.scan(Tables.AGES, new KeyRange(next, null), false)) {
        if (!marks.next()) {
          next = null;
          return;
        }
        int table = Tables.table(marks.key());
        byte[] rest = exists.test(table) ? sweep(snapshot, marks) : sweepDropped(snapshot, marks);
        next = rest == null ? AgeMarks.key(table + 1, 0) : rest;
      }
    }
  }

  private boolean hasTime() {
    return kept < MAX_KEPT && retired < MAX_RETIRED;
  }

  /**
   * Sweeps one collection from the mark on which the cursor stands. Its last mark always stays,
   * because it also holds for records still to come.
   *
   * @return the key at which it stopped, or null at the end of the collection
   */
  private byte[] sweep(Snapshot snapshot, EntryCursor marks) {
    byte[] mark = marks.key();
    int table = Tables.table(mark);
    CollectionTotals totals = snapshot.totals(table);
    kept++;
    // a member that lacks documents of a collection in memory needs their marks when they return
    if (totals.records() == totals.lastRecordId()
        || HeldRecords.upTo(snapshot, table) != HeldRecords.ALL) {
      return null;
    }
    try (EntryCursor records = snapshot.scan(table, KeyRange.ALL, false)) {
      long found = 0;
      while (marks.next() && Tables.table(marks.key()) == table) {
        if (found < Tables.recordId(mark)) {
          records.seek(Tables.recordKey(Tables.recordId(mark)));
          found = records.next() ? Tables.recordId(records.key()) : Long.MAX_VALUE;
        }
        if (found < Tables.recordId(marks.key())) {
          kept++;
        } else {
          retire(mark, snapshot);
        }
        mark = marks.key();
        if (!hasTime()) {
          return mark;
        }
      }
    }
    return null;
  }

  private byte[] sweepDropped(Snapshot snapshot, EntryCursor marks) {
    int table = Tables.table(marks.key());
    do {
      if (!hasTime()) {
        return marks.key();
      }
      retire(marks.key(), snapshot);
    } while (marks.next() && Tables.table(marks.key()) == table);
    return null;
  }

  private void retire(byte[] mark, Snapshot snapshot) {
    store.ages().retire(new AgeMarks.Retired(mark, snapshot.timestamp()));
    retired++;
  }
}
