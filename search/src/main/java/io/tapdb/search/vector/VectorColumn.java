// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.search.vector.Embedding;
import io.tapdb.document.search.vector.VectorField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.KnnByteVectorField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.index.VectorSimilarityFunction;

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

  boolean isQuantized() {
    return type == BinaryVector.Type.FLOAT32
        && field.quantization() != VectorField.Quantization.NONE;
  }

  /** A score of Lucene, without the rounding that can carry a cosine beyond 1. */
  float bounded(float score) {
    return field.similarity() == VectorField.Similarity.COSINE ? Math.min(1, score) : score;
  }
}
