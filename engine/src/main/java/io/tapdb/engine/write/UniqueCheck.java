// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.store.Snapshot;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * Enforces unique indexes within one plan and against its snapshot. The lane detects keys that
 * other writes commit meanwhile.
 */
final class UniqueCheck {
  /** A value of a unique index, by table and prefix. */
  private record Taken(int table, ByteBuffer prefix) {}

  private final Snapshot snapshot;
  private final WorkMeter work;
  private final Set<Taken> added = new HashSet<>();
  private final Set<Taken> removed = new HashSet<>();

  UniqueCheck(Snapshot snapshot, WorkMeter work) {
    this.work = work;
    this.snapshot = snapshot;
  }

  /**
   * Checks and adds a write.
   *
   * @throws TapdbException {@link ErrorCode#DUPLICATE_KEY} when another document has one of its
   *     keys
   */
  void admit(DocumentWrite write) {
    for (KeyChange key : write.keys()) {
      if (key.isUnique() && isTaken(key)) {
        throw DuplicateKey.error(write.collection(), key.table(), key.key(), write.after());
      }
    }
    // a refused write removes nothing; one write never removes and adds the same key
    for (KeyChange key : write.keys()) {
      work.count(write.collection().indexes().size());
      if (key.value() == null && holds(write.collection(), key)) {
        Taken gone = taken(key);
        added.remove(gone);
        removed.add(gone);
      }
    }
    for (KeyChange key : write.keys()) {
      if (key.isUnique()) {
        added.add(taken(key));
      }
    }
  }

  /**
   * Whether the record has that key as a unique one and can release it. In a unique index being
   * built it may have none yet, and the same key may belong to another record.
   */
  private boolean holds(CollectionEntry collection, KeyChange key) {
    for (IndexEntry index : collection.indexes()) {
      if (index.table() == key.table() && index.definition().refusesDuplicates()) {
        return !(index.building() && index.unique()) || snapshot.hasPrefix(key.table(), key.key());
      }
    }
    return false;
  }

  private Taken taken(KeyChange key) {
    work.step();
    return new Taken(key.table(), ByteBuffer.wrap(key.prefix()));
  }

  private boolean isTaken(KeyChange key) {
    Taken taken = taken(key);
    return added.contains(taken)
        || (!removed.contains(taken) && snapshot.hasPrefix(key.table(), key.prefix()));
  }
}
