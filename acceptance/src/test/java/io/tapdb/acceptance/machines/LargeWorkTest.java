// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work that needs more than the base heap of a node of 2 GiB, and borrows it from the cache. */
@Tag("release")
class LargeWorkTest {
  private static final int MEGABYTES = 2048;

  private static ChildProcess node;
  private static MongoClient client;

  private final MongoDatabase database = client.getDatabase("test");
  private final MongoCollection<Document> collection = database.getCollection("c");

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    node =
        NodeUnderTest.process(
            List.of(
                "--dbpath=" + directory,
                "--port=0",
                "--replSet=one",
                "--oplogSize=990",
                "--memoryMB=" + MEGABYTES));
    String host = "127.0.0.1:" + node.port();
    try (MongoClient direct = MongoClients.create("mongodb://" + host)) {
      String set = "{_id: 'one', members: [{_id: 0, host: '" + host + "'}]}";
      direct.getDatabase("admin").runCommand(new Document("replSetInitiate", Document.parse(set)));
    }
    client = MongoClients.create("mongodb://" + host + "/?replicaSet=one");
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  @AfterEach
  void theNodeHasStayedWithinItsMemory() {
    Document memory =
        database.runCommand(new Document("serverStatus", 1)).get("memory", Document.class);
    collection.drop();
    assertThat(memory.getEmbedded(List.of("backstop", "shortages"), Long.class)).isZero();
    assertThat(memory.getEmbedded(List.of("resident", "usedBytes"), Long.class))
        .isLessThan((long) MEGABYTES << 20);
  }

  private static List<Document> documents(int first, int count, int textLength) {
    String text = "t".repeat(textLength);
    return IntStream.range(first, first + count)
        .mapToObj(id -> new Document("_id", id).append("rank", -id).append("text", text))
        .toList();
  }

  private static void inTransaction(Consumer<ClientSession> work) {
    try (ClientSession session = client.startSession()) {
      session.startTransaction();
      work.accept(session);
      session.commitTransaction();
    }
  }

  private static void atOnce(int clients, IntConsumer work) {
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      IntStream.range(0, clients)
          .mapToObj(number -> CompletableFuture.runAsync(() -> work.accept(number), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private List<Integer> idsByRank(int limit, boolean allowDiskUse) {
    return collection
        .find(RawBsonDocument.class)
        .sort(Sorts.ascending("rank"))
        .limit(limit)
        .allowDiskUse(allowDiskUse)
        .map(each -> each.getInt32("_id").getValue())
        .into(new ArrayList<>());
  }

  @Test
  void oneTransactionUpdatesFiftyMegabytesAndAnotherDeletesThem() {
    collection.insertMany(documents(0, 50_000, 1000));
    inTransaction(
        session -> collection.updateMany(session, Filters.empty(), Updates.inc("rank", 50_000)));
    assertThat(collection.countDocuments(Filters.gt("rank", 0))).isEqualTo(50_000);
    inTransaction(session -> collection.deleteMany(session, Filters.empty()));
    assertThat(collection.countDocuments()).isZero();
  }

  @Test
  void oneTransactionInsertsFiftyThousandDocuments() {
    inTransaction(session -> collection.insertMany(session, documents(0, 50_000, 550)));
    assertThat(collection.countDocuments()).isEqualTo(50_000);
  }

  @Test
  void fourLargeTransactionsAreOpenAtOnce() {
    database.createCollection("c");
    insertInNestedTransactions(4);
    assertThat(collection.countDocuments()).isEqualTo(80_000);
  }

  private void insertInNestedTransactions(int count) {
    if (count > 0) {
      inTransaction(
          session -> {
            collection.insertMany(session, documents(count * 20_000, 20_000, 200));
            insertInNestedTransactions(count - 1);
          });
    }
  }

  @Test
  void aLongArrayGetsASecondIndex() {
    collection.insertOne(new Document("tags", IntStream.range(0, 300_000).boxed().toList()));
    collection.createIndex(Indexes.ascending("tags"));
    collection.createIndex(Indexes.ascending("tags", "rank"));
    assertThat(collection.find(Filters.eq("tags", 299_999)).hintString("tags_1_rank_1")).hasSize(1);
  }

  @Test
  void fourClientsSortTheLargestDocuments() {
    documents(0, 8, 16_000_000).forEach(collection::insertOne);
    atOnce(4, number -> assertThat(idsByRank(5, true)).containsExactly(7, 6, 5, 4, 3));
  }

  @Test
  void aSortWithoutDiskHasAHundredMegabytes() {
    collection.insertMany(documents(0, 1000, 100_000));
    assertThat(idsByRank(0, false)).hasSize(1000).startsWith(999);
    collection.insertMany(documents(1000, 100, 100_000));
    assertThatThrownBy(() -> idsByRank(0, false))
        .isInstanceOf(MongoException.class)
        .hasMessageContaining("memory limit of 104857600 bytes");
  }
}
