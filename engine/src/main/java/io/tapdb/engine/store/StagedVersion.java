// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;

/**
 * A version whose key and value are in the active memtable before it has a timestamp. No reader and
 * no flush sees it until it is {@linkplain #put put}, which then takes no search and no copy. One
 * that is never put only takes room until its memtable goes. Commit lane only.
 */
public final class StagedVersion {
  private final Memtable memtable;
  private final int table;
  private final TreeSection section;
  private final int key;
  private final int value;
  private final int bytes;

  private StagedVersion(Memtable memtable, int table, byte[] key, int value, int valueBytes) {
    this.memtable = memtable;
    this.table = table;
    this.section = memtable.sectionToStage(table);
    this.key = section == null ? Arena.NONE : section.addKey(key);
    this.value = value;
    this.bytes = key.length + valueBytes;
  }

  /** Stages a version of a key; a null value removes the key. */
  public static StagedVersion of(VersionStore store, int table, byte[] key, byte[] value) {
    Memtable active = store.active();
    int blob = Blobs.add(active.arena(), value);
    return new StagedVersion(active, table, key, blob, value == null ? 0 : value.length);
  }

  /** Stages a version of a record; null removes it. */
  public static StagedVersion ofRecord(VersionStore store, int table, long recordId, Doc record) {
    if (record == null) {
      return of(store, table, Tables.recordKey(recordId), null);
    }
    Memtable active = store.active();
    int blob = Blobs.add(active.arena(), record.bytes(), record.offset(), record.length());
    return new StagedVersion(active, table, Tables.recordKey(recordId), blob, record.length());
  }

  /** Whether the active memtable is not full, and so may take staged versions. */
  public static boolean hasRoom(VersionStore store) {
    return store.active().heapBytes() < store.room().memtableBytes();
  }

  /**
   * Seals the active memtable if it would be full before so many bytes are staged, which would then
   * be in vain. One that is less than half full stays.
   */
  public static void makeRoom(VersionStore store, long bytes) {
    long full = store.room().memtableBytes();
    if (store.active().heapBytes() > Math.max(full / 2, full - bytes)) {
      store.seal();
    }
  }

  /**
   * Adds it as an unpublished version.
   *
   * @return false if it has to be put as usual, because its memtable or its section takes no more
   */
  public boolean put(VersionStore store, OpTime opTime) {
    if (store.activeAt(opTime) != memtable || memtable.writableSection(table) != section) {
      return false;
    }
    section.addVersion(key, opTime.timestamp(), value);
    memtable.added(opTime.timestamp(), bytes);
    return true;
  }
}
