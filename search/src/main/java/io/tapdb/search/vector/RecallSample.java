// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.search.vector.Embedding;
import io.tapdb.engine.searchindex.Recall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.DocAndFloatFeatureBuffer;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.VectorScorer;
import org.apache.lucene.util.Bits;

/**
 * Measures the recall of one column, with some of its own vectors as queries. One pass over the
 * column finds the true neighbours of them all. Each is then searched for as a stranger would be:
 * its own document does not count, and its edges are not followed.
 */
final class RecallSample {
  private static final int QUERIES = 100;

  /** So many draws may hit deleted documents for each query. */
  private static final int DRAWS = 20;

  /** The elements that one step compares, which takes about five milliseconds. */
  private static final int STEP_ELEMENTS = 32 << 20;

  /** A comparison costs as much as so many elements, beside its own. */
  private static final int OVERHEAD = 96;

  /** One in a graph costs so many times as much as one of the pass, whose vectors are cached. */
  private static final int COST_OF_SEARCH = 4;

  /** The elements that all queries are compared with before the pass reads the next. */
  private static final int BLOCK_ELEMENTS = 64 << 10;

  /** Two ways to compute a score differ by rounding, up to this share of it. */
  private static final float ROUNDING = 5e-7f;

  private record Probe(int document, Embedding vector, TopKnnCollector truth) {}

  private final VectorColumn column;
  private final IndexReader reader;
  private final List<Probe> probes = new ArrayList<>();

  /** The next document of the pass. */
  private int passed;

  private int searched;
  private int wanted;
  private int found;

  RecallSample(VectorColumn column, IndexReader reader, RandomGenerator random) throws IOException {
    this.column = column;
    this.reader = reader;
    List<KnnVectorValues> values = new ArrayList<>();
    int[] starts = new int[reader.leaves().size()];
    int total = 0;
    for (LeafReaderContext leaf : reader.leaves()) {
      values.add(column.valuesIn(leaf.reader()));
      starts[leaf.ord] = total;
      total += values.getLast() == null ? 0 : values.getLast().size();
    }
    Set<Integer> drawn = new HashSet<>();
    for (int i = 0; i < DRAWS * QUERIES && probes.size() < QUERIES && drawn.size() < total; i++) {
      int number = random.nextInt(total);
      if (drawn.add(number)) {
        int segment = ReaderUtil.subIndex(number, starts);
        addProbe(reader.leaves().get(segment), values.get(segment), number - starts[segment]);
      }
    }
  }

  private void addProbe(LeafReaderContext leaf, KnnVectorValues values, int ordinal)
      throws IOException {
    int document = values.ordToDoc(ordinal);
    Bits live = leaf.reader().getLiveDocs();
    if (live == null || live.get(document)) {
      BinaryVector vector =
          switch (column.type()) {
            case FLOAT32 ->
                BinaryVector.ofFloats(((FloatVectorValues) values).vectorValue(ordinal));
            case INT8 -> BinaryVector.ofInt8(((ByteVectorValues) values).vectorValue(ordinal));
            case BITS -> BinaryVector.ofBits(((ByteVectorValues) values).vectorValue(ordinal), 0);
          };
      TopKnnCollector truth = new TopKnnCollector(Recall.LIMIT, Integer.MAX_VALUE);
      probes.add(new Probe(leaf.docBase + document, Embedding.in(vector.value()), truth));
    }
  }

  /** Returns whether more is left. */
  boolean step(WorkMeter meter) throws IOException {
    long left = STEP_ELEMENTS / (OVERHEAD + column.field().dimensions());
    while (left > 0 && searched < probes.size()) {
      SearchEffort effort = new SearchEffort(column.field(), meter, bytes -> {});
      if (passed < reader.maxDoc()) {
        left -= (long) passBlock(effort) * probes.size();
      } else {
        search(probes.get(searched++), effort);
        left -= COST_OF_SEARCH * effort.comparisons();
      }
    }
    return searched < probes.size();
  }

  /** Returns the number of documents that it has looked at. */
  private int passBlock(SearchEffort effort) throws IOException {
    LeafReaderContext leaf = reader.leaves().get(ReaderUtil.subIndex(passed, reader.leaves()));
    KnnVectorValues values = column.valuesIn(leaf.reader());
    int from = passed - leaf.docBase;
    int to = leaf.reader().maxDoc();
    if (values == null) {
      passed = leaf.docBase + to;
      return 0;
    }
    to = Math.min(to, from + BLOCK_ELEMENTS / (OVERHEAD + column.field().dimensions()));
    passed = leaf.docBase + to;
    DocAndFloatFeatureBuffer scores = new DocAndFloatFeatureBuffer();
    for (Probe probe : probes) {
      VectorScorer.Bulk bulk =
          VectorColumn.fullScorer(values, probe.vector()).bulk(DocIdSetIterator.range(from, to));
      do {
        bulk.nextDocsAndScores(to, leaf.reader().getLiveDocs(), scores);
        effort.compared(scores.size);
        for (int i = 0; i < scores.size; i++) {
          if (leaf.docBase + scores.docs[i] != probe.document()) {
            probe.truth().collect(scores.docs[i], column.bounded(scores.features[i]));
          }
        }
      } while (scores.size > 0);
    }
    return to - from;
  }

  /** Counts by scores, since any of several equally near vectors is right. */
  private void search(Probe probe, SearchEffort effort) throws IOException {
    SegmentSearch search = new SegmentSearch(column.field(), probe.vector(), reader, effort);
    search.holdOut(probe.document());
    List<Neighbor> near = search.find(Selection.ALL, Recall.LIMIT + 1, Recall.CANDIDATES);
    near.removeIf(neighbor -> neighbor.document() == probe.document());
    int matched = 0;
    for (ScoreDoc truth : probe.truth().topDocs().scoreDocs) {
      wanted++;
      if (matched < near.size() && near.get(matched).score() >= truth.score * (1 - ROUNDING)) {
        matched++;
      }
    }
    found += matched;
  }

  /** Whether no vector has a neighbour. */
  boolean isEmpty() {
    return probes.size() < 2;
  }

  Recall result() {
    return new Recall(column.field().path(), (double) found / wanted, probes.size());
  }
}
