// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.training;

import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Accumulators;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import java.time.Instant;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * What most applications do, each often enough to be compiled. Whatever is added here is compiled
 * by every node as soon as its class is loaded, so rare work would only slow down starts.
 */
final class Orders {
  static final String DATABASE = "training";
  static final String COLLECTION = "orders";

  /** Of each round, so many orders are loaded in batches. */
  static final int LOADED = 10;

  private static final Bson COUNT_UP = Updates.inc("count", 1);
  private static final Bson NEWEST_FIRST = Sorts.descending("date");

  private final MongoClient client;
  private final MongoCollection<Document> orders;
  private final int rounds;

  Orders(MongoClient client, int rounds) {
    this.client = client;
    this.orders = client.getDatabase(DATABASE).getCollection(COLLECTION);
    this.rounds = rounds;
  }

  private Document order(int id) {
    return new Document("_id", id)
        .append("user", "user " + id % rounds)
        .append("date", Instant.ofEpochSecond(id))
        .append("total", id * 0.25)
        .append("items", List.of(new Document("number", id % 7), new Document("number", 7)));
  }

  /** Fills the collection anew; the end waits for both members. */
  void write() {
    orders.drop();
    orders.createIndex(Indexes.ascending("user", "date"));
    orders.insertMany(
        IntStream.range(rounds, (1 + LOADED) * rounds).mapToObj(this::order).toList());
    orders.createIndex(Indexes.ascending("date"));
    orders.deleteMany(Filters.gte("_id", LOADED * rounds));
    orders.updateMany(Filters.lt("_id", 2 * rounds), COUNT_UP);
    MongoCollection<Document> majority = orders.withWriteConcern(WriteConcern.MAJORITY);
    repeat(id -> majority.insertOne(order(id)));
    orders.updateOne(Filters.eq(0), COUNT_UP);
  }

  void change() {
    MongoCollection<Document> quick = orders.withWriteConcern(WriteConcern.W1);
    FindOneAndUpdateOptions newest = new FindOneAndUpdateOptions().sort(NEWEST_FIRST);
    try (ClientSession session = client.startSession()) {
      repeat(
          id -> {
            quick.updateOne(Filters.eq(id), COUNT_UP);
            quick.findOneAndUpdate(Filters.eq("user", "user " + id), COUNT_UP, newest);
            session.withTransaction(() -> quick.deleteOne(session, Filters.eq(id)));
          });
    }
  }

  /** From the files, where most data are. */
  void read() {
    client.getDatabase("admin").runCommand(new Document("fsync", 1));
    repeat(
        id -> {
          read(orders.find(Filters.eq(rounds + id)).limit(1));
          read(orders.find(Filters.eq("user", "user " + id)).sort(NEWEST_FIRST).batchSize(5));
        });
    read(orders.distinct("user", BsonValue.class));
    read(orders.find(Filters.gt("total", 1)).sort(Sorts.descending("total")).limit(10));
    read(
        orders.aggregate(
            List.of(
                Aggregates.unwind("$items"),
                Aggregates.group("$items.number", Accumulators.sum("total", "$total")))));
  }

  void useOwnDriver(TapClient own) {
    TapCollection<Document> same = own.database(DATABASE).collection(COLLECTION);
    repeat(
        id -> {
          same.insertOne(order(id));
          same.findOne(new Document("_id", id));
        });
  }

  private void repeat(IntConsumer round) {
    IntStream.range(0, rounds).forEach(round);
  }

  private static void read(Iterable<?> rows) {
    rows.forEach(row -> {});
  }
}
