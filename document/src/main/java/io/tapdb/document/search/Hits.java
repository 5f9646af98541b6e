// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search;

import io.tapdb.document.bson.Doc;

/**
 * The results of a search, in their order, computed as they are asked for. Used by one thread at a
 * time.
 */
public interface Hits extends AutoCloseable {
  /** Moves to the next hit; false at the end. */
  boolean next();

  /** The record of the current hit. Several hits may be parts of one record. */
  long recordId();

  /**
   * The row of the current hit, with its metadata. It is not asked for hits that are only skipped
   * or counted.
   *
   * @param record its document, as of the snapshot of the search
   */
  Doc row(Doc record);

  /** The value of {@code $$SEARCH_META}, asked for at most once and at any position. */
  default Doc meta() {
    return Doc.EMPTY;
  }

  /** The number of hits that {@link #next} would still find; it is the last call before closing. */
  default long count() {
    long count = 0;
    while (next()) {
      count++;
    }
    return count;
  }

  @Override
  default void close() {}
}
