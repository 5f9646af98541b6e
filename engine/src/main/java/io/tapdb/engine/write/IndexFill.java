// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.store.KeyRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Collects the keys of a chunk of existing records for one index that is being built. They are not
 * logged.
 *
 * <p>Writes look into a unique index during its build, so its keys become ordinary versions. Those
 * of other indexes are sorted here, outside the lane, and stored as one run.
 */
public final class IndexFill {
  private final CollectionEntry collection;
  private final int number;
  private final IndexEntry index;
  private final UniqueCheck unique;

  private final LongStream.Builder recordIds = LongStream.builder();
  private final List<KeyChange> uniqueKeys = new ArrayList<>();
  private final KeyRun.Builder otherKeys = new KeyRun.Builder();
  private long multikey;
  private long keyBytes;
  private boolean newFormat;

  IndexFill(CollectionEntry collection, int number, UniqueCheck unique) {
    this.collection = collection;
    this.number = number;
    this.index = collection.indexes().get(number);
    this.unique = unique;
  }

  /**
   * Adds the keys of a record.
   *
   * @return the heap that the keys take
   * @throws io.tapdb.document.TapdbException for a duplicate key
   */
  long add(long recordId, Doc document, DocumentKeys keys) {
    IndexKeys taken = keys.in(collection, number);
    long bytes = 0;
    for (IndexKeys.Key key : taken.keys()) {
      KeyChange change = KeyChange.add(index.table(), key.bytes(), key.types(), index.unique());
      change.assign(recordId);
      keys.work().pass(change.bytes());
      bytes += (index.unique() ? 2L : 1L) * (change.bytes() + DocumentKeys.KEY_BYTES);
      if (index.unique()) {
        unique.admitFill(collection, recordId, document, change);
        uniqueKeys.add(change);
      } else {
        otherKeys.add(change.key(), change.value());
      }
    }
    recordIds.add(recordId);
    multikey |= taken.multikey();
    keyBytes += bytes;
    newFormat |= keys.needsNewFormat();
    return bytes;
  }

  CollectionEntry collection() {
    return collection;
  }

  WritePlan.FillStep step() {
    return new WritePlan.FillStep(
        collection,
        number,
        recordIds.build().toArray(),
        uniqueKeys,
        otherKeys.build(),
        multikey & ~index.multikey(),
        keyBytes,
        newFormat);
  }
}
