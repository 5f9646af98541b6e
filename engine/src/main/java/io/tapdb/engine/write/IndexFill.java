// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.store.KeyRun;
import java.util.stream.LongStream;

/**
 * Collects the keys of a chunk of existing records for one index that is being built. They are not
 * logged. They are sorted here, outside the lane, and stored as one run; a unique index is checked
 * when it has all runs.
 */
public final class IndexFill {
  private final CollectionEntry collection;
  private final int number;
  private final IndexEntry index;

  private final LongStream.Builder recordIds = LongStream.builder();
  private final KeyRun.Builder run = new KeyRun.Builder();
  private long multikey;
  private long keyBytes;
  private boolean newFormat;

  IndexFill(CollectionEntry collection, int number) {
    this.collection = collection;
    this.number = number;
    this.index = collection.indexes().get(number);
  }

  /**
   * Adds the keys of a record.
   *
   * @return the heap that the keys take
   */
  long add(long recordId, DocumentKeys keys) {
    IndexKeys taken = keys.in(collection, number);
    long bytes = 0;
    for (IndexKeys.Key key : taken.keys()) {
      KeyChange change = KeyChange.add(index.table(), key.bytes(), key.types(), index.unique());
      change.assign(recordId);
      keys.work().pass(change.bytes());
      bytes += change.bytes() + DocumentKeys.KEY_BYTES;
      run.add(change.key(), change.value());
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
        run.build(),
        multikey & ~index.multikey(),
        keyBytes,
        newFormat);
  }
}
