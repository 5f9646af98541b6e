// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.search.vector.Embedding;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.vector.graph.GraphSearch;
import io.tapdb.search.vector.graph.StoredGraph;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocAndFloatFeatureBuffer;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.VectorScorer;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/**
 * Finds the nearest vectors among selected documents, segment by segment. It searches a segment's
 * graph if that promises less work than a scan of the selection, and scans if the graph gives too
 * few or leaves a doubt. So it finds as many as are wanted if there are that many.
 */
final class SegmentSearch {
  /**
   * A search of a graph visits some fifteen vectors for each that it has in view, and a visit costs
   * twice as much as a step of a scan.
   */
  private static final int STEPS_PER_CANDIDATE = 30;

  /** A scan of quantized vectors keeps so many for each in view, to be compared in full. */
  private static final int SHORTLIST = 8;

  private static final ScoreDoc[] NO_HITS = {};

  private final VectorColumn column;
  private final Embedding target;
  private final IndexReader reader;
  private final SearchEffort effort;
  private int heldOut = -1;

  SegmentSearch(VectorField field, Embedding vector, IndexReader reader, SearchEffort effort) {
    this.column = new VectorColumn(field, vector.type());
    this.target = field.comparable(vector);
    this.reader = reader;
    this.effort = effort;
  }

  /** Does without the edges of the document whose vector is searched for. */
  void holdOut(int document) {
    heldOut = document;
  }

  /**
   * The best so many, in their order.
   *
   * @param candidates how many a search of one graph of all vectors would keep in view; 0 to scan
   */
  List<Neighbor> find(Selection selection, int count, int candidates) throws IOException {
    List<ScoreDoc> best = new ArrayList<>();
    List<Part> unsettled = new ArrayList<>();
    for (LeafReaderContext leaf : reader.leaves()) {
      KnnVectorValues values = leaf.reader().numDocs() == 0 ? null : column.valuesIn(leaf.reader());
      if (values != null) {
        Part part = new Part(leaf, values, selection, count);
        keep(best, part.begin(candidates), leaf, count);
        if (part.search != null) {
          unsettled.add(part);
        }
      }
    }
    for (Part part : unsettled) {
      // a graph without any of the best is not worth more work
      if (best.removeIf(hit -> hit.shardIndex == part.leaf.ord)) {
        keep(best, part.settle(), part.leaf, count);
      }
      effort.widenedGraphSearches += part.search.wasWidened() ? 1 : 0;
    }
    List<Neighbor> found = new ArrayList<>(best.size());
    for (ScoreDoc hit : best) {
      effort.meter().pass(0);
      found.add(new Neighbor(hit.doc, RecordField.of(reader, hit.doc), hit.score));
    }
    found.sort(Neighbor.BEST_FIRST);
    return found;
  }

  private void keep(List<ScoreDoc> best, ScoreDoc[] hits, LeafReaderContext leaf, int count) {
    for (ScoreDoc hit : hits) {
      best.add(new ScoreDoc(leaf.docBase + hit.doc, column.bounded(hit.score), leaf.ord));
    }
    best.sort((a, b) -> a.score == b.score ? a.doc - b.doc : Float.compare(b.score, a.score));
    best.subList(Math.min(count, best.size()), best.size()).clear();
  }

  /** The search of one segment. */
  private final class Part {
    private final LeafReaderContext leaf;
    private final KnnVectorValues values;
    private final Bits live;

    /** Null for all that are live. */
    private final FixedBitSet selected;

    private final int size;
    private final int wanted;

    /** Null unless the first hits are from the graph. */
    private GraphSearch search;

    Part(LeafReaderContext leaf, KnnVectorValues values, Selection selection, int count)
        throws IOException {
      this.leaf = leaf;
      this.values = values;
      this.live = leaf.reader().getLiveDocs();
      this.selected = selection == Selection.ALL ? null : selection.in(leaf);
      if (selected != null && live != null) {
        live.applyMask(selected, 0);
      }
      this.size = selected == null ? leaf.reader().numDocs() : selected.cardinality();
      this.wanted = Math.min(count, size);
    }

    ScoreDoc[] begin(int candidates) throws IOException {
      if (wanted == 0) {
        return NO_HITS;
      }
      LeafReader segment = leaf.reader();
      // a small graph has few of the nearest vectors, and they are found sooner
      double share = (double) segment.maxDoc() / reader.maxDoc();
      int inView = Math.max(wanted, (int) Math.ceil(candidates * Math.sqrt(Math.sqrt(share))));
      // the fewer are selected, the more vectors a search visits to have enough in view
      double steps = (double) STEPS_PER_CANDIDATE * inView * segment.maxDoc() / size;
      if (candidates == 0 || steps >= Math.min(size, values.size())) {
        return scan();
      }
      StoredGraph graph = StoredGraph.in(segment, column.name());
      if (graph == null) {
        return column.isQuantized() ? scanQuantized(inView) : scan();
      }
      effort.graphSearches++;
      Bits accepted = selected == null ? live : selected;
      var request =
          new GraphSearch.Request(target, accepted, size, wanted, inView, heldOut - leaf.docBase);
      GraphSearch begun = new GraphSearch(graph, column.metric(), request, effort);
      search = begun.approach() ? begun : null;
      return search == null ? abandon() : search.results();
    }

    ScoreDoc[] settle() throws IOException {
      return search.settle() ? search.results() : abandon();
    }

    private ScoreDoc[] abandon() throws IOException {
      effort.abandonedGraphSearches++;
      return scan();
    }

    private ScoreDoc[] scan() throws IOException {
      effort.scans++;
      return best(VectorColumn.fullScorer(values, target), selected, wanted);
    }

    /** Scans the full vectors too, if the quantized ones have nearly missed a result. */
    private ScoreDoc[] scanQuantized(int inView) throws IOException {
      effort.scans++;
      VectorScorer quantized = ((FloatVectorValues) values).scorer(target.floats());
      ScoreDoc[] shortlist = best(quantized, selected, SHORTLIST * inView);
      FixedBitSet listed = new FixedBitSet(leaf.reader().maxDoc());
      Arrays.stream(shortlist).forEach(hit -> listed.set(hit.doc));
      ScoreDoc[] hits = best(VectorColumn.fullScorer(values, target), listed, wanted);
      Arrays.stream(shortlist, 0, shortlist.length / GraphSearch.DEPTH_MARGIN)
          .forEach(hit -> listed.clear(hit.doc));
      boolean isInDoubt = Arrays.stream(hits).anyMatch(hit -> listed.get(hit.doc));
      return isInDoubt && size <= (long) GraphSearch.SCAN_BUDGET * inView ? scan() : hits;
    }

    /** The best of the live documents among these, which are null for all. */
    private ScoreDoc[] best(VectorScorer scorer, FixedBitSet documents, int count)
        throws IOException {
      TopKnnCollector best = new TopKnnCollector(count, Integer.MAX_VALUE);
      VectorScorer.Bulk bulk =
          scorer.bulk(
              documents == null ? null : new BitSetIterator(documents, documents.cardinality()));
      DocAndFloatFeatureBuffer scores = new DocAndFloatFeatureBuffer();
      do {
        bulk.nextDocsAndScores(DocIdSetIterator.NO_MORE_DOCS, live, scores);
        effort.compared(scores.size);
        for (int i = 0; i < scores.size; i++) {
          best.collect(scores.docs[i], scores.features[i]);
        }
      } while (scores.size > 0);
      return best.topDocs().scoreDocs;
    }
  }
}
