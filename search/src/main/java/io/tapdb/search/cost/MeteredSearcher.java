// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.cost;

import io.tapdb.document.search.SearchScope;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.BulkScorer;
import org.apache.lucene.search.Collector;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.FilterWeight;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.LeafCollector;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.Weight;
import org.apache.lucene.search.similarities.Similarity;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/** The searcher of one query, which pays for all that it reads. It has no cache. */
public final class MeteredSearcher extends IndexSearcher {
  /**
   * A segment with at most so many matches is scored document by document: Lucene's scoring in bulk
   * prepares thousands of documents for each segment, and an overlay has many.
   */
  private static final int FEW_MATCHES = 1024;

  /** The documents between two checks. With Lucene's own timeout their number grows without end. */
  private static final int WINDOW = 8192;

  /** A query with more terms gets a window that is so much smaller. */
  private static final int TERMS_OF_WINDOW = 1024;

  private static final int WORK_OF_SCORE = 64;

  private final SearchCost cost;

  /** Whoever gets the searcher closes its {@link #cost}. */
  public MeteredSearcher(IndexReader reader, Similarity similarity, SearchScope scope)
      throws IOException {
    this(reader.leaves(), new SearchCost(scope));
    setQueryCache(null);
    setSimilarity(similarity);
  }

  private MeteredSearcher(List<LeafReaderContext> segments, SearchCost cost) throws IOException {
    // it is never closed, so it must not count as a holder of the segments
    super(
        new MultiReader(
            segments.stream()
                .map(leaf -> MeteredReader.ofSegment(leaf.reader(), leaf.ord, cost))
                .toArray(IndexReader[]::new),
            true));
    this.cost = cost;
  }

  public SearchCost cost() {
    return cost;
  }

  /** A new set of the matches in a segment, which may include deleted documents. */
  public FixedBitSet matches(Weight weight, LeafReaderContext leaf) throws IOException {
    FixedBitSet bits = new FixedBitSet(leaf.reader().maxDoc());
    cost.meter().pass(bits.length());
    Scorer scorer = weight.scorer(leaf);
    if (scorer != null) {
      DocIdSetIterator matches = scorer.iterator();
      for (int from = matches.nextDoc(); from < bits.length(); from = matches.docID()) {
        matches.intoBitSet(endOfWindow(from, bits.length()), bits, 0);
        if (matches.docID() < bits.length()) {
          cost.check();
        }
      }
    }
    cost.release();
    return bits;
  }

  /** Gives their scores to some hits of a rewritten query, which were found without them. */
  public void score(ScoreDoc[] hits, Query query) throws IOException {
    ScoreDoc[] byDocument = hits.clone();
    Arrays.sort(byDocument, Comparator.comparingInt(hit -> hit.doc));
    Weight weight = createWeight(query, ScoreMode.COMPLETE, 1);
    LeafReaderContext leaf = null;
    Scorer scorer = null;
    for (ScoreDoc hit : byDocument) {
      cost.meter().count(WORK_OF_SCORE);
      if (leaf == null || hit.doc >= leaf.docBase + leaf.reader().maxDoc()) {
        leaf = leafContexts.get(ReaderUtil.subIndex(hit.doc, leafContexts));
        scorer = weight.scorerSupplier(leaf).get(1);
      }
      scorer.iterator().advance(hit.doc - leaf.docBase);
      hit.score = scorer.score();
    }
    cost.release();
  }

  private int endOfWindow(int from, int end) {
    return (int) Math.min((long) from + WINDOW / (1 + cost.terms() / TERMS_OF_WINDOW), end);
  }

  @Override
  protected void searchLeaf(
      LeafReaderContext leaf, int from, int to, Weight weight, Collector collector)
      throws IOException {
    super.searchLeaf(leaf, from, to, new InWindows(weight), collector);
    cost.release();
  }

  private final class InWindows extends FilterWeight {
    InWindows(Weight weight) {
      super(weight);
    }

    @Override
    public ScorerSupplier scorerSupplier(LeafReaderContext leaf) throws IOException {
      ScorerSupplier own = in.scorerSupplier(leaf);
      if (own == null) {
        return null;
      }
      boolean few = Math.min(own.cost(), leaf.reader().maxDoc()) <= FEW_MATCHES;
      return new ScorerSupplier() {
        @Override
        public Scorer get(long leadCost) throws IOException {
          return own.get(leadCost);
        }

        @Override
        public BulkScorer bulkScorer() throws IOException {
          return new Windows(few ? super.bulkScorer() : own.bulkScorer());
        }

        @Override
        public void setTopLevelScoringClause() throws IOException {
          if (!few) {
            own.setTopLevelScoringClause();
          }
        }

        @Override
        public long cost() {
          return own.cost();
        }
      };
    }
  }

  private final class Windows extends BulkScorer {
    private final BulkScorer scorer;

    Windows(BulkScorer scorer) {
      this.scorer = scorer;
    }

    @Override
    public int score(LeafCollector collector, Bits live, int from, int to) throws IOException {
      int next = from;
      while (next < to) {
        cost.check();
        next = scorer.score(collector, live, next, endOfWindow(next, to));
      }
      return next;
    }

    @Override
    public long cost() {
      return scorer.cost();
    }
  }
}
