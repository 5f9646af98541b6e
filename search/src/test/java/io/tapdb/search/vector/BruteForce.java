// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.DocWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.lucene.store.Directory;

/** An index, and a model of it that compares all vectors in double precision. */
final class BruteForce implements AutoCloseable {
  private static final int LIMIT = 10;

  final TestIndex index;
  private final String similarity;
  private final String elements;
  private final Map<Long, float[]> vectors = new TreeMap<>();
  private long ids;

  /** The elements are int8, bits, or floats with that quantization. */
  BruteForce(int dimensions, String similarity, String elements, Directory directory)
      throws IOException {
    this.similarity = similarity;
    this.elements = elements;
    String quantization = elements.equals("int8") || elements.equals("bits") ? "none" : elements;
    String field =
        String.format(
            Locale.ROOT,
            "{type: 'vector', path: 'v', numDimensions: %d, similarity: '%s', quantization: '%s'}",
            dimensions,
            similarity,
            quantization);
    index =
        new TestIndex(
            "{fields: [{type: 'filter', path: 'declared'}, " + field + "]}", 1L << 30, directory);
  }

  /** Inserts vectors in so many merges. */
  void load(List<float[]> more, int merges) throws IOException {
    for (int i = 1; i <= more.size(); i++) {
      BinaryVector vector = encoded(more.get(i - 1));
      long id = ids++;
      vectors.put(id, decoded(vector));
      index.put(
          id,
          new DocWriter()
              .put("v", vector.value())
              .put("declared", id % 10)
              .put("other", id % 10)
              .build());
      if (i % (more.size() / merges) == 0) {
        index.flush();
      }
    }
  }

  void remove(LongPredicate which) throws IOException {
    for (long id : List.copyOf(vectors.keySet())) {
      if (which.test(id)) {
        vectors.remove(id);
        index.remove(id);
      }
    }
    index.flush();
  }

  BinaryVector encoded(float[] vector) {
    byte[] bytes = new byte[vector.length];
    byte[] bits = new byte[vector.length / Byte.SIZE + 1];
    for (int i = 0; i < vector.length; i++) {
      bytes[i] = (byte) Math.clamp(Math.round(32 * vector[i]), -127, 127);
      bits[i / Byte.SIZE] |= (byte) (vector[i] > 0 ? 1 << (i % Byte.SIZE) : 0);
    }
    return switch (elements) {
      case "int8" -> BinaryVector.ofInt8(bytes);
      case "bits" -> BinaryVector.ofBits(Arrays.copyOf(bits, bits.length - 1), 0);
      default -> BinaryVector.ofFloats(vector);
    };
  }

  private static float[] decoded(BinaryVector vector) {
    float[] all = new float[vector.dimensions()];
    for (int i = 0; i < all.length; i++) {
      all[i] = vector.get(i);
    }
    return all;
  }

  double recall(List<float[]> queries) throws IOException {
    return recall(queries, "{}", id -> true);
  }

  /** The share of the results, with 100 candidates, that are as near as the tenth nearest. */
  double recall(List<float[]> queries, String filter, LongPredicate passes) throws IOException {
    long found = 0;
    for (float[] query : queries) {
      BinaryVector vector = encoded(query);
      float[] target = decoded(vector);
      double[] nearest = new double[LIMIT];
      Arrays.fill(nearest, Double.MAX_VALUE);
      vectors.forEach(
          (id, other) -> {
            double distance = passes.test(id) ? distance(target, other) : Double.MAX_VALUE;
            if (distance < nearest[LIMIT - 1]) {
              nearest[LIMIT - 1] = distance;
              Arrays.sort(nearest);
            }
          });
      List<Long> hits =
          TestIndex.ids(
              index.search(
                  vector.value(), "{limit: 10, numCandidates: 100, filter: " + filter + "}"));
      assertThat(hits).hasSize(LIMIT).doesNotHaveDuplicates().allMatch(passes::test);
      found +=
          hits.stream()
              .filter(id -> distance(target, vectors.get(id)) <= nearest[LIMIT - 1])
              .count();
    }
    return (double) found / (LIMIT * queries.size());
  }

  /** Any measure with the order of the similarity. */
  private double distance(float[] query, float[] vector) {
    double product = 0;
    double square = 0;
    for (int i = 0; i < query.length; i++) {
      product += (double) query[i] * vector[i];
      square += (double) vector[i] * vector[i];
    }
    return switch (similarity) {
      case "euclidean" -> square - 2 * product;
      case "cosine" -> -product / Math.sqrt(square);
      default -> -product;
    };
  }

  @Override
  public void close() throws IOException {
    index.close();
  }
}
