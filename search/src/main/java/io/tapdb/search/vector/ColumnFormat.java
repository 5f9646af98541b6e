// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.vector.graph.GraphWriter;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.bitvectors.FlatBitVectorsScorer;
import org.apache.lucene.codecs.bitvectors.HnswBitVectorsFormat;
import org.apache.lucene.codecs.hnsw.FlatVectorScorerUtil;
import org.apache.lucene.codecs.hnsw.FlatVectorsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104HnswScalarQuantizedVectorsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104ScalarQuantizedVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsWriter;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.util.quantization.QuantizedByteVectorValues.ScalarEncoding;

/**
 * One of Lucene's formats, with more dimensions and with graphs only in merged segments. It has the
 * name of that format, whose reader opens the files, so TapDB has no format of its own.
 */
final class ColumnFormat extends KnnVectorsFormat {
  /** Lucene builds a graph if searching it for so many vectors is cheaper than a scan. */
  private static final int NO_GRAPH = Integer.MAX_VALUE;

  private final FlatVectorsFormat flat;
  private final VectorField.Graph graph;
  private final VectorColumn column;

  private ColumnFormat(
      String name, FlatVectorsFormat flat, VectorField.Graph graph, VectorColumn column) {
    super(name);
    this.column = column;
    this.flat = flat;
    this.graph = graph;
  }

  /**
   * The format of a column.
   *
   * @param lasting whether its segments live long enough to be worth quantizing and graphs
   */
  static ColumnFormat of(VectorColumn column, boolean lasting) {
    VectorField.Graph graph = lasting ? column.field().graph() : null;
    if (column.type() == BinaryVector.Type.BITS) {
      return new ColumnFormat(HnswBitVectorsFormat.NAME, unquantized(column), graph, column);
    }
    if (lasting && column.isQuantized()) {
      ScalarEncoding encoding =
          column.field().quantization() == VectorField.Quantization.SCALAR
              ? ScalarEncoding.UNSIGNED_BYTE
              : ScalarEncoding.SINGLE_BIT_QUERY_NIBBLE;
      return new ColumnFormat(
          Lucene104HnswScalarQuantizedVectorsFormat.NAME,
          new Lucene104ScalarQuantizedVectorsFormat(encoding),
          graph,
          column);
    }
    return new ColumnFormat(
        new Lucene99HnswVectorsFormat().getName(), unquantized(column), graph, column);
  }

  private static FlatVectorsFormat unquantized(VectorColumn column) {
    return new Lucene99FlatVectorsFormat(
        column.type() == BinaryVector.Type.BITS
            ? new FlatBitVectorsScorer()
            : FlatVectorScorerUtil.getLucene99FlatVectorsScorer());
  }

  @Override
  public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
    boolean withGraph =
        graph != null
            && state.context.context() == IOContext.Context.MERGE
            && state.segmentInfo.maxDoc() >= GraphMergePolicy.MIN_GRAPH;
    if (withGraph) {
      return new GraphWriter(state, flat, unquantized(column), graph, column.metric());
    }
    return new Lucene99HnswVectorsWriter(
        state,
        Lucene99HnswVectorsFormat.DEFAULT_MAX_CONN,
        Lucene99HnswVectorsFormat.DEFAULT_BEAM_WIDTH,
        flat,
        flat.fieldsWriter(state),
        1,
        null,
        NO_GRAPH);
  }

  @Override
  public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
    return KnnVectorsFormat.forName(getName()).fieldsReader(state);
  }

  @Override
  public int getMaxDimensions(String field) {
    return VectorField.MAX_DIMENSIONS;
  }
}
