// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.search.vector.Embedding;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.schema.RecordField;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.DocAndFloatFeatureBuffer;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.KnnCollector;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.VectorScorer;
import org.apache.lucene.search.knn.KnnSearchStrategy;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.DocIdSetBuilder;
import org.apache.lucene.util.FixedBitSet;

/**
 * Finds the nearest vectors among selected documents, segment by segment. It searches a segment's
 * graph if that promises less work than a scan of the selection, and scans if the graph gives too
 * few. So it finds as many as are wanted if there are that many.
 */
final class SegmentSearch {
  /**
   * A search of a graph visits some fifteen vectors for each that it has in view, and a visit costs
   * twice as much as a step of a scan.
   */
  private static final int STEPS_PER_CANDIDATE = 30;

  /** Lucene's other way skips the vectors that are not selected, and misses more of the nearest. */
  private static final KnnSearchStrategy THROUGH_ALL_VECTORS = new KnnSearchStrategy.Hnsw(0);

  private final VectorColumn column;
  private final String name;
  private final Embedding target;
  private final IndexReader reader;
  private final WorkMeter meter;

  /** The work of one comparison, in the unit of the meter. */
  private final long comparison;

  SegmentSearch(VectorField field, Embedding vector, IndexReader reader, WorkMeter meter) {
    this.column = new VectorColumn(field, vector.type());
    this.name = column.name();
    this.target = field.comparable(vector);
    this.reader = reader;
    this.meter = meter;
    this.comparison = 1L + field.dimensions() / 16;
  }

  /**
   * The best so many, in their order.
   *
   * @param candidates how many a search of one graph of all vectors would keep in view; 0 to scan
   */
  List<Neighbor> find(Selection selection, int count, int candidates) throws IOException {
    List<ScoreDoc> best = new ArrayList<>();
    for (LeafReaderContext leaf : reader.leaves()) {
      for (ScoreDoc hit : inSegment(leaf, selection, count, candidates)) {
        best.add(new ScoreDoc(leaf.docBase + hit.doc, column.bounded(hit.score)));
      }
      best.sort((a, b) -> Float.compare(b.score, a.score));
      best.subList(Math.min(count, best.size()), best.size()).clear();
    }
    List<Neighbor> found = new ArrayList<>(best.size());
    for (ScoreDoc hit : best) {
      meter.pass(0);
      found.add(new Neighbor(hit.doc, RecordField.of(reader, hit.doc), hit.score));
    }
    found.sort(Neighbor.BEST_FIRST);
    return found;
  }

  private ScoreDoc[] inSegment(
      LeafReaderContext leaf, Selection selection, int count, int candidates) throws IOException {
    LeafReader segment = leaf.reader();
    if (segment.getFieldInfos().fieldInfo(name) == null || segment.numDocs() == 0) {
      return new ScoreDoc[0];
    }
    AcceptDocs accepted = accepted(leaf, selection);
    int size = selection == Selection.ALL ? segment.numDocs() : accepted.cost();
    int wanted = Math.min(count, size);
    // a small graph has few of the nearest vectors, and they are found sooner
    double share = (double) segment.maxDoc() / reader.maxDoc();
    int inView = Math.max(wanted, (int) Math.ceil(candidates * Math.sqrt(Math.sqrt(share))));
    // the fewer are selected, the more vectors a search visits to have enough in view
    double steps = (double) STEPS_PER_CANDIDATE * inView * segment.maxDoc() / size;
    if (candidates > 0 && steps < size) {
      ScoreDoc[] near = throughGraph(segment, accepted, inView, size);
      if (near.length >= wanted) {
        return column.isQuantized() ? rescored(segment, near, wanted) : Arrays.copyOf(near, wanted);
      }
    }
    return selection == Selection.ALL
        ? scan(segment, null, wanted)
        : scan(segment, accepted.iterator(), wanted);
  }

  private static AcceptDocs accepted(LeafReaderContext leaf, Selection selection)
      throws IOException {
    Bits live = leaf.reader().getLiveDocs();
    if (selection == Selection.ALL) {
      return AcceptDocs.fromLiveDocs(live, leaf.reader().maxDoc());
    }
    FixedBitSet bits = selection.in(leaf);
    if (live != null) {
      live.applyMask(bits, 0);
    }
    int size = bits.cardinality();
    return AcceptDocs.fromIteratorSupplier(
        () -> new BitSetIterator(bits, size), null, bits.length());
  }

  /** Finds none if it takes longer than a scan. Lucene scans a segment that has no graph. */
  private ScoreDoc[] throughGraph(LeafReader segment, AcceptDocs accepted, int inView, int size)
      throws IOException {
    KnnCollector collector =
        new KnnCollector.Decorator(new TopKnnCollector(inView, size + 1, THROUGH_ALL_VECTORS)) {
          @Override
          public void incVisitedCount(int count) {
            meter.count(count * comparison);
            super.incVisitedCount(count);
          }
        };
    if (target.floats() != null) {
      segment.searchNearestVectors(name, target.floats(), collector, accepted);
    } else {
      segment.searchNearestVectors(name, target.bytes(), collector, accepted);
    }
    return collector.earlyTerminated() ? new ScoreDoc[0] : collector.topDocs().scoreDocs;
  }

  private ScoreDoc[] rescored(LeafReader segment, ScoreDoc[] near, int wanted) throws IOException {
    DocIdSetBuilder documents = new DocIdSetBuilder(segment.maxDoc());
    DocIdSetBuilder.BulkAdder adder = documents.grow(near.length);
    Arrays.stream(near).forEach(hit -> adder.add(hit.doc));
    return scan(segment, documents.build().iterator(), wanted);
  }

  /**
   * Compares the full vectors of live documents.
   *
   * @param documents null for all
   */
  private ScoreDoc[] scan(LeafReader segment, DocIdSetIterator documents, int wanted)
      throws IOException {
    VectorScorer scorer = wanted == 0 ? null : fullScorer(segment);
    if (scorer == null) {
      return new ScoreDoc[0];
    }
    TopKnnCollector best = new TopKnnCollector(wanted, Integer.MAX_VALUE);
    VectorScorer.Bulk bulk = scorer.bulk(documents);
    DocAndFloatFeatureBuffer scores = new DocAndFloatFeatureBuffer();
    do {
      bulk.nextDocsAndScores(DocIdSetIterator.NO_MORE_DOCS, segment.getLiveDocs(), scores);
      meter.count(scores.size * comparison);
      for (int i = 0; i < scores.size; i++) {
        best.collect(scores.docs[i], scores.features[i]);
      }
    } while (scores.size > 0);
    return best.topDocs().scoreDocs;
  }

  /** Null if the segment has no such vectors. */
  private VectorScorer fullScorer(LeafReader segment) throws IOException {
    if (target.floats() != null) {
      FloatVectorValues values = segment.getFloatVectorValues(name);
      return values == null || values.size() == 0 ? null : values.rescorer(target.floats());
    }
    ByteVectorValues values = segment.getByteVectorValues(name);
    return values == null || values.size() == 0 ? null : values.rescorer(target.bytes());
  }
}
