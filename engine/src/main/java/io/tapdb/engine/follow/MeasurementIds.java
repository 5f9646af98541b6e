// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.column.Slice;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.SeriesCursor;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/**
 * Finds the measurement that a document of the origin replaces: by its {@code _id} if the time
 * series collection has an index on that, and otherwise among those of the same series and time.
 */
record MeasurementIds(CollectionEntry collection, Snapshot snapshot, WorkMeter meter) {
  /** Bytes that are equal for two versions of a measurement. */
  byte[] keyOf(Doc document) {
    IndexEntry index = collection.secondaryIdIndex();
    if (index != null) {
      return keyIn(index, document);
    }
    byte[] place = keyIn(order(), document);
    byte[] id = new KeyWriter().add(document.get("_id"), false).end().toByteArray();
    return ByteBuffer.allocate(place.length + id.length).put(place).put(id).array();
  }

  /** The record with that key; 0 for none. */
  long find(Doc document) {
    IndexEntry index = collection.secondaryIdIndex();
    if (index == null) {
      return findAtPlace(document);
    }
    try (EntryCursor keys =
        snapshot.scan(index.table(), KeyRange.prefix(keyIn(index, document)), false)) {
      return keys.next() ? Tables.recordId(keys.key()) : 0;
    }
  }

  private long findAtPlace(Doc document) {
    Value id = document.get("_id");
    try (SeriesCursor rows =
        snapshot.series(order().table(), KeyRange.prefix(keyIn(order(), document)), false)) {
      while (rows.next()) {
        Slice slice = rows.slice();
        IntFunction<Value> ids = slice.values("_id");
        meter.count(slice.size());
        for (int i = 0; i < slice.size(); i++) {
          if (BsonOrder.equal(ids.apply(i), id)) {
            return slice.recordId(i);
          }
        }
      }
      return 0;
    }
  }

  private IndexEntry order() {
    return collection.indexes().getFirst();
  }

  private static byte[] keyIn(IndexEntry index, Doc document) {
    return index.keysOf(document).keys().getFirst().bytes();
  }
}
