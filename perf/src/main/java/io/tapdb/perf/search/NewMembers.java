// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.harness.set.Ports;
import io.tapdb.perf.load.Alternation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * Measures how soon a new member and a restored node answer a vector search. Their yardstick is a
 * set with the same documents and no search index, whose copies have to answer a find.
 */
final class NewMembers {
  private static final String NAME = "copied";
  private static final String PLAIN = "no index";
  private static final String INDEXED = "index";
  private static final double GOAL = 1.5;
  private static final long LOOK_NANOS = 20_000_000;
  private static final long PATIENCE_NANOS = Duration.ofHours(1).toNanos();

  /** A set, and the first query that its copies get. */
  private record Side(SearchNode node, BsonDocument stage, Path backup) {}

  private final Vectors vectors;
  private final Figures figures;
  private final Path directory;
  private final Path data;

  NewMembers(Vectors vectors, Figures figures, Path directory) {
    this.vectors = vectors;
    this.figures = figures;
    this.directory = directory;
    this.data = directory.resolve("copy");
  }

  void run(int count) throws IOException, InterruptedException {
    try (SearchNode without = new SearchNode(directory.resolve("plain"));
        SearchNode with = new SearchNode(directory.resolve("indexed"))) {
      Side plain =
          new Side(without, BsonDocument.parse("{$limit: 10}"), directory.resolve("plain-backup"));
      Side indexed =
          new Side(
              with,
              SearchNode.vectorSearch(vectors.query(0), 100, new BsonDocument()),
              directory.resolve("indexed-backup"));
      for (Side side : List.of(plain, indexed)) {
        side.node().load(NAME, count, id -> VectorRows.document(id, vectors.further(id)));
      }
      with.createIndex(NAME, "vectorSearch", VectorRows.definition(vectors));
      with.awaitRest(NAME);
      for (Side side : List.of(plain, indexed)) {
        ToolProcess.run(
                "backup",
                "tapdb://" + side.node().set().host(0),
                "--dir",
                side.backup(),
                "--full-speed")
            .close();
      }
      String row = String.format(Locale.ROOT, "%,d vectors: ", count);
      compare(row + "a new member answers", () -> join(plain), () -> join(indexed));
      compare(row + "a restored node answers", () -> restore(plain), () -> restore(indexed));
    }
  }

  private void compare(String row, Alternation.Turn plain, Alternation.Turn indexed)
      throws IOException, InterruptedException {
    Alternation turns =
        new Alternation().with(PLAIN, plain).with(INDEXED, indexed).run(figures.pairs());
    turns.sides().forEach(side -> figures.note(row, side, turns.median(side), "s"));
    turns
        .ratio(INDEXED, PLAIN)
        .judgeAtMost(figures.report().targets(), row + ", time to " + PLAIN, GOAL);
  }

  /** The seconds from the configuration that adds a running node to its first answer. */
  private double join(Side side) throws IOException {
    ServerSet set = side.node().set();
    ChildProcess member = start("--replSet=" + set.name());
    try {
      Document added =
          new Document("_id", 1)
              .append("host", "127.0.0.1:" + member.port())
              .append("priority", 0)
              .append("votes", 0);
      long from = System.nanoTime();
      reconfigure(set, members -> members.add(added));
      double seconds = secondsUntilAnswer(member, side, from);
      reconfigure(set, members -> members.subList(1, 2).clear());
      return seconds;
    } finally {
      end(member);
    }
  }

  /** The seconds from the start of the tool to the first answer of a node on its result. */
  private double restore(Side side) throws IOException, InterruptedException {
    long from = System.nanoTime();
    ToolProcess.run("restore", "--dir", side.backup(), "--dbpath", data).close();
    ChildProcess node = start();
    try {
      return secondsUntilAnswer(node, side, from);
    } finally {
      end(node);
    }
  }

  private ChildProcess start(String... more) throws IOException {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(
        List.of(
            "--dbpath=" + data,
            "--port=" + Ports.next(),
            "--oplogSize=990",
            Product.TAPDB.memoryOption(SearchNode.MEMORY_MEGABYTES)));
    return Product.TAPDB.start(options);
  }

  private void end(ChildProcess node) throws IOException {
    node.kill();
    NodeUnderTest.delete(data);
  }

  private static void reconfigure(ServerSet set, Consumer<List<Document>> change) {
    MongoDatabase admin = set.direct(0).getDatabase("admin");
    Document config =
        admin.runCommand(new Document("replSetGetConfig", 1)).get("config", Document.class);
    change.accept(config.getList("members", Document.class));
    config.put("version", config.getInteger("version") + 1);
    admin.runCommand(new Document("replSetReconfig", config));
  }

  /** It asks with hello first, because a driver pauses after a member has refused a read. */
  private static double secondsUntilAnswer(ChildProcess node, Side side, long from)
      throws IOException {
    try (MongoClient client = MongoClients.create("mongodb://127.0.0.1:" + node.port())) {
      while (!answers(client.getDatabase("search"), side.stage())) {
        if (System.nanoTime() - from > PATIENCE_NANOS) {
          throw new IOException("a copy has not answered within an hour");
        }
        LockSupport.parkNanos(LOOK_NANOS);
      }
      return (System.nanoTime() - from) / 1e9;
    }
  }

  private static boolean answers(MongoDatabase database, BsonDocument stage) {
    try {
      Document hello = database.runCommand(new Document("hello", 1));
      return (hello.getBoolean("isWritablePrimary") || hello.getBoolean("secondary"))
          && database.getCollection(NAME).aggregate(List.of(stage)).into(new ArrayList<>()).size()
              == Search.TOP;
    } catch (MongoCommandException notYet) {
      return false;
    }
  }
}
