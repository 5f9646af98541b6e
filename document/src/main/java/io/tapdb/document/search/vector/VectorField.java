// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.Doc;
import java.util.Locale;

/**
 * A path whose vectors an index holds.
 *
 * @param graph how its graphs are built; null if every search compares all vectors
 */
public record VectorField(
    String path, int dimensions, Similarity similarity, Quantization quantization, Graph graph) {
  public static final int MAX_DIMENSIONS = 8192;

  /** Products and distances of longer vectors would overflow a float. */
  private static final double MAX_LENGTH = 1e18;

  /** How two vectors are compared. */
  public enum Similarity {
    EUCLIDEAN,
    COSINE,
    DOT_PRODUCT
  }

  /** The shorter form in which floats are compared before the best are compared in full. */
  public enum Quantization {
    NONE,
    /** A byte for each dimension. */
    SCALAR,
    /** A bit for each dimension. */
    BINARY
  }

  /**
   * The options of an HNSW graph.
   *
   * @param maxEdges the most neighbours of a vector
   * @param numEdgeCandidates how many vectors are considered as its neighbours
   */
  public record Graph(int maxEdges, int numEdgeCandidates) {
    private static final Graph DEFAULT = new Graph(16, 100);

    private static Graph parse(Options options) {
      options.only("maxEdges", "numEdgeCandidates");
      return new Graph(
          options.has("maxEdges")
              ? options.integer("maxEdges", DEFAULT.maxEdges, 64)
              : DEFAULT.maxEdges,
          options.has("numEdgeCandidates")
              ? options.integer("numEdgeCandidates", DEFAULT.numEdgeCandidates, 3200)
              : DEFAULT.numEdgeCandidates);
    }
  }

  /** Parses a mapping of the type {@code vector} or {@code knnVector} in an index for text. */
  public static VectorField ofMapping(String path, Doc mapping) {
    Options options = new Options("the vector field " + path, mapping);
    boolean older = options.string("type").equals("knnVector");
    return parse(path, options, older ? "dimensions" : "numDimensions");
  }

  /**
   * Parses the options of a field.
   *
   * @param size the name of the one that has the number of dimensions
   */
  static VectorField parse(String path, Options options, String size) {
    options.only("type", size, "similarity", "quantization", "indexingMethod", "hnswOptions");
    int dimensions = options.integer(size, 1, MAX_DIMENSIONS);
    options.required("similarity");
    Similarity similarity =
        switch (options.word("similarity", "euclidean", "cosine", "dotProduct")) {
          case "euclidean" -> Similarity.EUCLIDEAN;
          case "cosine" -> Similarity.COSINE;
          default -> Similarity.DOT_PRODUCT;
        };
    String quantization = options.word("quantization", "none", "scalar", "binary");
    boolean flat = options.word("indexingMethod", "hnsw", "flat").equals("flat");
    if (flat && options.has("hnswOptions")) {
      throw options.wrong("hnswOptions", "does not go with the indexingMethod flat");
    }
    return new VectorField(
        path,
        dimensions,
        similarity,
        Quantization.valueOf(quantization.toUpperCase(Locale.ROOT)),
        flat ? null : Graph.parse(options.options("hnswOptions")));
  }

  /** Why a vector cannot be compared with those of this field; null if it can. */
  public String misfit(Embedding vector) {
    if (vector.dimensions() != dimensions) {
      return "it has " + vector.dimensions() + " dimensions, and the index has " + dimensions;
    }
    if (vector.type() == BinaryVector.Type.BITS) {
      return similarity == Similarity.EUCLIDEAN ? null : "bits need the similarity euclidean";
    }
    if (similarity == Similarity.COSINE) {
      return vector.length() > 0 ? null : "a vector of zeros has no cosine";
    }
    return vector.length() <= MAX_LENGTH ? null : "its length exceeds " + MAX_LENGTH;
  }

  /**
   * The form in which a vector that fits is compared. For the cosine, floats get the length 1, so
   * that it is their dot product, which takes a third of the work.
   */
  public Embedding comparable(Embedding vector) {
    boolean floats = vector.type() == BinaryVector.Type.FLOAT32;
    return floats && similarity == Similarity.COSINE ? vector.normalized() : vector;
  }
}
