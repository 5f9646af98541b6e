// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.phrase;

import io.tapdb.search.cost.SearchCost;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.CollectionStatistics;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Explanation;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TermStatistics;
import org.apache.lucene.search.TwoPhaseIterator;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/**
 * Matches any wording of a {@link WordGraph} as a phrase. Lucene makes a query for each wording;
 * this one reads each word once. A document scores as the phrase of the first wording that it has.
 */
public final class GraphPhraseQuery extends Query {
  private static final int[] NO_POSITIONS = {};

  private final String field;
  private final WordGraph graph;
  private final int slop;
  private final SearchCost cost;

  public GraphPhraseQuery(String field, WordGraph graph, int slop, SearchCost cost) {
    this.field = field;
    this.graph = graph;
    this.slop = slop;
    this.cost = cost;
  }

  @Override
  public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost)
      throws IOException {
    return new GraphWeight(searcher, boost);
  }

  private Query candidates() {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    for (List<Term> choice : graph.choices()) {
      BooleanQuery.Builder any = new BooleanQuery.Builder();
      choice.forEach(term -> any.add(new TermQuery(term), BooleanClause.Occur.SHOULD));
      all.add(any.build(), BooleanClause.Occur.FILTER);
    }
    return all.build();
  }

  private final class GraphWeight extends Weight {
    private final IndexSearcher searcher;
    private final float boost;
    private final Weight candidates;
    private final CollectionStatistics ofField;
    private final TermStatistics[] ofTerms = new TermStatistics[graph.terms().size()];

    GraphWeight(IndexSearcher searcher, float boost) throws IOException {
      super(GraphPhraseQuery.this);
      this.searcher = searcher;
      this.boost = boost;
      candidates =
          searcher.createWeight(searcher.rewrite(candidates()), ScoreMode.COMPLETE_NO_SCORES, 1);
      ofField = searcher.collectionStatistics(field);
    }

    @Override
    public @Nullable ScorerSupplier scorerSupplier(LeafReaderContext leaf) throws IOException {
      Scorer some = candidates.scorer(leaf);
      return some == null
          ? null
          : new DefaultScorerSupplier(new GraphScorer(this, leaf.reader(), some.iterator()));
    }

    float score(int[] wording, float frequency, long norm) throws IOException {
      TermStatistics[] words = new TermStatistics[wording.length];
      for (int i = 0; i < words.length; i++) {
        words[i] = statistics(wording[i]);
      }
      return searcher.getSimilarity().scorer(boost, ofField, words).score(frequency, norm);
    }

    private TermStatistics statistics(int number) throws IOException {
      if (ofTerms[number] == null) {
        Term term = graph.terms().get(number);
        IndexReader index = searcher.getIndexReader();
        ofTerms[number] =
            searcher.termStatistics(term, index.docFreq(term), index.totalTermFreq(term));
      }
      return ofTerms[number];
    }

    @Override
    public Explanation explain(LeafReaderContext leaf, int document) throws IOException {
      Scorer scorer = scorer(leaf);
      TwoPhaseIterator phases = scorer == null ? null : scorer.twoPhaseIterator();
      return scorer != null
              && phases != null
              && phases.approximation().advance(document) == document
              && phases.matches()
          ? Explanation.match(scorer.score(), getQuery().toString())
          : Explanation.noMatch("no wording of the phrase");
    }

    @Override
    public boolean isCacheable(LeafReaderContext leaf) {
      return false;
    }
  }

  private final class GraphScorer extends Scorer {
    private final GraphWeight weight;
    private final @Nullable NumericDocValues norms;
    private final TwoPhaseIterator phases;
    private final PostingsEnum[] postings = new PostingsEnum[graph.terms().size()];

    /** Those in the current document, as far as they were needed. */
    private final int[][] positions = new int[postings.length][];

    private int positionsOf = -1;

    GraphScorer(GraphWeight weight, LeafReader segment, DocIdSetIterator candidates)
        throws IOException {
      this.weight = weight;
      norms = segment.getNormValues(field);
      for (int term = 0; term < postings.length; term++) {
        postings[term] = segment.postings(graph.terms().get(term), PostingsEnum.POSITIONS);
      }
      phases =
          new TwoPhaseIterator(candidates) {
            @Override
            public boolean matches() throws IOException {
              return matcher().next();
            }

            @Override
            public float matchCost() {
              return 10f * postings.length;
            }
          };
    }

    private GraphMatcher matcher() {
      cost.meter().pass(positions.length);
      if (positionsOf != docID()) {
        positionsOf = docID();
        Arrays.fill(positions, null);
      }
      return new GraphMatcher(graph, slop, this::positions, cost.meter());
    }

    private int[] positions(int term) throws IOException {
      if (positions[term] == null) {
        PostingsEnum word = postings[term];
        if (word != null && word.docID() < docID()) {
          word.advance(docID());
        }
        positions[term] =
            word != null && word.docID() == docID() ? new int[word.freq()] : NO_POSITIONS;
        for (int i = 0; i < positions[term].length; i++) {
          positions[term][i] = word.nextPosition();
        }
      }
      return positions[term];
    }

    @Override
    public float score() throws IOException {
      int[] first = {};
      float frequency = 0;
      for (GraphMatcher match = matcher(); match.next(); ) {
        first = first.length == 0 ? match.wording() : first;
        frequency += match.weight();
      }
      long norm = norms != null && norms.advanceExact(docID()) ? norms.longValue() : 1;
      return weight.score(first, frequency, norm);
    }

    @Override
    public int docID() {
      return phases.approximation().docID();
    }

    @Override
    public TwoPhaseIterator twoPhaseIterator() {
      return phases;
    }

    @Override
    public DocIdSetIterator iterator() {
      return TwoPhaseIterator.asDocIdSetIterator(phases);
    }

    @Override
    public float getMaxScore(int upTo) {
      return Float.POSITIVE_INFINITY;
    }
  }

  public List<Term> terms() {
    return graph.terms();
  }

  @Override
  public void visit(QueryVisitor visitor) {
    if (visitor.acceptField(field)) {
      visitor
          .getSubVisitor(BooleanClause.Occur.SHOULD, this)
          .consumeTerms(this, terms().toArray(Term[]::new));
    }
  }

  @Override
  public String toString(String defaultField) {
    return field + ":phraseGraph(" + graph + ")~" + slop;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof GraphPhraseQuery phrase
        && graph.equals(phrase.graph)
        && slop == phrase.slop;
  }

  @Override
  public int hashCode() {
    return Objects.hash(graph, slop);
  }
}
