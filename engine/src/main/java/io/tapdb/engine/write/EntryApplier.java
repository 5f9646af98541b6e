// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.util.concurrent.Executor;

/** Applies entries from another node step by step. Used by the lane only. */
final class EntryApplier {
  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final Applier applier;
  private final OpTimes opTimes;
  private final int processors;
  private IndexFilling filling =
      (ended, after) -> {
        throw new IllegalStateException(
            "nothing has been set to fill the indexes " + ended.indexes());
      };

  EntryApplier(
      VersionStore store,
      CatalogHistory catalogs,
      Applier applier,
      OpTimes opTimes,
      int processors) {
    this.store = store;
    this.catalogs = catalogs;
    this.applier = applier;
    this.opTimes = opTimes;
    this.processors = processors;
  }

  void fillWith(IndexFilling how) {
    filling = how;
  }

  /**
   * Applies the next part of an unfinished batch.
   *
   * @param whenLast called by the last thread to finish, if other threads compute the part; it must
   *     call {@link #put}
   * @return false if other threads still compute the part; {@code whenLast} then owns the lane
   */
  boolean step(OplogBatch batch, Executor hands, Runnable whenLast) {
    if (batch.next().standsAlone()) {
      define(batch);
      return true;
    }
    if (batch.prepare(store, catalogs, hands, processors, whenLast)) {
      put(batch);
      return true;
    }
    return false;
  }

  /** Applies a DDL operation, or fills a part of the indexes that it finishes. */
  private void define(OplogBatch batch) {
    ParsedLogEntry entry = batch.next();
    UnfinishedBuild ended = UnfinishedBuild.endedBy(entry);
    if (ended != null && batch.filledTo != IndexFilling.DONE) {
      batch.timed(() -> batch.filledTo = filling.fill(ended, batch.filledTo));
    } else {
      batch.timed(() -> replay(entry));
      batch.passed();
      if (UnfinishedBuild.isBegunBy(entry)) {
        filling.begun(entry.collection());
      }
    }
  }

  /** Applies the part that has been prepared. */
  void put(OplogBatch batch) {
    OpTime last = batch.put(applier);
    store.publish(last);
    opTimes.passed(last);
  }

  /** Applies one entry whose indexes have been filled. */
  void replay(ParsedLogEntry entry) {
    applier.applyEntry(entry);
    opTimes.passed(entry.opTime());
  }
}
