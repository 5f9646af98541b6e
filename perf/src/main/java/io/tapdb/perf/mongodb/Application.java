// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Updates;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.bson.RawBsonDocument;

/** Short requests to four collections, of which a fifth are majority writes. */
final class Application {
  private final Table users;
  private final Table orders;
  private final Table documents;

  Application(Settings settings) {
    users = Shop.users(settings);
    orders = Shop.orders(settings.scaled(30_000), users.size());
    documents = Documents.table(settings.scaled(30_000));
  }

  /** Starts the servers and loads the data. */
  void install(Side side) throws IOException {
    side.start();
    for (Table table : List.of(users, orders, documents, Documents.INSERTS)) {
      table.create(side);
    }
    side.servers().settle();
  }

  /** Sends one request at random each time it runs. */
  Runnable requests(Side side) {
    MongoCollection<RawBsonDocument> ofUsers = side.collection(users);
    MongoCollection<RawBsonDocument> ofOrders = side.collection(orders);
    MongoCollection<RawBsonDocument> ofDocuments = side.collection(documents);
    MongoCollection<RawBsonDocument> ofInserts = side.collection(Documents.INSERTS);
    Operation update = Documents.update(documents);
    Query newest = OrderRows.newest(users.size());
    Query user = Query.one(users::any);
    Query document = Query.one(documents::any);
    return () -> {
      RandomGenerator random = ThreadLocalRandom.current();
      switch (random.nextInt(20)) {
        case 0, 1 -> update.run(ofDocuments, random);
        case 2 -> Documents.INSERT.run(ofInserts, random);
        case 3 -> ofOrders.updateOne(orders.any(random), Updates.inc("views", 1));
        case 4, 5, 6, 7 -> newest.run(ofOrders, random);
        case 8, 9, 10, 11 -> user.run(ofUsers, random);
        default -> document.run(ofDocuments, random);
      }
    };
  }
}
