// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The records that have changed in a span of time, from the table of a search index.
 *
 * <p>The table has a row {@code timestamp · record id} for each write. Every member puts the rows
 * when it applies an entry, so they are right after a recovery, a rollback and an initial sync. The
 * value is the timestamp of the collection's change before that entry. So a reader notices when
 * rows that it needs have been trimmed; the newest never are.
 *
 * @param records in ascending order, each once
 * @param rows how many rows they had
 * @param upTo the timestamp up to which they are complete
 */
record ChangeRows(List<Long> records, int rows, long upTo) {
  static byte[] key(long timestamp, long recordId) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(timestamp).putLong(recordId).array();
  }

  /** The first key of changes at that timestamp or later. */
  static byte[] from(long timestamp) {
    return ByteBuffer.allocate(Long.BYTES).putLong(timestamp).array();
  }

  static long timestamp(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getLong();
  }

  /**
   * Reads the changes after one timestamp and up to another.
   *
   * @param enough after so many rows it ends with the entry that it is in
   * @return null if some of them have been trimmed
   */
  static ChangeRows read(VersionStore store, int table, long after, long upTo, int enough) {
    SortedSet<Long> records = new TreeSet<>();
    int count = 0;
    long last = after;
    long end = upTo;
    try (Snapshot newest = store.open();
        EntryCursor rows = newest.scan(table, new KeyRange(from(after + 1), null), false)) {
      for (; rows.next(); count++) {
        long at = timestamp(rows.key());
        if (at != last && isBefore(last, upTo) && isAfter(timestamp(rows.value()), last)) {
          return null;
        }
        if (isAfter(at, upTo) || (at != last && count >= enough)) {
          end = isAfter(at, upTo) ? upTo : last;
          break;
        }
        last = at;
        records.add(Tables.recordId(rows.key()));
      }
    }
    return new ChangeRows(List.copyOf(records), count, end);
  }

  /** Deletes the rows before the last entry up to that timestamp; by the store's maintenance. */
  static void trim(VersionStore store, int table, long upTo) throws IOException {
    long last;
    try (Snapshot newest = store.open();
        EntryCursor rows = newest.scan(table, new KeyRange(null, from(upTo + 1)), true)) {
      if (!rows.next()) {
        return;
      }
      last = timestamp(rows.key());
    }
    store.dropBefore(table, from(last));
  }
}
