// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.migrate;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.conversions.Bson;

/** Kinds of load on the origin, each with enough clients to keep it busy. */
enum Writes {
  INSERTS(16) {
    @Override
    void once(MongoClient client) {
      collection(client, "orders").insertOne(order());
    }
  },
  UPDATES(16) {
    @Override
    void once(MongoClient client) {
      collection(client, "accounts").updateOne(anyAccount(), Updates.inc("balance", 1));
    }
  },
  TRANSACTIONS(16) {
    @Override
    void once(MongoClient client) {
      MongoCollection<Document> accounts = collection(client, "accounts");
      try (ClientSession session = client.startSession()) {
        session.withTransaction(
            () -> {
              accounts.updateOne(session, anyAccount(), Updates.inc("balance", -1));
              return accounts.updateOne(session, anyAccount(), Updates.inc("balance", 1));
            });
      }
    }
  },
  BATCHES(2) {
    @Override
    void once(MongoClient client) {
      collection(client, "orders").insertMany(Stream.generate(Writes::order).limit(1000).toList());
    }
  };

  static final String DATABASE = "market";
  private static final int ACCOUNTS = 10_000;

  final int clients;

  Writes(int clients) {
    this.clients = clients;
  }

  abstract void once(MongoClient client);

  static void createAccounts(MongoClient client) {
    collection(client, "accounts")
        .insertMany(
            IntStream.range(0, ACCOUNTS)
                .mapToObj(id -> order().append("_id", id).append("balance", 0))
                .toList());
  }

  static MongoCollection<Document> collection(MongoClient client, String name) {
    return client.getDatabase(DATABASE).getCollection(name);
  }

  private static Document order() {
    return new Document("amount", ThreadLocalRandom.current().nextInt())
        .append("note", "n".repeat(150));
  }

  private static Bson anyAccount() {
    return Filters.eq(ThreadLocalRandom.current().nextInt(ACCOUNTS));
  }
}
