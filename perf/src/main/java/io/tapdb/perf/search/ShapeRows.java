// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import io.tapdb.testkit.VectorShape;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.bson.BsonDocument;

/** The recall on copies, clusters, ordered data and after deletes, next to pgvector's. */
final class ShapeRows {
  private static final double RECALL_GOAL = 0.97;
  private static final int CANDIDATES = 100;
  private static final int DIMENSIONS = 64;
  private static final int QUERIES = 200;

  /** Of a thousand documents, so many stay: first too many for a merge, and then few. */
  private static final List<Integer> LEFT = List.of(800, 400);

  private final SearchNode node;
  private final PostgresPeer peer;
  private final Figures figures;

  /** The peer may be null. */
  ShapeRows(SearchNode node, PostgresPeer peer, Figures figures) {
    this.node = node;
    this.peer = peer;
    this.figures = figures;
  }

  void run(int size) throws SQLException {
    figures
        .report()
        .line(
            String.format(
                Locale.ROOT,
                "%,d vectors of %d dimensions in each shape, %d queries",
                size,
                DIMENSIONS,
                QUERIES));
    for (VectorShape shape : VectorShape.values()) {
      VectorShape.Sample sample = shape.draw(size, QUERIES, DIMENSIONS, new SplittableRandom(1));
      Vectors vectors = new Vectors(sample.indexed(), sample.queries());
      String name = shape.name().toLowerCase(Locale.ROOT);
      build(name, vectors);
      compare(name, name, vectors, TrueNeighbors.MODULUS);
      for (int left : shape == VectorShape.TIGHT_CLUSTERS ? LEFT : List.<Integer>of()) {
        node.collection(name).deleteMany(BsonDocument.parse("{declared: {$gte: " + left + "}}"));
        if (peer != null) {
          peer.run("DELETE FROM " + name + " WHERE id % " + TrueNeighbors.MODULUS + " >= " + left);
        }
        compare(name + ", " + left / 10 + " % left", name, vectors, left);
      }
      node.collection(name).drop();
    }
  }

  private void build(String name, Vectors vectors) throws SQLException {
    node.load(
        name, vectors.indexed().size(), id -> VectorRows.document(id, vectors.indexed().get(id)));
    node.createIndex(
        name,
        "vectorSearch",
        "{fields: [{type: 'vector', path: 'v', similarity: 'euclidean', numDimensions: "
            + DIMENSIONS
            + "}]}");
    if (peer != null) {
      peer.run(
          "CREATE EXTENSION IF NOT EXISTS vector",
          "CREATE TABLE " + name + " (id int, v vector(" + DIMENSIONS + "))");
      peer.load("INSERT INTO " + name + " VALUES (?, ?::real[]::vector)", vectors.indexed());
      peer.run(
          "SET maintenance_work_mem = '1GB'",
          "SET max_parallel_maintenance_workers = 0",
          "CREATE INDEX ON "
              + name
              + " USING hnsw (v vector_l2_ops) WITH (m = 16, ef_construction = 100)");
      peer.set("hnsw.ef_search = " + CANDIDATES);
      peer.set("enable_seqscan = off");
    }
  }

  private void compare(String row, String name, Vectors vectors, int left) {
    node.awaitRest(name);
    String title = "shapes: " + row.replace('_', ' ') + ", recall@10";
    double[] radii =
        vectors.queries().stream().mapToDouble(query -> radius(query, vectors, left)).toArray();
    if (peer != null) {
      String sql =
          "SELECT id FROM " + name + " ORDER BY v <-> ?::real[]::vector LIMIT " + Search.TOP;
      figures.note(
          title,
          Figures.THEIRS,
          recall(query -> peer.ids(sql, vectors.query(query)), vectors, radii),
          "");
    }
    double ours =
        recall(
            query -> node.nearest(name, vectors.query(query), CANDIDATES, new BsonDocument()),
            vectors,
            radii);
    figures.note(title, Figures.OURS, ours, "");
    figures
        .report()
        .targets()
        .judge(
            title,
            "at least " + RECALL_GOAL,
            ours >= RECALL_GOAL,
            String.format(Locale.ROOT, "%.4f", ours));
  }

  /** The distance of the last true neighbour. Any result within it is right, also among copies. */
  private static double radius(float[] query, Vectors vectors, int left) {
    return IntStream.range(0, vectors.indexed().size())
        .filter(id -> id % TrueNeighbors.MODULUS < left)
        .mapToDouble(id -> distance(query, vectors.indexed().get(id)))
        .sorted()
        .toArray()[Search.TOP - 1];
  }

  private static double recall(Search search, Vectors vectors, double[] radii) {
    int found = 0;
    for (int query = 0; query < radii.length; query++) {
      for (int id : search.top(query)) {
        found += distance(vectors.query(query), vectors.indexed().get(id)) <= radii[query] ? 1 : 0;
      }
    }
    return (double) found / (Search.TOP * radii.length);
  }

  private static double distance(float[] one, float[] other) {
    double sum = 0;
    for (int i = 0; i < one.length; i++) {
      double difference = (double) one[i] - other[i];
      sum += difference * difference;
    }
    return sum;
  }
}
