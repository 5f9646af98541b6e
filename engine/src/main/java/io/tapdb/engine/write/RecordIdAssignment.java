// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.VersionStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives the new documents of a plan their record ids, and refuses a plan that would give two
 * documents the same one. Every plan passes here before any of it is logged. Lane only.
 *
 * <p>An insert comes with 0 or a provisional id and gets the next one of its collection, or it is a
 * copy that keeps its origin's id, which must be free.
 */
final class RecordIdAssignment {
  private record Place(int table, long recordId) {}

  private final VersionStore store;
  private final List<WritePlan.Step> steps;

  /** The table of the last insert, and its largest record id so far. */
  private int table = -1;

  private long last;

  // Most plans insert into one collection, in order, and need none of these maps.
  private Map<Integer, Long> lastOfOtherTables;
  private Map<Long, Long> finalOfProvisional;

  /** Whether a record has a document after the steps before {@link #noted}, if they wrote it. */
  private Map<Place, Boolean> occupied;

  private int noted;

  private RecordIdAssignment(VersionStore store, List<WritePlan.Step> steps) {
    this.store = store;
    this.steps = steps;
  }

  /**
   * Makes all record ids of a plan final.
   *
   * @throws TapdbException if the plan must not be committed
   */
  static void assign(WritePlan plan, VersionStore store) {
    if (!plan.needsRecordIds()) {
      return;
    }
    RecordIdAssignment ids = new RecordIdAssignment(store, plan.steps());
    for (int step = 0; step < ids.steps.size(); step++) {
      if (ids.steps.get(step) instanceof WritePlan.DocumentStep document) {
        ids.assign(document.write(), step);
      }
    }
  }

  /** Whether it changes a stored document, whose record id is valid. */
  static boolean isFinal(DocumentWrite write) {
    return write.before() != null
        && write.recordId() > 0
        && write.recordId() < Transaction.FIRST_PROVISIONAL_ID;
  }

  private void assign(DocumentWrite write, int step) {
    long given = write.recordId();
    boolean isNew = write.before() == null;
    if (given >= Transaction.FIRST_PROVISIONAL_ID) {
      finalOfProvisional = finalOfProvisional == null ? new HashMap<>() : finalOfProvisional;
      if (isNew == finalOfProvisional.containsKey(given)) {
        throw refusal(write, isNew ? "is given twice" : "is of no document");
      }
      write.assign(finalOfProvisional.computeIfAbsent(given, first -> next(write)));
    } else if (given == 0 && isNew) {
      write.assign(next(write));
    } else if (given <= 0) {
      throw refusal(write, "is not valid; validate the collection");
    } else if (isNew) {
      turnTo(write);
      if (given <= last && isOccupied(given, step)) {
        throw refusal(write, "is that of another document");
      }
      last = Math.max(last, given);
    }
  }

  private long next(DocumentWrite write) {
    turnTo(write);
    return ++last;
  }

  private void turnTo(DocumentWrite write) {
    int wanted = write.collection().recordTable();
    if (wanted == table) {
      return;
    }
    long stored = store.totals(wanted).lastRecordId();
    if (table != -1) {
      lastOfOtherTables = lastOfOtherTables == null ? new HashMap<>() : lastOfOtherTables;
      lastOfOtherTables.put(table, last);
      stored = lastOfOtherTables.getOrDefault(wanted, stored);
    }
    table = wanted;
    last = stored;
  }

  private boolean isOccupied(long recordId, int step) {
    occupied = occupied == null ? new HashMap<>() : occupied;
    for (; noted < step; noted++) {
      if (steps.get(noted) instanceof WritePlan.DocumentStep document) {
        DocumentWrite write = document.write();
        occupied.put(
            new Place(write.collection().recordTable(), write.recordId()), write.after() != null);
      }
    }
    Boolean inPlan = occupied.get(new Place(table, recordId));
    if (inPlan != null) {
      return inPlan;
    }
    try (Snapshot now = store.open()) {
      return now.record(table, recordId) != null;
    }
  }

  private static TapdbException refusal(DocumentWrite write, String why) {
    return new TapdbException(
        ErrorCode.DATA_CORRUPTION_DETECTED,
        "nothing was written, because the record id "
            + write.recordId()
            + " in "
            + write.collection().namespace()
            + " "
            + why);
  }
}
