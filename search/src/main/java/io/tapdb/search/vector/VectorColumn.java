// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.search.vector.Embedding;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.vector.graph.Metric;
import java.io.IOException;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.KnnByteVectorField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.VectorScorer;

/**
 * The vectors of one type of element at one path, which are one field of Lucene. Vectors of
 * different types are never compared.
 */
record VectorColumn(VectorField field, BinaryVector.Type type) {
  String name() {
    return field.path() + '\0' + type;
  }

  /** Lucene's field for a vector that fits. */
  Field of(Embedding vector) {
    return type == BinaryVector.Type.FLOAT32
        ? new KnnFloatVectorField(name(), field.comparable(vector).floats(), function())
        : new KnnByteVectorField(name(), vector.bytes(), function());
  }

  private VectorSimilarityFunction function() {
    return switch (field.similarity()) {
      case EUCLIDEAN -> VectorSimilarityFunction.EUCLIDEAN;
      case DOT_PRODUCT -> VectorSimilarityFunction.DOT_PRODUCT;
      case COSINE ->
          type == BinaryVector.Type.FLOAT32
              ? VectorSimilarityFunction.DOT_PRODUCT
              : VectorSimilarityFunction.COSINE;
    };
  }

  Metric metric() {
    if (type == BinaryVector.Type.BITS) {
      return Metric.HAMMING;
    }
    return field.similarity() == VectorField.Similarity.EUCLIDEAN
        ? Metric.EUCLIDEAN
        : Metric.ANGULAR;
  }

  /** Its full vectors in a segment; null if there are none. */
  KnnVectorValues valuesIn(LeafReader segment) throws IOException {
    KnnVectorValues values =
        type == BinaryVector.Type.FLOAT32
            ? segment.getFloatVectorValues(name())
            : segment.getByteVectorValues(name());
    return values == null || values.size() == 0 ? null : values;
  }

  /** Compares a vector with all of those. */
  static VectorScorer fullScorer(KnnVectorValues values, Embedding target) throws IOException {
    return values instanceof FloatVectorValues floats
        ? floats.rescorer(target.floats())
        : ((ByteVectorValues) values).rescorer(target.bytes());
  }

  boolean isQuantized() {
    return type == BinaryVector.Type.FLOAT32
        && field.quantization() != VectorField.Quantization.NONE;
  }

  /** A score of Lucene, without the rounding that can carry a cosine beyond 1. */
  float bounded(float score) {
    return field.similarity() == VectorField.Similarity.COSINE ? Math.min(1, score) : score;
  }
}
