// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.feed;

import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.Ages;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;

/** Turns the start of a feed into the record id up to which documents are left out. */
final class Floors {
  private Floors() {}

  /**
   * The floor in a committed state.
   *
   * @param isNew whether the reader has seen the origin without this collection
   */
  static long of(FeedStart start, ReadView view, CollectionEntry collection, boolean isNew) {
    return switch (start.kind()) {
      case AFTER_RECORD -> Math.clamp(start.value(), 0, FeedPosition.ALL - 1);
      case NOW -> isNew ? 0 : lastRecord(view, collection);
      case SINCE ->
          Ages.firstSince(
                  view.snapshot(), collection.recordTable(), Math.floorDiv(start.value(), 1000))
              - 1;
    };
  }

  /** Not from the collection's totals, which may count inserts that are not committed. */
  private static long lastRecord(ReadView view, CollectionEntry collection) {
    view.requireDocuments(collection);
    try (EntryCursor records = view.snapshot().scan(collection.recordTable(), KeyRange.ALL, true)) {
      return records.next() ? Tables.recordId(records.key()) : 0;
    }
  }
}
