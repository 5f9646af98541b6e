// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.gte;
import static com.mongodb.client.model.Updates.inc;
import static com.mongodb.client.model.Updates.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ErrorCategory;
import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoWriteException;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Accumulators;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.InsertOneModel;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.connection.ClusterType;
import io.tapdb.acceptance.SharedSet;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The official Java driver against a set of three processes. */
@ExtendWith(SharedSet.class)
class OfficialDriverTest {
  private static final int LESS_THAN_ELECTION = 30;

  private static TestCluster set;
  private static MongoClient client;
  private MongoCollection<Document> books;

  @BeforeAll
  static void start(TestCluster shared) {
    set = shared;
    client = connect("");
  }

  @AfterAll
  static void stop() {
    client.close();
  }

  private static MongoClient connect(String options) {
    return MongoClients.create("mongodb://" + set.host(0) + "/?replicaSet=rs0" + options);
  }

  @BeforeEach
  void empty() {
    books = client.getDatabase("shop").getCollection("books");
    books.drop();
  }

  @Test
  void itFindsTheWholeSetFromOneMember() {
    client.getDatabase("admin").runCommand(new Document("ping", 1));
    assertThat(client.getClusterDescription().getType()).isEqualTo(ClusterType.REPLICA_SET);
    TestCluster.await(
        "all members",
        () ->
            client.getClusterDescription().getServerDescriptions().stream()
                    .filter(server -> server.isPrimary() || server.isSecondary())
                    .count()
                == 3);
  }

  @Test
  void documentsAreWrittenReadChangedAndRemoved() {
    assertThat(books.insertOne(new Document("_id", 1).append("title", "A")).wasAcknowledged())
        .isTrue();
    books.insertMany(List.of(new Document("_id", 2), new Document("_id", 3)));
    assertThat(books.updateOne(eq(1), set("title", "B")).getModifiedCount()).isEqualTo(1);
    assertThat(books.updateMany(gte("_id", 2), inc("n", 5)).getModifiedCount()).isEqualTo(2);
    assertThat(books.find(eq(1)).first()).containsEntry("title", "B");
    assertThat(
            books
                .replaceOne(eq(9), new Document("x", 1), new ReplaceOptions().upsert(true))
                .getUpsertedId()
                .asInt32()
                .getValue())
        .isEqualTo(9);
    assertThat(books.findOneAndUpdate(eq(2), inc("n", 1))).containsEntry("n", 5);
    assertThat(books.findOneAndDelete(eq(2))).containsEntry("n", 6);
    assertThat(books.distinct("n", Integer.class).into(new ArrayList<>())).containsExactly(5);
    assertThat(books.deleteMany(new Document()).getDeletedCount()).isEqualTo(3);
    assertThat(books.estimatedDocumentCount()).isZero();
    assertThat(books.countDocuments()).isZero();
  }

  @Test
  void anErrorOfAWriteIsTheOneTheDriverKnows() {
    books.insertOne(new Document("_id", 1));
    assertThatThrownBy(() -> books.insertOne(new Document("_id", 1)))
        .isInstanceOfSatisfying(
            MongoWriteException.class,
            failed ->
                assertThat(failed.getError().getCategory()).isEqualTo(ErrorCategory.DUPLICATE_KEY));
  }

  @Test
  void cursorsAreReadToTheirEnd() {
    List<Document> many = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      many.add(new Document("_id", i));
    }
    books.insertMany(many);
    List<Integer> ids = new ArrayList<>();
    try (MongoCursor<Document> cursor =
        books.find().sort(Sorts.descending("_id")).batchSize(100).cursor()) {
      cursor.forEachRemaining(each -> ids.add(each.getInteger("_id")));
    }
    assertThat(ids).hasSize(3000).startsWith(2999, 2998).endsWith(1, 0);
    Document sum =
        books
            .aggregate(
                List.of(
                    Aggregates.match(gte("_id", 1000)),
                    Aggregates.group(null, Accumulators.sum("n", 1))))
            .first();
    assertThat(sum).containsEntry("n", 2000);
  }

  @Test
  void bulkWritesTellWhatHappenedToEach() {
    var result =
        books.bulkWrite(
            List.of(
                new InsertOneModel<>(new Document("_id", 1)),
                new UpdateOneModel<>(eq(1), set("a", 1)),
                new UpdateOneModel<>(eq(2), set("a", 1), new UpdateOptions().upsert(true)),
                new DeleteOneModel<>(eq(1))));
    assertThat(result.getInsertedCount()).isEqualTo(1);
    assertThat(result.getUpserts()).hasSize(1);
    assertThat(result.getDeletedCount()).isEqualTo(1);
    assertThatThrownBy(
            () ->
                books.bulkWrite(
                    List.of(
                        new InsertOneModel<>(new Document("_id", 2)),
                        new InsertOneModel<>(new Document("_id", 3))),
                    new BulkWriteOptions().ordered(false)))
        .isInstanceOfSatisfying(
            MongoBulkWriteException.class,
            failed -> {
              assertThat(failed.getWriteErrors()).hasSize(1);
              assertThat(failed.getWriteResult().getInsertedCount()).isEqualTo(1);
            });
  }

  @Test
  void indexesAndNamesAreListed() {
    books.createIndex(Indexes.ascending("isbn"), new IndexOptions().unique(true));
    assertThat(books.listIndexes().map(each -> each.getString("name")).into(new ArrayList<>()))
        .containsExactly("_id_", "isbn_1");
    assertThat(client.listDatabaseNames().into(new ArrayList<>())).contains("shop");
    assertThat(client.getDatabase("shop").listCollectionNames().into(new ArrayList<>()))
        .contains("books");
  }

  @Test
  void writesWithoutAcknowledgementAreDone() {
    books.withWriteConcern(WriteConcern.UNACKNOWLEDGED).insertOne(new Document("_id", 1));
    TestCluster.await("the document", () -> books.countDocuments() == 1);
  }

  @Test
  void secondariesAnswerThoseThatAskThem() {
    books.withWriteConcern(WriteConcern.W3).insertOne(new Document("_id", 1));
    assertThat(books.withReadPreference(ReadPreference.secondary()).find().first()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"snappy", "zlib", "zstd"})
  void messagesMayBeCompressed(String name) {
    try (MongoClient compressing = connect("&compressors=" + name)) {
      var pages = compressing.getDatabase("shop").getCollection("pages" + name);
      String text = "word ".repeat(20_000);
      pages.insertOne(new Document("_id", 1).append("text", text));
      assertThat(pages.find().first()).containsEntry("text", text);
    }
  }

  @Test
  void aChangeOfThePrimaryUnderLoadIsNotSeenByThoseWhoWrite() throws Exception {
    AtomicBoolean enough = new AtomicBoolean();
    AtomicInteger written = new AtomicInteger();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (!enough.get()) {
                books.insertOne(new Document("_id", written.get()));
                written.incrementAndGet();
              }
            });
    for (int round = 0; round < 2; round++) {
      int from = written.get();
      TestCluster.await("some writes", () -> written.get() > from + 100 || writer.isDone());
      int old = set.primary();
      set.admin(
          old,
          new Document("replSetStepDown", LESS_THAN_ELECTION)
              .append("secondaryCatchUpPeriodSecs", 10));
      TestCluster.await("another primary", () -> set.primaryOtherThan(old) >= 0);
    }
    int now = written.get();
    TestCluster.await("more writes", () -> written.get() > now + 100 || writer.isDone());
    enough.set(true);
    writer.get();
    assertThat(books.countDocuments()).isEqualTo(written.get());
  }
}
