// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.DuplicateKey;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/**
 * Looks for duplicates in a chunk of a filled index, where they are neighbours; returns where the
 * next chunk begins. From the end of the filling on, every write is checked against all keys and
 * adds no duplicate. So the chunks may read different snapshots, and no write waits for them.
 *
 * @param table of the index, which may have been dropped or may not be unique
 * @param from the values with which the previous chunk ended, or null
 */
@SuppressWarnings("ArrayRecordComponent")
record CheckUnique(UUID collection, int table, byte[] from) implements WriteTask<Optional<byte[]>> {
  private static final int CHUNK_BYTES = 256 << 10;

  @Override
  public Planned<Optional<byte[]>> plan(ReadView view) {
    CollectionEntry present = view.catalog().find(collection);
    boolean unique =
        present != null
            && present.indexes().stream().anyMatch(each -> each.table() == table && each.unique());
    return new Planned<>(
        PlanBuilder.nothing(view), unique ? check(view, present) : Optional.empty());
  }

  private Optional<byte[]> check(ReadView view, CollectionEntry present) {
    byte[] previous = null;
    long bytes = 0;
    try (EntryCursor keys = view.snapshot().scan(table, new KeyRange(from, null), false)) {
      while (keys.next()) {
        byte[] key = keys.key();
        if (previous != null && DuplicateKey.hasSameValues(previous, key)) {
          Doc document =
              new Doc(view.snapshot().record(present.recordTable(), Tables.recordId(key)));
          throw DuplicateKey.error(present, table, key, document);
        }
        if (bytes >= CHUNK_BYTES) {
          // without the record id, so that the next chunk sees all keys with these values
          return Optional.of(Arrays.copyOf(key, key.length - Long.BYTES));
        }
        bytes += key.length;
        previous = key;
      }
    }
    return Optional.empty();
  }
}
