// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.feed;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.follow.RangeDigest;
import io.tapdb.engine.store.Ages;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.List;

/** The documents of one round: the next range of a collection's records. */
final class CopyPart {
  private final ReadView view;
  private final CollectionEntry collection;
  private final Selection selection;
  private final Operation operation;

  CopyPart(ReadView view, CollectionEntry collection, Selection selection, Operation operation) {
    this.view = view;
    this.collection = collection;
    this.selection = selection;
    this.operation = operation;
  }

  /** The range after a record id. With a filter it may be empty, and not the last. */
  FeedRange after(long recordId, int mostDocuments, boolean asDigest) {
    view.requireDocuments(collection);
    List<FeedRange.Row> rows = new ArrayList<>();
    long last = recordId;
    long bytes = 0;
    long readBytes = 0;
    KeyRange rest = new KeyRange(Tables.recordKey(recordId + 1), null);
    try (EntryCursor records = view.snapshot().scan(collection.recordTable(), rest, false);
        Ages ages = Ages.of(view.snapshot(), collection.recordTable())) {
      while (records.next()) {
        if (rows.size() >= mostDocuments
            || bytes >= LogPart.ROUND_BYTES
            || readBytes >= LogPart.MOST_READ_BYTES) {
          return range(recordId, last, rows, asDigest);
        }
        operation.checkForInterrupt();
        last = Tables.recordId(records.key());
        Doc stored = new Doc(records.value());
        readBytes += stored.length();
        Doc sent = selection.carried(stored);
        if (sent != null) {
          rows.add(new FeedRange.Row(last, ages.birthOf(last), sent));
          bytes += sent.length();
        }
      }
    }
    return range(recordId, FeedPosition.ALL, rows, asDigest);
  }

  private static FeedRange range(
      long after, long upTo, List<FeedRange.Row> rows, boolean asDigest) {
    if (!asDigest) {
      return new FeedRange(after, upTo, rows.size(), rows, Value.MISSING);
    }
    RangeDigest digest = new RangeDigest();
    rows.forEach(row -> digest.add(row.recordId(), row.document()));
    return new FeedRange(after, upTo, rows.size(), List.of(), Value.binary(0, digest.finish()));
  }
}
