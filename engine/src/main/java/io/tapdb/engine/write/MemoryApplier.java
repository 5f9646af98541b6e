// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.catalog.WriteMemory;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.HeldRecords;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Keeps {@link HeldRecords} up to date, and puts back documents that this member has lost. Used on
 * the lane only.
 *
 * <p>A member applies the log only to the records that it holds. It gets the next ones from another
 * member as of any recent entry, and brings them up to date with the entries that it has passed
 * over since it asked. So replication never waits for a refill.
 */
public final class MemoryApplier {
  /** The field of a {@code collMod} that empties a collection whose documents no member has. */
  public static final String EMPTIED = "emptied";

  private static final long MAX_PASSED_BYTES = 32 << 20;

  /**
   * What to ask another member for.
   *
   * @param after the record id after which documents are missing
   * @param since they must be as of this entry or a later one
   */
  public record Need(UUID collection, long after, OpTime since) {}

  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final Applier applier;
  private final Deque<ParsedLogEntry> passed = new ArrayDeque<>();
  private long passedBytes;
  private Need need;

  /** The entries of the needed collection after this timestamp are all in {@link #passed}. */
  private long passedSince;

  private boolean leavesOut;

  MemoryApplier(VersionStore store, CatalogHistory catalogs, Applier applier) {
    this.store = store;
    this.catalogs = catalogs;
    this.applier = applier;
  }

  /** Sets whether collections that entries create count as lost too, as in recovery at startup. */
  public void leaveOut(boolean out) {
    leavesOut = out;
  }

  /**
   * Called after a DDL operation; the collection is null before its creation and after its drop.
   */
  void defined(CollectionEntry before, CollectionEntry after, Doc command, OpTime opTime) {
    CollectionEntry collection = after == null ? before : after;
    if (collection == null || !collection.isInMemory()) {
      return;
    }
    boolean emptied = before != null && after != null && command.has(EMPTIED);
    if (emptied) {
      empty(collection, opTime);
      // its links have to copy again
      LinkRows.removeEnded(store, collection, null, opTime);
    }
    if (emptied || before == null || after == null) {
      HeldRecords.put(
          store,
          collection.recordTable(),
          after == null || leavesOut ? 0 : HeldRecords.ALL,
          opTime);
    }
  }

  private void empty(CollectionEntry collection, OpTime opTime) {
    for (int table : collection.tables()) {
      List<byte[]> keys = new ArrayList<>();
      try (Snapshot snapshot = store.openUnpublished();
          EntryCursor all = snapshot.scan(table, KeyRange.ALL, false)) {
        while (all.next()) {
          keys.add(all.key());
        }
      }
      keys.forEach(key -> store.put(table, key, opTime, null));
    }
    CollectionTotals totals = store.totals(collection.recordTable());
    store.count(collection.recordTable(), -totals.records(), -totals.bytes(), 0, 0);
  }

  /** Called for an entry about a record that this member does not hold. */
  void passedOver(ParsedLogEntry entry) {
    if (need == null || !need.collection().equals(entry.collection())) {
      return;
    }
    // a copy, since an operation may be a slice of a much larger entry
    passed.add(new ParsedLogEntry(entry.opTime(), entry.entry().detached()));
    passedBytes += entry.entry().length();
    while (passedBytes > MAX_PASSED_BYTES) {
      ParsedLogEntry oldest = passed.remove();
      passedBytes -= oldest.entry().length();
      passedSince = oldest.opTime().timestamp();
    }
  }

  /** Begins a round for the first collection that lacks documents; null if none does. */
  public Need nextNeed() {
    passed.clear();
    passedBytes = 0;
    need = null;
    try (Snapshot snapshot = store.open()) {
      for (CollectionEntry collection : catalogs.newest().having(Trait.IN_MEMORY)) {
        long upTo = HeldRecords.upTo(snapshot, collection.recordTable());
        if (upTo != HeldRecords.ALL) {
          need = new Need(collection.uuid(), upTo, store.published());
          passedSince = need.since().timestamp();
          break;
        }
      }
    }
    return need;
  }

  /**
   * Adds documents, which are not logged.
   *
   * @param part as of an entry that this member has applied
   * @return false if they came too late, or cannot be stored now
   */
  public boolean refill(Need asked, MemoryPart part) {
    CollectionEntry collection = catalogs.newest().find(asked.collection());
    OpTime now = store.published();
    if (!asked.equals(need)
        || collection == null
        || Long.compareUnsigned(part.at().timestamp(), passedSince) < 0
        || part.at().isAfter(now)
        || !store.room().forWrite()
        || heldUpTo(collection) != asked.after()) {
      return false;
    }
    Map<Long, Doc> documents = upToDate(part);
    if (failsBuild(collection, documents)) {
      return false;
    }
    documents.forEach((id, document) -> applier.refill(insert(collection, id, document), now));
    HeldRecords.put(store, collection.recordTable(), part.upTo(), now);
    store.publish(now);
    need = null;
    return true;
  }

  /** Whether an index that is being built refuses one of them, so that it will be given up. */
  private static boolean failsBuild(CollectionEntry collection, Map<Long, Doc> documents) {
    try {
      if (collection.indexes().stream().anyMatch(IndexEntry::building)) {
        documents.forEach((id, document) -> insert(collection, id, document));
      }
      return false;
    } catch (TapdbException refused) {
      return true;
    }
  }

  private static DocumentWrite insert(CollectionEntry collection, long id, Doc document) {
    return DocumentWrite.logged(collection, id, null, document, WriteMemory.NONE);
  }

  private long heldUpTo(CollectionEntry collection) {
    try (Snapshot snapshot = store.open()) {
      return HeldRecords.upTo(snapshot, collection.recordTable());
    }
  }

  private Map<Long, Doc> upToDate(MemoryPart part) {
    Map<Long, Doc> documents = new TreeMap<>(part.documents());
    for (ParsedLogEntry entry : passed) {
      if (entry.opTime().isAfter(part.at()) && entry.recordId() <= part.upTo()) {
        documents.compute(entry.recordId(), (id, before) -> EntryWrites.after(entry, before));
      }
    }
    return documents;
  }
}
