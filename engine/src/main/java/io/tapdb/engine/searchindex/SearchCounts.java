// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.bson.DocWriter;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What the search indexes of a node have done since its start. Thread-safe. */
public final class SearchCounts {
  final LongAdder queries = new LongAdder();
  final LongAdder queriesWithoutIndex = new LongAdder();
  final LongAdder queriesThatIndexed = new LongAdder();
  final LongAdder recordsIndexed = new LongAdder();
  final LongAdder recordsSkipped = new LongAdder();
  final LongAdder rebuilds = new LongAdder();
  final LongAdder failures = new LongAdder();

  /** What the overlays that queries share take of the heap. */
  final AtomicLong overlayBytes = new AtomicLong();

  /** Writes the counters, as {@code serverStatus} shows them. */
  public void write(DocWriter into) {
    into.put("queries", queries.sum())
        .put("queriesThatIndexed", queriesThatIndexed.sum())
        .put("queriesWithoutIndex", queriesWithoutIndex.sum())
        .put("documentsIndexed", recordsIndexed.sum())
        .put("documentsSkipped", recordsSkipped.sum())
        .put("rebuilds", rebuilds.sum())
        .put("failures", failures.sum());
  }
}
