// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.session.SessionHead;
import io.tapdb.engine.session.SessionTable;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.VersionStore;
import java.util.Map;

/**
 * Checks whether anything that a plan relies on has changed since it was made. Only the lane calls
 * it, so the answer stays true until the plan is committed.
 */
final class Conflicts {
  private final VersionStore store;

  Conflicts(VersionStore store) {
    this.store = store;
  }

  /**
   * Looks for a change that the plan did not see.
   *
   * @param now the current catalog
   * @param reservation the one under which the plan was made, or null. What it covers is not looked
   *     up: after a flush the store would report it as changed, and a slow write could never
   *     succeed
   */
  boolean hasConflict(WritePlan plan, Catalog now, WriteReservation reservation) {
    if ((plan.changesDefinitions() || plan.link() != null)
        && now.version() != plan.catalogVersion()) {
      return true;
    }
    if (plan.link() != null && LinkRows.changedSince(store, plan.link().link(), plan.timestamp())) {
      return true;
    }
    if (Long.compareUnsigned(now.cluster().version(), plan.timestamp()) > 0
        || Long.compareUnsigned(now.writeBlock().version(), plan.timestamp()) > 0) {
      // a database may have become read-only, or have been taken over
      return true;
    }
    for (int table : plan.emptyTables()) {
      if (store.totals(table).records() > 0) {
        return true;
      }
    }
    for (Map.Entry<Integer, CollectionTotals> relied : plan.totals().entrySet()) {
      if (!store.totals(relied.getKey()).equals(relied.getValue())) {
        return true;
      }
    }
    boolean quiet = store.published().timestamp() == plan.timestamp();
    if (!quiet
        && plan.session() != null
        && (reservation == null || !reservation.covers(plan.session()))
        && changed(plan.session(), plan)) {
      return true;
    }
    CollectionEntry checked = null;
    boolean untouched = false;
    for (WritePlan.Step step : plan.steps()) {
      boolean safe =
          quiet || plan.isCoveredByIntents() || (reservation != null && reservation.covers(step));
      if (step instanceof WritePlan.DocumentStep document) {
        CollectionEntry collection = document.write().collection();
        if (!quiet && collection != checked && !plan.changesDefinitions()) {
          if (isOutdated(collection, now)) {
            return true;
          }
          checked = collection;
          untouched = plan.commit() != null && isUntouched(collection, plan.timestamp());
        }
        if ((!safe && !untouched && changed(document.write(), plan.timestamp()))
            || hasFilledKey(document.write())) {
          return true;
        }
      } else if (!quiet
          && step instanceof WritePlan.FillStep fill
          && (isOutdated(fill, now) || (!safe && changed(fill, plan)))) {
        return true;
      } else if (!quiet
          && step instanceof WritePlan.RemovalStep removal
          && changed(removal.session(), plan)) {
        return true;
      }
    }
    return false;
  }

  /** Saves the lane a lookup for each document of a transaction, which cannot come in parts. */
  private boolean isUntouched(CollectionEntry collection, long since) {
    return Long.compareUnsigned(store.totals(collection.recordTable()).changed(), since) <= 0;
  }

  private boolean changed(SessionHead session, WritePlan plan) {
    return SessionTable.changedSince(store, session.session(), plan.timestamp());
  }

  private static boolean isOutdated(CollectionEntry planned, Catalog now) {
    CollectionEntry present = now.find(planned.uuid());
    return present == null || present.version() != planned.version();
  }

  private static boolean isOutdated(WritePlan.FillStep fill, Catalog now) {
    CollectionEntry collection = now.find(fill.collection().uuid());
    return collection == null
        || fill.index() >= collection.indexes().size()
        || collection.indexes().get(fill.index()).table() != fill.table();
  }

  /** Whether others have written what a write relies on since that timestamp. */
  boolean changed(DocumentWrite write, long since) {
    if (write.before() != null
        && store.recordChangedSince(write.collection().recordTable(), write.recordId(), since)) {
      return true;
    }
    for (KeyChange key : write.keys()) {
      if (key.isUnique() && store.prefixChangedSince(key.table(), key.prefix(), since)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a unique index that is being built already has such a key. Filled keys get no new
   * timestamp, so the other checks do not notice them.
   */
  private boolean hasFilledKey(DocumentWrite write) {
    for (IndexEntry index : write.collection().indexes()) {
      if (index.building() && index.unique() && hasAnyKey(index, write)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasAnyKey(IndexEntry index, DocumentWrite write) {
    try (Snapshot snapshot = store.open()) {
      for (KeyChange key : write.keys()) {
        if (key.isUnique()
            && key.table() == index.table()
            && snapshot.hasPrefix(key.table(), key.prefix())) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether keys to fill in are outdated. If the record has changed since, the write that changed
   * it has also updated the index.
   */
  private boolean changed(WritePlan.FillStep fill, WritePlan plan) {
    for (long recordId : fill.recordIds()) {
      if (store.recordChangedSince(fill.collection().recordTable(), recordId, plan.timestamp())) {
        return true;
      }
    }
    return false;
  }
}
