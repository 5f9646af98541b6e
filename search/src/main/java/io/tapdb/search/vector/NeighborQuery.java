// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Explanation;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;

/** Matches the documents that a search for vectors has found, with their scores. */
final class NeighborQuery extends Query {
  /** In ascending order. */
  private final int[] documents;

  private final float[] scores;

  NeighborQuery(List<Neighbor> neighbors) {
    List<Neighbor> sorted = new ArrayList<>(neighbors);
    sorted.sort(Comparator.comparingInt(Neighbor::document));
    documents = sorted.stream().mapToInt(Neighbor::document).toArray();
    scores = new float[documents.length];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = sorted.get(i).score();
    }
  }

  @Override
  public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost) {
    return new Weight(this) {
      @Override
      public ScorerSupplier scorerSupplier(LeafReaderContext leaf) {
        return new DefaultScorerSupplier(new SegmentScorer(leaf, boost));
      }

      @Override
      public Explanation explain(LeafReaderContext leaf, int document) {
        int at = Arrays.binarySearch(documents, leaf.docBase + document);
        return at < 0
            ? Explanation.noMatch("not among the nearest vectors")
            : Explanation.match(boost * scores[at], "similarity of the vectors");
      }

      @Override
      public boolean isCacheable(LeafReaderContext leaf) {
        return false;
      }
    };
  }

  private final class SegmentScorer extends Scorer {
    private final int base;
    private final float boost;
    private final DocIdSetIterator iterator;
    private float max;

    SegmentScorer(LeafReaderContext leaf, float boost) {
      this.base = leaf.docBase;
      this.boost = boost;
      FixedBitSet bits = new FixedBitSet(leaf.reader().maxDoc());
      for (int i = 0; i < documents.length; i++) {
        if (documents[i] >= base && documents[i] - base < bits.length()) {
          bits.set(documents[i] - base);
          max = Math.max(max, scores[i]);
        }
      }
      iterator = new BitSetIterator(bits, documents.length);
    }

    @Override
    public int docID() {
      return iterator.docID();
    }

    @Override
    public DocIdSetIterator iterator() {
      return iterator;
    }

    @Override
    public float getMaxScore(int upTo) {
      return boost * max;
    }

    @Override
    public float score() {
      return boost * scores[Arrays.binarySearch(documents, base + docID())];
    }
  }

  @Override
  public void visit(QueryVisitor visitor) {
    visitor.visitLeaf(this);
  }

  @Override
  public String toString(String field) {
    return "nearest(" + documents.length + ")";
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NeighborQuery query
        && Arrays.equals(documents, query.documents)
        && Arrays.equals(scores, query.scores);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(documents);
  }
}
