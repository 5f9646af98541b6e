// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.Ages;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.replica.changestream.OplogTail;
import io.tapdb.replica.changestream.StableEntry;
import java.io.IOException;

/** Turns the start of a feed into the record id up to which documents are left out. */
record StartRecordIds(OplogTail tail, ReadView view, CollectionEntry collection) {
  private static final long MILLIS = 1000;

  /**
   * The floor in the view, which is a committed state.
   *
   * @param isNew whether the reader has seen the origin without this collection
   */
  long of(FeedStart start, boolean isNew) throws IOException {
    return switch (start.kind()) {
      case AFTER_RECORD -> Math.clamp(start.value(), 0, FeedPosition.ALL - 1);
      case NOW -> isNew ? 0 : lastRecord(view, collection);
      case SINCE -> start.value() <= 0 ? 0 : since(start.value());
    };
  }

  /** Not from the collection's totals, which may count inserts that are not committed. */
  static long lastRecord(ReadView view, CollectionEntry collection) {
    try (EntryCursor records = view.snapshot().scan(collection.recordTable(), KeyRange.ALL, true)) {
      return records.next() ? Tables.recordId(records.key()) : 0;
    }
  }

  /** Ages are whole seconds; within the second, the oplog decides while it has those entries. */
  private long since(long millis) throws IOException {
    long second = millis / MILLIS;
    long floor = Ages.firstSince(view.snapshot(), collection.recordTable(), second) - 1;
    try (OplogTail.Reader reader = tail.open(second << Integer.SIZE)) {
      StableEntry entry = reader.next();
      while (entry != null && entry.entry().get("wall").int64() < millis) {
        floor = Math.max(floor, lastInsert(entry));
        entry = reader.next();
      }
    } catch (EntriesDroppedException gone) {
      // the whole second counts
    }
    return Math.min(floor, lastRecord(view, collection));
  }

  private long lastInsert(StableEntry entry) {
    long last = 0;
    Value uuid = collection.uuidValue();
    for (ParsedLogEntry each :
        new ParsedLogEntry(entry.opTime(), entry.entry().bytes()).eachOperation()) {
      if (each.kind() == 'i' && each.entry().get("ui").sameBytes(uuid)) {
        last = Math.max(last, each.entry().get("rid").int64());
      }
    }
    return last;
  }
}
