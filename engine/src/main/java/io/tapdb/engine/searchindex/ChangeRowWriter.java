// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.util.HashMap;
import java.util.Map;

/** Puts the {@link ChangeRows} of search indexes. Used by the thread that applies entries. */
public final class ChangeRowWriter {
  private final VersionStore store;

  /** For the record tables that the newest entry has written, the value of their rows. */
  private final Map<Integer, byte[]> previous = new HashMap<>();

  private long timestamp;

  public ChangeRowWriter(VersionStore store) {
    this.store = store;
  }

  /** Called for each write of a record, before the store counts it. */
  public void written(CollectionEntry collection, long recordId, OpTime opTime) {
    if (collection.searchIndexes().isEmpty()) {
      return;
    }
    if (timestamp != opTime.timestamp()) {
      timestamp = opTime.timestamp();
      previous.clear();
    }
    byte[] value =
        previous.computeIfAbsent(
            collection.recordTable(), table -> ChangeRows.from(store.totals(table).changed()));
    byte[] key = ChangeRows.key(timestamp, recordId);
    for (SearchIndexEntry index : collection.searchIndexes()) {
      store.put(index.table(), key, opTime, value);
    }
  }
}
