// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.WriteMemory;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.OrdinaryKind;
import io.tapdb.engine.store.InsertTime;
import io.tapdb.engine.store.RecordPatch;
import io.tapdb.engine.store.StagedVersion;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * The effect of a write on one document and on the indexes, computed from the versions before and
 * after in the same way on a primary, on a secondary and in recovery.
 *
 * <p>A new document has no record id until it is committed, unless it comes from the log.
 */
final class DocumentWrite {
  /** The heap that a write needs besides its documents, its keys and its log entry. */
  static final int WRITE_BYTES = 400;

  /** What the check of a unique key needs besides a copy of its bytes. */
  private static final int UNIQUE_BYTES = 160;

  private final CollectionEntry collection;
  private final Doc before;
  private Doc after;
  private final byte[] patch;
  private final List<KeyChange> keys = new ArrayList<>();
  private final long[] multikey;
  private final boolean newFormat;
  private long recordId;
  private long bytes;
  private long keyBytes = DocumentKeys.KEY_BYTES;
  private long uniqueBytes;
  private boolean expired;
  private ParsedLogEntry passedOver;
  private long insertTime;
  private List<StagedVersion> staged;
  private byte[] backPatch;

  private DocumentWrite(
      CollectionEntry collection,
      long recordId,
      Doc before,
      Doc after,
      WriteMemory memory,
      boolean limited) {
    this.collection = collection;
    this.before = before;
    // a measurement is also the value of its key in the stored order, and both share one array
    this.after = after != null && collection.isTimeSeries() ? after.detached() : after;
    this.multikey = new long[collection.indexes().size()];
    this.bytes = after == null ? 0 : after.length();
    DocumentKeys stored = new DocumentKeys(before, memory, false);
    DocumentKeys unchecked = new DocumentKeys(before, memory, limited);
    DocumentKeys now = new DocumentKeys(this.after, memory, limited);
    for (int i = 0; i < multikey.length; i++) {
      IndexEntry index = collection.indexes().get(i);
      if (before == null || after == null || !index.hasSameKeys(before, after)) {
        int first = keys.size();
        // only a finished index is known to have admitted the old version
        compare(i, index.building() ? unchecked : stored, now);
        count(first, index, memory);
      }
    }
    now.checkWithOtherIndexes(collection);
    this.newFormat = now.needsNewFormat();
    // in old logs, an entry about a user or a role may not name the record that it changes
    boolean isPatched =
        before != null
            && after != null
            && !collection.isTimeSeries()
            && !collection.namespace().isAdminSystem();
    this.patch = isPatched ? RecordPatch.between(before, after) : null;
    if (recordId != 0) {
      assign(recordId);
    }
  }

  /** A write that limits may refuse; one of the versions may be null. */
  static DocumentWrite planned(
      CollectionEntry collection, long recordId, Doc before, Doc after, WriteMemory memory) {
    return new DocumentWrite(collection, recordId, before, after, memory, true);
  }

  /** A write from the log, which no limit may refuse; one of the versions may be null. */
  static DocumentWrite logged(
      CollectionEntry collection, long recordId, Doc before, Doc after, WriteMemory memory) {
    return new DocumentWrite(collection, recordId, before, after, memory, false);
  }

  /** An entry about a record of a collection in memory that this member does not hold. */
  static DocumentWrite passingOver(CollectionEntry collection, ParsedLogEntry entry) {
    DocumentWrite nothing = logged(collection, entry.recordId(), null, null, WriteMemory.NONE);
    nothing.passedOver = entry;
    return nothing.withInsertTime(entry.insertTime());
  }

  /** The entry of such a write, which changes no document; null for any other. */
  ParsedLogEntry passedOver() {
    return passedOver;
  }

  /** The same change with the index keys of another definition of the collection. */
  DocumentWrite derivedFor(CollectionEntry present, WriteMemory memory) {
    return planned(present, recordId, before, after, memory).withInsertTime(insertTime);
  }

  private void compare(int number, DocumentKeys ofBefore, DocumentKeys ofAfter) {
    IndexEntry index = collection.indexes().get(number);
    IndexKeys old = before == null ? IndexKeys.NONE : oldKeys(number, ofBefore);
    IndexKeys now = after == null ? IndexKeys.NONE : ofAfter.in(collection, number);
    multikey[number] = now.multikey() & ~index.multikey();
    IndexKeysChange.between(old.keys(), now.keys(), index, keys);
  }

  private IndexKeys oldKeys(int number, DocumentKeys ofBefore) {
    IndexEntry index = collection.indexes().get(number);
    try {
      return ofBefore.in(collection, number);
    } catch (TapdbException notAdmitted) {
      // Members of older releases have the ordinary kind, and could not apply a write without old
      // keys. No member could tell from the log that this one has run into its limit of memory.
      if (!index.building()
          || index.definition().kind() instanceof OrdinaryKind
          || notAdmitted.code() == ErrorCode.TRANSACTION_TOO_LARGE_FOR_CACHE
          || (notAdmitted.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT && ofBefore.mayRefuse())) {
        throw notAdmitted;
      }
      // unless the request has been stopped
      ofBefore.work().checkNow();
      // the build has not come to it yet, and can succeed once it is gone
      return IndexKeys.NONE;
    }
  }

  /** Adds up the keys from that one on, which are those of one index. */
  private void count(int first, IndexEntry index, WriteMemory memory) {
    long size = 0;
    for (int i = first; i < keys.size(); i++) {
      size += keys.get(i).bytes();
    }
    long count = (long) keys.size() - first;
    bytes += size;
    keyBytes += size + count * DocumentKeys.KEY_BYTES;
    if (index.definition().refusesDuplicates()) {
      memory.take(size + count * UNIQUE_BYTES);
      uniqueBytes += size + count * UNIQUE_BYTES;
    }
  }

  CollectionEntry collection() {
    return collection;
  }

  /** The document before, or null for a new one. */
  Doc before() {
    return before;
  }

  /** The document after, or null if it is deleted. */
  Doc after() {
    return after;
  }

  /** The {@link RecordPatch} from the one to the other, or null. */
  byte[] patch() {
    return patch;
  }

  int patchBytes() {
    return patch == null ? 0 : patch.length;
  }

  /** Whether it is a delete by retention. */
  boolean isExpired() {
    return expired;
  }

  void expired(boolean byRetention) {
    expired = byRetention;
  }

  /** Its versions if {@link CommitStaging} has staged them; otherwise null. */
  List<StagedVersion> staged() {
    return staged;
  }

  /** What undo keeps of a staged update; otherwise null. */
  byte[] backPatch() {
    return backPatch;
  }

  void staged(List<StagedVersion> versions, byte[] forUndo) {
    staged = versions;
    backPatch = forUndo;
  }

  boolean needsNewFormat() {
    return newFormat;
  }

  List<KeyChange> keys() {
    return keys;
  }

  /** The length of the longest key that the write adds. */
  int longestNewKey() {
    int longest = 0;
    for (KeyChange key : keys) {
      longest = Math.max(longest, key.value() == null ? 0 : key.key().length);
    }
    return longest;
  }

  /** For each index, the bits of the fields that become multikey; null if no field does. */
  long[] newMultikey() {
    for (long bits : multikey) {
      if (bits != 0) {
        return multikey.clone();
      }
    }
    return null;
  }

  long recordId() {
    return recordId;
  }

  /** Gives a new document its {@link InsertTime}; 0 for an ordinary insert. */
  DocumentWrite withInsertTime(long insertTime) {
    this.insertTime = insertTime;
    return this;
  }

  /** The {@link InsertTime} of a new document; 0 for other writes. */
  long insertTime(OpTime opTime) {
    if (before != null || (passedOver != null && !passedOver.isInsert())) {
      return 0;
    }
    return InsertTime.dated(insertTime, Math.max(1, opTime.timestamp() >>> Integer.SIZE));
  }

  /** Copies the new document out of its request, which may be much larger. */
  void detach() {
    after = after == null ? null : after.detached();
  }

  /** Sets the record id, also in the keys. */
  void assign(long id) {
    recordId = id;
    for (KeyChange key : keys) {
      key.assign(id);
    }
  }

  /** Approximate size of the new versions in bytes. */
  long bytes() {
    return bytes;
  }

  /** The heap that the keys of the record and of its indexes take; also a measure of the work. */
  long keyBytes() {
    return keyBytes;
  }

  /** The heap that it holds, with what it will add to the memtable. */
  long heapBytes() {
    long documents = (before == null ? 0L : before.length()) + (after == null ? 0 : after.length());
    long packed = keys.size() < KeyPuts.MANY ? 0 : bytes - (after == null ? 0 : after.length());
    return WRITE_BYTES + documents + patchBytes() + keyBytes + uniqueBytes + packed;
  }

  /** Size in bytes of what the memtable gets for the record. */
  int recordBytes() {
    return patch != null || after == null ? patchBytes() : after.length();
  }

  /** Size in bytes of both versions and of the changed keys. */
  long handledBytes() {
    return bytes + (before == null ? 0 : before.length());
  }

  /** The change in the number of documents. */
  int countChange() {
    return (after == null ? 0 : 1) - (before == null ? 0 : 1);
  }

  long bytesChange() {
    long now = after == null ? 0 : after.length();
    return now - (before == null ? 0 : before.length());
  }
}
