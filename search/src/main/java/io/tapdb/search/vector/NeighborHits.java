// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.Hits;
import java.util.Iterator;
import java.util.List;

/** The results of {@code $vectorSearch}, which are all known at its start. */
final class NeighborHits implements Hits {
  private final Iterator<Neighbor> neighbors;
  private final QueryMemory.Part memory;
  private Neighbor current;

  NeighborHits(List<Neighbor> neighbors, Operation operation) {
    this.neighbors = neighbors.iterator();
    this.memory = operation.queryMemory().part("the results of a vector search");
    memory.resize((long) Neighbor.BYTES * neighbors.size());
  }

  @Override
  public boolean next() {
    current = neighbors.hasNext() ? neighbors.next() : null;
    return current != null;
  }

  @Override
  public long recordId() {
    return current.recordId();
  }

  @Override
  public Doc row(Doc record) {
    return Metadata.VECTOR_SEARCH_SCORE.attach(record, Value.of((double) current.score()));
  }

  @Override
  public void close() {
    memory.close();
  }
}
