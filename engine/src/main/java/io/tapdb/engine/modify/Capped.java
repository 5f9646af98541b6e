// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.PlanBuilder;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Enforces the limits of a capped collection while one plan adds to it: the oldest documents are
 * deleted, with normal log entries, so that every member keeps the same documents.
 */
final class Capped {
  /** A document that this plan adds and may have to delete again. */
  private record Added(long recordId, Doc document) {}

  private final CollectionEntry collection;
  private final ReadView view;
  private final PlanBuilder plan;
  private final Deque<Added> added = new ArrayDeque<>();
  private long nextRecordId;
  private long records;
  private long bytes;
  private long lastRemoved;

  Capped(CollectionEntry collection, ReadView view, PlanBuilder plan) {
    this.collection = collection;
    this.view = view;
    this.plan = plan;
    CollectionTotals totals = view.snapshot().totals(collection.recordTable());
    this.records = totals.records();
    this.bytes = totals.bytes();
    // the new record ids are known in advance as long as the totals do not change
    this.nextRecordId = totals.lastRecordId() + 1;
    plan.relyOnTotals(collection, totals);
  }

  /**
   * Adds a document and deletes as many of the oldest as necessary.
   *
   * @throws TapdbException when it cannot be added; nothing is deleted then
   */
  void insert(Doc document) {
    Retention.checkRoom(collection, records, bytes, document);
    plan.insert(collection, document);
    added.add(new Added(nextRecordId++, document));
    records++;
    bytes += document.length();
    removeOldest();
  }

  /**
   * Deletes the oldest documents beyond the limits, at most that many.
   *
   * @return whether there are still too many
   */
  boolean trim(int max) {
    KeyRange all = KeyRange.ALL;
    try (EntryCursor oldest = view.snapshot().scanAndCache(collection.recordTable(), all, false)) {
      for (int i = 0; i < max && isOver() && !plan.isFull() && oldest.next(); i++) {
        remove(Tables.recordId(oldest.key()), new Doc(oldest.value()));
      }
    }
    return isOver();
  }

  /** The newest document stays, however large it is. */
  boolean isOver() {
    long max = collection.cappedDocuments();
    return (records > 1 && bytes > collection.cappedBytes()) || (max > 0 && records > max);
  }

  /** A large document can displace a million small ones; later plans remove the rest of them. */
  private boolean mustRemove() {
    return isOver() && !plan.isOverfull();
  }

  private void removeOldest() {
    if (!isOver()) {
      return;
    }
    KeyRange rest = new KeyRange(Tables.recordKey(lastRemoved + 1), null);
    try (EntryCursor oldest = view.snapshot().scanAndCache(collection.recordTable(), rest, false)) {
      while (mustRemove() && oldest.next()) {
        lastRemoved = Tables.recordId(oldest.key());
        remove(lastRemoved, new Doc(oldest.value()));
      }
    }
    while (mustRemove() && added.size() > 1) {
      Added oldest = added.remove();
      remove(oldest.recordId(), oldest.document());
    }
  }

  private void remove(long recordId, Doc document) {
    plan.expire(collection, recordId, document);
    records--;
    bytes -= document.length();
  }
}
