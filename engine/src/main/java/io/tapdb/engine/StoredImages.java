// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.image.ImageRows;
import io.tapdb.engine.image.PreImages;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.Tables;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** The stored images of documents before changes, to be read and dropped. */
public final class StoredImages {
  private final DataSet replicated;
  private final StableStore stableStore;

  StoredImages(DataSet replicated, StableStore stableStore) {
    this.replicated = replicated;
    this.stableStore = stableStore;
  }

  /**
   * The document that a change found; null if it is not stored.
   *
   * @param timestamp of the oplog entry
   * @param number the operation in that entry, if it is a transaction
   */
  public Doc read(long timestamp, int number, UUID collection) {
    try (ReadView view = replicated.readView()) {
      return PreImages.read(view.snapshot(), timestamp, number, collection);
    }
  }

  /** All images, as documents of {@code config.system.preimages}. */
  public Rows rows(ReadAt at, boolean backward, Operation operation) {
    return new ImageRows(replicated.readViews(at), backward, operation);
  }

  /** Their size in the stable store. */
  public long bytes() {
    return stableStore.sizeOf(List.of(Tables.PRE_IMAGES));
  }

  /** Deletes those that are older than that timestamp; by the thread that maintains the store. */
  public void dropBefore(long timestamp) throws IOException {
    keepFrom(PreImages.from(timestamp));
  }

  /** Deletes the oldest, so that about that many bytes stay; by the same thread. */
  public void dropBeyond(long maxBytes) throws IOException {
    if (bytes() > maxBytes) {
      keepFrom(stableStore.keyOfLast(Tables.PRE_IMAGES, maxBytes));
    }
  }

  private void keepFrom(byte[] first) throws IOException {
    try (Snapshot now = replicated.store().open();
        EntryCursor old = now.scan(Tables.PRE_IMAGES, new KeyRange(null, first), false)) {
      if (!old.next() && !stableStore.hasFilesBefore(Tables.PRE_IMAGES, first)) {
        return;
      }
    }
    replicated.store().dropBefore(Tables.PRE_IMAGES, first);
  }
}
