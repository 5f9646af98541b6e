// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.vector.graph.Effort;
import java.util.function.LongConsumer;

/** What one vector search has done. It passes the work and the heap on to the query. */
final class SearchEffort implements Effort {
  private final WorkMeter meter;
  private final LongConsumer memory;

  /** The work of one comparison, in the unit of the meter. */
  private final long comparison;

  private long comparisons;
  int graphSearches;
  int widenedGraphSearches;
  int abandonedGraphSearches;
  int scans;

  SearchEffort(VectorField field, WorkMeter meter, LongConsumer memory) {
    this.meter = meter;
    this.memory = memory;
    this.comparison = 1L + field.dimensions() / 16;
  }

  @Override
  public void compared(int vectors) {
    comparisons += vectors;
    meter.count(vectors * comparison);
  }

  @Override
  public void holds(long bytes) {
    memory.accept(bytes);
  }

  WorkMeter meter() {
    return meter;
  }

  long comparisons() {
    return comparisons;
  }

  void write(DocWriter into) {
    into.put("graphSearches", graphSearches)
        .put("widenedGraphSearches", widenedGraphSearches)
        .put("abandonedGraphSearches", abandonedGraphSearches)
        .put("scans", scans)
        .put("comparisons", comparisons);
  }
}
