// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.OrdinaryKind;
import io.tapdb.engine.store.Birth;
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
  private final CollectionEntry collection;
  private final Doc before;
  private Doc after;
  private final List<KeyChange> keys = new ArrayList<>();
  private final long[] multikey;
  private long recordId;
  private int bytes;
  private boolean expired;
  private ParsedLogEntry passedOver;
  private long born;

  private DocumentWrite(
      CollectionEntry collection, long recordId, Doc before, Doc after, boolean limited) {
    this.collection = collection;
    this.before = before;
    this.after = after;
    this.multikey = new long[collection.indexes().size()];
    for (int i = 0; i < multikey.length; i++) {
      index(i, collection.indexes().get(i), limited);
    }
    bytes = after == null ? 0 : after.length();
    for (KeyChange key : keys) {
      bytes += key.bytes();
    }
    if (recordId != 0) {
      assign(recordId);
    }
  }

  static DocumentWrite insert(CollectionEntry collection, long recordId, Doc document) {
    return new DocumentWrite(collection, recordId, null, document, true);
  }

  static DocumentWrite update(CollectionEntry collection, long recordId, Doc before, Doc after) {
    return new DocumentWrite(collection, recordId, before, after, true);
  }

  static DocumentWrite delete(CollectionEntry collection, long recordId, Doc before) {
    return new DocumentWrite(collection, recordId, before, null, true);
  }

  /** A write from the log, which no limit may refuse; one of the versions may be null. */
  static DocumentWrite logged(CollectionEntry collection, long recordId, Doc before, Doc after) {
    return new DocumentWrite(collection, recordId, before, after, false);
  }

  /** An entry about a record of a collection in memory that this member does not hold. */
  static DocumentWrite passingOver(CollectionEntry collection, ParsedLogEntry entry) {
    DocumentWrite nothing = logged(collection, entry.recordId(), null, null);
    nothing.passedOver = entry;
    return nothing.bornIn(entry.born());
  }

  /** The entry of such a write, which changes no document; null for any other. */
  ParsedLogEntry passedOver() {
    return passedOver;
  }

  /** The same change with the index keys of another definition of the collection. */
  DocumentWrite derivedFor(CollectionEntry present) {
    return new DocumentWrite(present, recordId, before, after, true).bornIn(born);
  }

  private void index(int number, IndexEntry index, boolean limited) {
    if (before != null && after != null && index.hasSameKeys(before, after)) {
      return;
    }
    List<IndexKeys.Key> old = before == null ? List.of() : oldKeys(index, limited).keys();
    List<IndexKeys.Key> now = List.of();
    if (after != null) {
      IndexKeys taken = index.keysOf(after, limited);
      now = taken.keys();
      multikey[number] = taken.multikey() & ~index.multikey();
    }
    IndexKeysChange.between(old, now, index, keys);
  }

  /** Only a finished index is known to have admitted the old version. */
  private IndexKeys oldKeys(IndexEntry index, boolean limited) {
    if (!index.building() || index.definition().kind() instanceof OrdinaryKind) {
      // members of older releases have this kind, and could not apply a write without old keys
      return index.keysOf(before, limited && index.building());
    }
    try {
      return index.keysOf(before, true);
    } catch (TapdbException notAdmitted) {
      // the build has not come to it yet, and can succeed once it is gone
      return IndexKeys.NONE;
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

  /** Whether it is a delete by retention. */
  boolean isExpired() {
    return expired;
  }

  void expired(boolean byRetention) {
    expired = byRetention;
  }

  List<KeyChange> keys() {
    return keys;
  }

  /** For an index by its number: bits of the fields that become multikey with this write. */
  long newMultikey(int index) {
    return multikey[index];
  }

  long recordId() {
    return recordId;
  }

  /** Gives a new document its {@link Birth}; 0 for an ordinary insert. */
  DocumentWrite bornIn(long birth) {
    born = birth;
    return this;
  }

  /** The {@link Birth} of a new document; 0 for other writes. */
  long born(OpTime opTime) {
    if (before != null || (passedOver != null && !passedOver.isInsert())) {
      return 0;
    }
    return Birth.dated(born, Math.max(1, opTime.timestamp() >>> Integer.SIZE));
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
  int bytes() {
    return bytes;
  }

  /** Size in bytes of both versions and of the changed keys. */
  long handledBytes() {
    return (long) bytes + (before == null ? 0 : before.length());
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
