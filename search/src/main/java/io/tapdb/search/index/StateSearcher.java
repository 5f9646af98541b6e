// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import java.io.IOException;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.Collector;
import org.apache.lucene.search.FilterWeight;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.Weight;
import org.apache.lucene.search.similarities.Similarity;

/**
 * The searcher of one query. It scores a segment with few matches document by document: Lucene's
 * scoring in bulk prepares windows of thousands of documents for each segment, and an overlay has
 * many.
 */
final class StateSearcher extends IndexSearcher {
  private static final int FEW_MATCHES = 1024;

  StateSearcher(IndexReader reader, Similarity similarity) {
    super(reader);
    setQueryCache(null);
    setSimilarity(similarity);
  }

  @Override
  protected void searchLeaf(
      LeafReaderContext leaf, int from, int to, Weight weight, Collector collector)
      throws IOException {
    super.searchLeaf(leaf, from, to, new OneByOne(weight), collector);
  }

  /** Leaves the bulk scorer of few matches to Lucene's default, which iterates. */
  private static final class OneByOne extends FilterWeight {
    OneByOne(Weight weight) {
      super(weight);
    }

    @Override
    public ScorerSupplier scorerSupplier(LeafReaderContext leaf) throws IOException {
      ScorerSupplier own = in.scorerSupplier(leaf);
      return own == null || Math.min(own.cost(), leaf.reader().maxDoc()) > FEW_MATCHES
          ? own
          : new ScorerSupplier() {
            @Override
            public Scorer get(long leadCost) throws IOException {
              return own.get(leadCost);
            }

            @Override
            public long cost() {
              return own.cost();
            }
          };
    }
  }
}
