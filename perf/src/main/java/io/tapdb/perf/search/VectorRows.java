// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import static io.tapdb.perf.search.Figures.OURS;
import static io.tapdb.perf.search.Figures.THEIRS;

import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * The build, recall and speed of a vector index, next to pgvector's with the same options. Each
 * side searches with the fewest candidates that give it the wanted recall.
 */
final class VectorRows {
  private static final String NAME = "vectors";
  private static final double RECALL_GOAL = 0.98;
  private static final double SPEED_GOAL = 1.5;
  private static final double BUILD_GOAL = 1.25;
  private static final int WRITES_PER_SECOND = 200;
  private static final List<Integer> CANDIDATES =
      List.of(40, 50, 60, 70, 80, 100, 120, 150, 200, 300, 500, 1000);

  /** How many documents of a thousand pass: all, and each filter. */
  private static final List<Integer> BOUNDS = List.of(TrueNeighbors.MODULUS, 100, 10, 1);

  /** Some filters read the whole collection, so they get fewer queries. */
  private static final int FILTERED_QUERIES = 100;

  /** Fields with the same values: in the search index, in an ordinary one, and in none. */
  private static final List<String> FILTER_PATHS = List.of("declared", "indexed", "plain");

  private final Vectors vectors;
  private final SearchNode node;
  private final PostgresPeer peer;
  private final Figures figures;
  private int candidates = 100;

  /** The peer may be null. */
  VectorRows(Vectors vectors, SearchNode node, PostgresPeer peer, Figures figures) {
    this.vectors = vectors;
    this.node = node;
    this.peer = peer;
    this.figures = figures;
  }

  static String definition(Vectors vectors) {
    return "{fields: [{type: 'filter', path: 'declared'},"
        + " {type: 'vector', path: 'v', similarity: 'cosine', numDimensions: "
        + vectors.dimensions()
        + "}]}";
  }

  static BsonDocument document(int id, float[] vector) {
    BsonDocument document = new BsonDocument("_id", new BsonInt32(id));
    FILTER_PATHS.forEach(path -> document.append(path, new BsonInt32(id % TrueNeighbors.MODULUS)));
    return document.append("v", Vectors.binary(vector));
  }

  /** Builds both indexes at the same time, each on one core, so that they meet the same machine. */
  void build() throws SQLException {
    node.load(NAME, vectors.indexed().size(), id -> document(id, vectors.indexed().get(id)));
    node.collection(NAME).createIndex(new BsonDocument("indexed", new BsonInt32(1)));
    if (peer != null) {
      peer.run(
          "CREATE EXTENSION vector",
          "CREATE TABLE vectors (id int PRIMARY KEY, indexed int GENERATED ALWAYS AS (id % "
              + (TrueNeighbors.MODULUS + ") STORED, v vector(" + vectors.dimensions() + "))"));
      peer.load("INSERT INTO vectors (id, v) VALUES (?, ?::real[]::vector)", vectors.indexed());
      peer.run("CREATE INDEX ON vectors (indexed)", "VACUUM ANALYZE vectors");
    }
    CompletableFuture<Double> ours =
        CompletableFuture.supplyAsync(this::buildOurs, Thread.ofPlatform()::start);
    if (peer != null) {
      double theirs =
          peer.run(
              "SET maintenance_work_mem = '1GB'",
              "SET max_parallel_maintenance_workers = 0",
              "CREATE INDEX ON vectors USING hnsw (v vector_cosine_ops)"
                  + " WITH (m = 16, ef_construction = 100)");
      figures.note("vectors: build, CPU time", THEIRS, theirs, "s");
      String target = "vectors: CPU time of the build to pgvector's";
      figures.report().targets().atMost(target, BUILD_GOAL, ours.join() / theirs, "");
    }
    figures.note("vectors: build, CPU time", OURS, ours.join(), "s");
    figures.note("vectors: segments", OURS, node.state(NAME).getInteger("segments"), "");
  }

  private double buildOurs() {
    double before = node.cpuSeconds();
    node.createIndex(NAME, "vectorSearch", definition(vectors));
    node.awaitRest(NAME);
    return node.cpuSeconds() - before;
  }

  void compare() throws IOException, InterruptedException, SQLException {
    TrueNeighbors truth = new TrueNeighbors(vectors, BOUNDS);
    Map<String, Search> sides = new LinkedHashMap<>();
    if (peer != null) {
      sides.put(THEIRS, theirs(""));
    }
    sides.put(OURS, ours(new BsonDocument()));
    for (Map.Entry<String, Search> side : sides.entrySet()) {
      tune(side.getKey(), side.getValue(), truth);
    }
    figures.warm(sides.get(OURS));
    figures.compareSpeed("vectors: top ten", sides, SPEED_GOAL);
    if (peer != null) {
      // without it, pgvector filters only the candidates that it has found
      peer.set("hnsw.iterative_scan = relaxed_order");
    }
    for (int bound : BOUNDS.subList(1, BOUNDS.size())) {
      String row = "vectors: a filter keeps " + bound / 10.0 + " %, ";
      for (String path : FILTER_PATHS) {
        Search search = ours(BsonDocument.parse("{" + path + ": {$lt: " + bound + "}}"));
        judgeRecall(row + path, filtered(row + path, OURS, search, bound, truth));
      }
      if (peer != null) {
        var unused =
            filtered(row + "indexed", THEIRS, theirs("WHERE indexed < " + bound), bound, truth);
      }
    }
  }

  private void tune(String side, Search search, TrueNeighbors truth) throws SQLException {
    double recall = 0;
    int chosen = 0;
    for (int i = 0; i < CANDIDATES.size() && recall < RECALL_GOAL; i++) {
      chosen = CANDIDATES.get(i);
      if (side.equals(OURS)) {
        candidates = chosen;
      } else {
        peer.set("hnsw.ef_search = " + chosen);
      }
      recall = truth.recall(search, TrueNeighbors.MODULUS, vectors.queries().size());
    }
    figures.note("vectors: candidates", side, chosen, "");
    figures.note("vectors: recall@10", side, recall, "");
    if (side.equals(OURS)) {
      judgeRecall("vectors", recall);
    }
  }

  private void judgeRecall(String row, double recall) {
    String measured = String.format(Locale.ROOT, "%.4f", recall);
    figures
        .report()
        .targets()
        .judge(row + ", recall@10", "at least " + RECALL_GOAL, recall >= RECALL_GOAL, measured);
  }

  private double filtered(String row, String side, Search search, int bound, TrueNeighbors truth) {
    int queries = Math.min(FILTERED_QUERIES, vectors.queries().size());
    double recall = truth.recall(search, bound, queries);
    figures.note(row + ", recall@10", side, recall, "");
    figures.note(
        row, side, 1e3 / Figures.rate(search, 1, figures.seconds(), new AtomicInteger()), "ms");
    return recall;
  }

  private Search ours(BsonDocument filter) {
    return query -> node.nearest(NAME, vectors.query(query), candidates, filter);
  }

  private Search theirs(String condition) {
    String sql =
        "SELECT id, v <=> ?::real[]::vector AS distance FROM vectors "
            + (condition + " ORDER BY distance LIMIT " + Search.TOP);
    return query -> peer.ids(sql, vectors.query(query));
  }

  UnderWrites.Workload workload() {
    return new UnderWrites.Workload(
        NAME,
        vectors.indexed().size(),
        WRITES_PER_SECOND,
        (id, version) -> document(id, vectors.further(version)),
        ours(new BsonDocument()));
  }
}
