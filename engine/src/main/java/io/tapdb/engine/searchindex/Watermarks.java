// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.invariant.Invariant;

/**
 * How far a search index has caught up with its collection. Indexing is asynchronous, so the index
 * is exact only for records that did not change between the low and the high watermark.
 *
 * @param complete the low watermark: all changes up to this timestamp are indexed
 * @param newest the high watermark: no indexed version is later than this timestamp
 * @param filled the record id that the initial build has reached, or {@link #BUILT}
 */
record Watermarks(long complete, long newest, long filled) {
  static final long BUILT = Long.MAX_VALUE;

  private static final Invariant ORDERED =
      new Invariant("a search index is never complete beyond its newest version");

  Watermarks {
    if (Invariant.THOROUGH && isAfter(complete, newest)) {
      throw ORDERED.violated("complete %d, newest %d", complete, newest);
    }
  }

  /** The watermarks of a built index that is exact as of one timestamp. */
  static Watermarks at(long timestamp) {
    return new Watermarks(timestamp, timestamp, BUILT);
  }

  /** Whether any of the three is lower than its counterpart. */
  boolean isBelow(Watermarks other) {
    return isBefore(complete, other.complete)
        || isBefore(newest, other.newest)
        || filled < other.filled;
  }

  boolean isBuilt() {
    return filled == BUILT;
  }

  /** The metadata stored with an index commit: these watermarks and the index definition. */
  Doc note(SearchIndexEntry index) {
    return new DocWriter()
        .put("complete", complete)
        .put("newest", newest)
        .put("filled", filled)
        .put("index", index.encode())
        .build();
  }

  static Watermarks in(Doc note) {
    return new Watermarks(
        note.get("complete").int64(), note.get("newest").int64(), note.get("filled").int64());
  }

  static SearchIndexEntry indexIn(Doc note) {
    return SearchIndexEntry.decode(note.get("index").doc());
  }
}
