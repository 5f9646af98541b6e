// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/**
 * Compares what a statement of a transaction relies on with the newest state: the documents that it
 * changes and the unique values that it adds.
 */
final class NewestState {
  private final VersionStore store;
  private final boolean memoryOnly;
  private final long timestamp;

  NewestState(VersionStore store, boolean memoryOnly) {
    this.store = store;
    this.memoryOnly = memoryOnly;
    this.timestamp = store.published().timestamp();
  }

  /** What has changed later than this has not been compared. */
  long timestamp() {
    return timestamp;
  }

  /** Whether nothing that the plan relies on has changed since the transaction's state. */
  boolean isSameFor(WritePlan plan, Transaction transaction) {
    long since = transaction.timestamp();
    if (timestamp == since) {
      return true;
    }
    try (Snapshot newest = store.open()) {
      if (memoryOnly) {
        newest.memoryOnly();
      }
      Set<Long> changed = new HashSet<>();
      for (WritePlan.Step step : plan.steps()) {
        if (step instanceof WritePlan.DocumentStep document) {
          DocumentWrite write = document.write();
          if (write.before() != null) {
            if (!isSame(write, since, newest, transaction)) {
              return false;
            }
            changed.add(write.recordId());
          }
        }
      }
      for (WritePlan.Step step : plan.steps()) {
        if (step instanceof WritePlan.DocumentStep document
            && !areFree(document.write(), since, newest, new Own(transaction, changed))) {
          return false;
        }
      }
      return true;
    }
  }

  /** The records that a transaction, or the plan to be added to it, has changed. */
  private record Own(Transaction transaction, Set<Long> changed) {
    boolean has(CollectionEntry collection, long recordId) {
      return changed.contains(recordId)
          || transaction.hasWritten(collection.recordTable(), recordId);
    }
  }

  private boolean isSame(
      DocumentWrite write, long since, Snapshot newest, Transaction transaction) {
    int table = write.collection().recordTable();
    if (transaction.hasWritten(table, write.recordId())
        || !store.recordChangedSince(table, write.recordId(), since)) {
      return true;
    }
    byte[] now = newest.record(table, write.recordId());
    return now != null && Arrays.equals(now, write.before().toByteArray());
  }

  /** Whether nobody else has taken a unique value meanwhile. */
  private boolean areFree(DocumentWrite write, long since, Snapshot newest, Own own) {
    for (KeyChange key : write.keys()) {
      if (key.isUnique()
          && !Transaction.isProvisionalTable(key.table())
          && store.prefixChangedSince(key.table(), key.prefix(), since)
          && isTaken(write.collection(), key, newest, own)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isTaken(
      CollectionEntry collection, KeyChange key, Snapshot newest, Own own) {
    if (Tables.kind(key.table()) == Tables.POINT) {
      byte[] holder = newest.get(key.table(), key.prefix());
      return holder != null && !own.has(collection, Tables.recordId(holder, 0));
    }
    try (EntryCursor found = newest.scan(key.table(), KeyRange.prefix(key.prefix()), false)) {
      while (found.next()) {
        if (!own.has(collection, Tables.recordId(found.key()))) {
          return true;
        }
      }
    }
    return false;
  }
}
