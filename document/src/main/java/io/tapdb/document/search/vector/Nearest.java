// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import io.tapdb.document.bson.Doc;
import java.util.List;

/**
 * What a search for the nearest vectors asks for.
 *
 * @param limit how many results are wanted
 * @param candidates how many vectors a search of a graph keeps in view; 0 to compare all
 */
public record Nearest(String path, Embedding vector, int limit, int candidates) {
  private static final int MAX_CANDIDATES = 10_000;

  /** MongoDB's bound for an exact search. */
  private static final int MAX_LIMIT = Integer.MAX_VALUE - 17;

  /** Parses the operator {@code vectorSearch} of {@code $search}, without its filter and score. */
  public static Nearest parse(Doc operator) {
    return parse(new Options("vectorSearch", operator));
  }

  static Nearest parse(Options options) {
    for (String hosted : List.of("query", "model")) {
      if (options.has(hosted)) {
        throw options.wrong(
            hosted,
            "needs a hosted embedding model, which TapDB does not call; send a queryVector");
      }
    }
    String path = options.string("path");
    Embedding vector = vector(options, "queryVector");
    int limit = options.integer("limit", 1, MAX_LIMIT);
    if (options.flag("exact")) {
      if (options.has("numCandidates")) {
        throw options.wrong("numCandidates", "must be left out if exact is true");
      }
      return new Nearest(path, vector, limit, 0);
    }
    int candidates = options.integer("numCandidates", 1, MAX_CANDIDATES);
    if (candidates < limit) {
      throw options.wrong("numCandidates", "must not be less than the limit");
    }
    return new Nearest(path, vector, limit, candidates);
  }

  /** Parses the older operator {@code knnBeta}, without its filter and score. */
  public static Nearest ofKnnBeta(Doc operator) {
    Options options = new Options("knnBeta", operator);
    int k = options.integer("k", 1, MAX_CANDIDATES);
    return new Nearest(options.string("path"), vector(options, "vector"), k, k);
  }

  private static Embedding vector(Options options, String name) {
    Embedding vector = Embedding.in(options.required(name));
    if (vector == null) {
      throw options.wrong(
          name,
          "must be an array of numbers or a binary vector without padding, with at most "
              + VectorField.MAX_DIMENSIONS
              + " elements that are finite as float32 and no decimals");
    }
    return vector;
  }

  public boolean isExact() {
    return candidates == 0;
  }
}
