// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.Snapshot;
import java.util.List;

/**
 * The row of a collection in the catalog, and how far to believe it that arrays do not nest in an
 * index.
 *
 * <p>Releases before 0.8.0 drop that knowledge from a row that they write, but they can also store
 * nested arrays and leave the row alone. Then they leave a trace in the totals of the collection.
 * So a row with such knowledge says when it was written, and is believed only if that was after the
 * last {@link Snapshot#olderWrite}. That needs no feature level.
 */
final class CollectionRow {
  private static final String WRITTEN = "written";

  private CollectionRow() {}

  static CatalogUpdate.Row of(CollectionEntry collection, long timestamp) {
    Doc row = collection.encode();
    if (collection.indexes().stream().anyMatch(index -> index.flatFields() != 0)) {
      row = new DocWriter().copyAll(row).put(WRITTEN, timestamp).build();
    }
    return new CatalogUpdate.Row(Catalog.key(collection.uuid()), row.toByteArray());
  }

  /**
   * Reads a row of that snapshot.
   *
   * @param known the collection in a later catalog, which is shared if it is the same; or null
   */
  static CollectionEntry read(Doc row, CollectionEntry known, Snapshot snapshot) {
    if (known != null && known.encode().sameBytes(row.without(WRITTEN))) {
      return known;
    }
    CollectionEntry stored = CollectionEntry.decode(row);
    if (!row.has(WRITTEN)) {
      return stored;
    }
    // neither writes to a collection in memory nor the keys of a build leave that trace
    long older = snapshot.olderWrite(stored.recordTable());
    boolean holds =
        !stored.isInMemory() && Long.compareUnsigned(older, row.get(WRITTEN).int64()) < 0;
    List<IndexEntry> indexes =
        stored.indexes().stream()
            .map(index -> holds && !index.building() ? index : index.flatOnlyIn(0))
            .toList();
    return stored.withIndexes(indexes, stored.version());
  }
}
