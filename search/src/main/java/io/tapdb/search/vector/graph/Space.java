// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import io.tapdb.document.search.vector.Embedding;
import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.VectorEncoding;

/** The full vectors of a segment, of either type of element. Not thread-safe. */
record Space(KnnVectorValues values, Metric metric) {
  /** An odd number whose bits look random. */
  private static final long MIXER = 0x9E3779B97F4A7C15L;

  /** A vector from which distances are measured. */
  interface Point {
    double distanceTo(int node) throws IOException;
  }

  static KnnVectorValues valuesIn(KnnVectorsReader reader, FieldInfo field) throws IOException {
    return field.getVectorEncoding() == VectorEncoding.BYTE
        ? reader.getByteVectorValues(field.name)
        : reader.getFloatVectorValues(field.name);
  }

  Point at(int node) throws IOException {
    return hasFloats() ? at(floats(node).clone()) : at(bytes(node).clone());
  }

  Point at(Embedding vector) {
    return hasFloats() ? at(vector.floats()) : at(vector.bytes());
  }

  private Point at(float[] vector) {
    return node -> metric.distance(vector, floats(node));
  }

  private Point at(byte[] vector) {
    return node -> metric.distance(vector, bytes(node));
  }

  boolean areEqual(int one, int other) throws IOException {
    return hasFloats()
        ? Arrays.equals(floats(one).clone(), floats(other))
        : Arrays.equals(bytes(one).clone(), bytes(other));
  }

  /** The hash of the JDK has few values for vectors of round numbers. */
  int hash(int node) throws IOException {
    long hash = 1;
    if (hasFloats()) {
      for (float element : floats(node)) {
        hash = mix(hash, Float.floatToRawIntBits(element));
      }
    } else {
      for (byte element : bytes(node)) {
        hash = mix(hash, element);
      }
    }
    return Long.hashCode(hash);
  }

  private static long mix(long hash, int element) {
    return Long.rotateLeft((hash + element) * MIXER, Integer.SIZE);
  }

  private boolean hasFloats() {
    return values instanceof FloatVectorValues;
  }

  private float[] floats(int node) throws IOException {
    return ((FloatVectorValues) values).vectorValue(node);
  }

  private byte[] bytes(int node) throws IOException {
    return ((ByteVectorValues) values).vectorValue(node);
  }
}
