// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small node serves all of many clients that want large transactions or documents at once. */
class LargeEntriesTest {
  private static final int READERS = 40;
  private static final int TRANSACTIONS = 3;
  private static final int OPERATIONS = 1200;
  private static final int TEXT_BYTES = 20_000;

  @TempDir private Path directory;

  private TestCluster set;
  private MongoClient client;
  private MongoDatabase shop;

  @BeforeEach
  void start() throws IOException {
    set = TestCluster.start(directory, SetShape.of(1).withOption("--memoryMB", "1024"));
    client = MongoClients.create(set.uri("").replace("tapdb://", "mongodb://"));
    shop = client.getDatabase("shop");
  }

  @AfterEach
  void stop() {
    try (TestCluster stopped = set) {
      client.close();
      Operator node = new Operator(stopped, 0);
      node.checkUnharmed();
      assertThat(node.shortages()).isZero();
    }
  }

  /** Each has 24 MB. */
  private void commitTransactions() {
    String text = "x".repeat(TEXT_BYTES);
    for (int i = 0; i < TRANSACTIONS; i++) {
      List<Document> rows =
          IntStream.range(0, OPERATIONS).mapToObj(any -> new Document("text", text)).toList();
      try (ClientSession session = client.startSession()) {
        session.withTransaction(() -> shop.getCollection("imports").insertMany(session, rows));
      }
    }
  }

  private static void atOnce(IntConsumer reader) {
    IntStream.range(0, READERS)
        .mapToObj(
            i -> CompletableFuture.runAsync(() -> reader.accept(i), Thread.ofPlatform()::start))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Test
  @Tag("release")
  void streamsAndQueriesOfTheOplog() {
    BsonTimestamp before =
        shop.runCommand(new Document("create", "imports"))
            .get("operationTime", BsonTimestamp.class);
    commitTransactions();
    shop.getCollection("settings").insertOne(new Document("_id", "last"));
    shop.getCollection("imports").insertOne(new Document("_id", "last"));
    List<Document> last = List.of(Document.parse("{$match: {'documentKey._id': 'last'}}"));
    for (String name : List.of("settings", "imports")) {
      atOnce(
          reader -> {
            try (MongoCursor<?> events =
                shop.getCollection(name).watch(last).startAtOperationTime(before).cursor()) {
              assertThat(events.next()).isNotNull();
            }
          });
    }
    MongoCollection<Document> oplog = client.getDatabase("local").getCollection("oplog.rs");
    atOnce(reader -> assertThat(oplog.countDocuments(Filters.eq("o._id", "last"))).isEqualTo(2));
  }

  @Test
  @Tag("release")
  void writersThatConflictOnLargeDocuments() {
    MongoCollection<Document> scans = shop.getCollection("scans");
    String text = "x".repeat(15_000_000);
    int documents = 8;
    for (int i = 0; i < documents; i++) {
      scans.insertOne(new Document("_id", i).append("text", text));
    }
    atOnce(writer -> scans.updateOne(Filters.eq(writer % documents), Updates.inc("n", 1)));
    assertThat(scans.countDocuments(Filters.eq("n", READERS / documents))).isEqualTo(documents);
  }

  @Test
  @Tag("release")
  void linksThatLagAlsoAfterARestart() throws IOException {
    shop.createCollection("imports");
    int links = READERS / 2;
    for (int i = 0; i < links; i++) {
      String origin = i % 2 == 0 ? "imports" : "tapdb://" + set.host(0) + "/shop.imports";
      shop.runCommand(new Document("create", "copy" + i).append("mirror", origin));
    }
    commitTransactions();
    set.process(0).kill();
    set.startMember(0);
    set.awaitPrimary();
    for (int i = 0; i < links; i++) {
      MongoCollection<Document> copy = shop.getCollection("copy" + i);
      TestCluster.await(
          "mirror " + i,
          Duration.ofMinutes(5),
          () -> copy.estimatedDocumentCount() == TRANSACTIONS * OPERATIONS);
    }
    // half of the links use the line; a round crosses it once more if it has to wait for its turn
    long needed = (long) TEXT_BYTES * OPERATIONS * TRANSACTIONS * links / 2;
    assertThat((double) bytesOnTheLine() / needed).isPositive().isLessThan(3);
  }

  /** Since the node has started. Links to the same member share their line. */
  private long bytesOnTheLine() {
    return client
        .getDatabase("admin")
        .runCommand(new Document("replicationReport", 1))
        .getList("links", Document.class)
        .stream()
        .map(link -> link.get("line", Document.class))
        .filter(Objects::nonNull)
        .mapToLong(line -> line.get("bytesIn", Number.class).longValue())
        .max()
        .orElseThrow();
  }
}
