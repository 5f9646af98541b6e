// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoCommandException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: requests that never end and cursors that leak cost no other client its answers. Method: a
 * real node with {@code --memoryMB 768}, through the official driver.
 */
@Tag("full")
@Timeout(180)
class SlowNeighboursTest {
  private static final int AT_ONCE = 200;
  private static final int ITEMS = 500;

  /** Takes hours for one document, and little memory. */
  private static final String ENDLESS =
      "{$expr: {$lt: [%s, 0]}}".formatted(loop(loop(loop(loop("'$$value'")))));

  @TempDir private static Path directory;
  private static ServerSet set;
  private static MongoDatabase database;
  private static MongoCollection<Document> items;

  private static String loop(String body) {
    return "{$reduce: {input: {$range: [0, {$add: [600, '$_id']}]}, initialValue: 0, in: %s}}"
        .formatted(body);
  }

  @BeforeAll
  static void start() throws IOException {
    set = ServerSet.start(Product.TAPDB, directory.resolve("rs0"), 1, 768, "--oplogSize=64");
    database = set.client().getDatabase("test");
    items = database.getCollection("items");
    items.insertMany(IntStream.range(0, ITEMS).mapToObj(id -> new Document("_id", id)).toList());
  }

  @AfterAll
  static void stop() {
    set.close();
  }

  private static Document admin(Document command) {
    return set.client().getDatabase("admin").runCommand(command);
  }

  private static List<Document> slowOnes() {
    return admin(Document.parse("{currentOp: 1, appName: 'slow', ns: 'test.items'}"))
        .getList("inprog", Document.class);
  }

  private static void othersAreServed() {
    assertThat(items.find().into(new ArrayList<>())).hasSize(ITEMS);
    assertThat(items.updateMany(Filters.lt("_id", 5), Updates.inc("n", 1)).getModifiedCount())
        .isEqualTo(5);
    assertThat(database.listCollectionNames()).contains("items");
    MongoCollection<Document> files = database.getCollection("files");
    try (var stream = files.watch().cursor();
        ClientSession session = set.client().startSession()) {
      session.withTransaction(
          () -> files.insertOne(session, new Document("text", "x".repeat(100_000))));
      assertThat(stream.next().getFullDocument()).containsKey("text");
    }
  }

  private static CompletableFuture<Void> begin(Runnable request) {
    return CompletableFuture.runAsync(request, Thread.ofVirtual()::start);
  }

  @Test
  void othersAreServedBesideEndlessQueriesBatchesAndUpdates() {
    Document endless = Document.parse(ENDLESS);
    List<Consumer<MongoCollection<Document>>> kinds =
        List.of(
            slow -> slow.find(endless).first(),
            slow ->
                slow.aggregate(List.of(new Document("$match", endless)))
                    .batchSize(0)
                    .cursor()
                    .next(),
            slow -> slow.updateMany(endless, Updates.inc("n", 1)));
    try (MongoClient crowd =
        MongoClients.create(set.uri() + "&appName=slow&retryReads=false&maxPoolSize=" + AT_ONCE)) {
      MongoCollection<Document> slow = crowd.getDatabase("test").getCollection("items");
      List<CompletableFuture<Void>> all =
          IntStream.range(0, AT_ONCE)
              .mapToObj(i -> begin(() -> kinds.get(i % kinds.size()).accept(slow)))
              .toList();
      Eventually.until("all have arrived", () -> slowOnes().size() == AT_ONCE);
      othersAreServed();
      assertThat(all).noneMatch(CompletableFuture::isDone);
      Eventually.until(
          "all are killed",
          () -> {
            slowOnes().forEach(op -> admin(new Document("killOp", 1).append("op", op.get("opid"))));
            return all.stream().allMatch(CompletableFuture::isDone);
          });
    }
  }

  /** Whether there was room for one more cursor, of some kilobytes. */
  private static boolean leaks(MongoDatabase leaky) {
    try {
      leaky.runCommand(
          new Document("find", "items")
              .append("batchSize", 1)
              .append("comment", "x".repeat(30_000)));
      return true;
    } catch (MongoCommandException refused) {
      assertThat(refused.getErrorCode()).isEqualTo(146);
      return false;
    }
  }

  @Test
  void othersAreServedBesideAClientWhoseCursorsFillTheirMemory() {
    try (var earlier = items.find().batchSize(1).cursor();
        MongoClient leaky = MongoClients.create(set.uri())) {
      assertThat(
              Stream.generate(() -> leaks(leaky.getDatabase("test")))
                  .limit(5000)
                  .anyMatch(room -> !room))
          .isTrue();
      assertThat(items.find().comment("x".repeat(60_000)).into(new ArrayList<>())).hasSize(ITEMS);
      othersAreServed();
      earlier.next();
      assertThat(earlier.next().get("_id")).isEqualTo(1);
    }
  }
}
