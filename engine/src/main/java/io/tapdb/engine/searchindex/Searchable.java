// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import java.io.IOException;
import java.util.SortedMap;
import java.util.function.LongConsumer;

/**
 * One state of a search index. Immutable and thread-safe. Whoever gets one from the port releases
 * it once.
 */
public interface Searchable {
  /**
   * A state in which these records are replaced; the new versions are on the heap.
   *
   * @param records with null for those that are deleted
   */
  Searchable with(SortedMap<Long, Doc> records) throws IOException;

  /** Runs a query. This state is not released before the hits are closed. */
  Hits search(SearchQuery query, SearchScope scope) throws IOException;

  /** Whether it has this version of a record, or rightly nothing of it. */
  boolean has(long recordId, Doc record) throws IOException;

  /** What it lacks of its records. */
  LeftOut leftOut() throws IOException;

  /** Passes on the ids of its records, in no order and perhaps several times. */
  void records(LongConsumer each) throws IOException;

  /** Compares its files with their checksums, and throws at a flaw. */
  void verify(Operation operation) throws IOException;

  /** Begins to measure the recall of its files; null if the index has no vector fields. */
  RecallCheck checkRecall(long seed);

  /** A number that changes with the contents of its files; 0 without segments. */
  long edition();

  /** What the replaced records take of the heap. */
  long heapBytes();

  /** The size of its files. */
  long diskBytes();

  int segments();

  /** Adds a holder, on behalf of one that has not released it yet. */
  void retain();

  void release();
}
