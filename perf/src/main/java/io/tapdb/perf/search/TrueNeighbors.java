// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** The nearest vectors by the cosine, found by comparing all without the code under test. */
final class TrueNeighbors {
  /** A filter keeps the ids whose remainder by this is below its bound. */
  static final int MODULUS = 1000;

  private record Neighbor(int id, double score) {}

  /** For each bound and query; the worst is the head. */
  private final Map<Integer, List<PriorityQueue<Neighbor>>> best = new HashMap<>();

  TrueNeighbors(Vectors vectors, List<Integer> bounds) {
    int queries = vectors.queries().size();
    for (int bound : bounds) {
      best.put(
          bound,
          Stream.generate(() -> new PriorityQueue<>(Comparator.comparingDouble(Neighbor::score)))
              .limit(queries)
              .toList());
    }
    // by dimension, so that the compiler can make one loop over many queries at a time
    float[][] columns = new float[vectors.dimensions()][queries];
    for (int query = 0; query < queries; query++) {
      for (int i = 0; i < columns.length; i++) {
        columns[i][query] = vectors.query(query)[i];
      }
    }
    for (int id = 0; id < vectors.indexed().size(); id++) {
      float[] products = products(vectors.indexed().get(id), columns);
      for (int bound : bounds) {
        if (id % MODULUS < bound) {
          offer(id, products, best.get(bound));
        }
      }
    }
  }

  /** The dot products of all queries with the vector of length 1 in that direction. */
  private static float[] products(float[] vector, float[][] columns) {
    double squares = 0;
    for (float element : vector) {
      squares += element * element;
    }
    float[] products = new float[columns[0].length];
    for (int i = 0; i < vector.length; i++) {
      float element = (float) (vector[i] / Math.sqrt(squares));
      float[] column = columns[i];
      for (int query = 0; query < products.length; query++) {
        products[query] += element * column[query];
      }
    }
    return products;
  }

  private static void offer(int id, float[] products, List<PriorityQueue<Neighbor>> queues) {
    for (int query = 0; query < products.length; query++) {
      PriorityQueue<Neighbor> queue = queues.get(query);
      if (queue.size() < Search.TOP || products[query] > queue.element().score()) {
        queue.add(new Neighbor(id, products[query]));
        if (queue.size() > Search.TOP) {
          queue.remove();
        }
      }
    }
  }

  /** The share of the true neighbours that the first so many queries find. */
  double recall(Search search, int bound, int queries) {
    long found = 0;
    long wanted = 0;
    for (int query = 0; query < queries; query++) {
      List<Integer> ids = search.top(query);
      PriorityQueue<Neighbor> truth = best.get(bound).get(query);
      found += truth.stream().filter(neighbor -> ids.contains(neighbor.id())).count();
      wanted += truth.size();
    }
    return (double) found / wanted;
  }
}
