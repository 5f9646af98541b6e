// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import org.apache.lucene.util.VectorUtil;

/** How the distance of two vectors is measured. */
public enum Metric {
  EUCLIDEAN,
  /** By their directions alone. */
  ANGULAR,
  /** By the number of bits that differ. */
  HAMMING;

  /** Like all distances of this package, it is in proportion to the square of a length. */
  double distance(float[] a, float[] b) {
    return this == ANGULAR
        ? angular(
            VectorUtil.dotProduct(a, b), VectorUtil.dotProduct(a, a), VectorUtil.dotProduct(b, b))
        : VectorUtil.squareDistance(a, b);
  }

  double distance(byte[] a, byte[] b) {
    return switch (this) {
      case EUCLIDEAN -> VectorUtil.squareDistance(a, b);
      case ANGULAR ->
          angular(
              VectorUtil.dotProduct(a, b),
              VectorUtil.dotProduct(a, a),
              VectorUtil.dotProduct(b, b));
      case HAMMING -> VectorUtil.xorBitCount(a, b);
    };
  }

  private static double angular(double product, double squareOfA, double squareOfB) {
    double lengths = Math.sqrt(squareOfA * squareOfB);
    return lengths == 0 ? 1 : Math.max(0, 1 - product / lengths);
  }
}
