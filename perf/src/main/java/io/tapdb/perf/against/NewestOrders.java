// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.against;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.ThreadLoop;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.bson.BsonDateTime;
import org.bson.Document;

/** The orders of a shop, with a compound index that gives a user's newest ten. */
final class NewestOrders {
  private static final int USERS = 2000;
  private static final int ORDERS_OF_USER = 25;
  private static final int PAGE = 10;
  private static final Document NEWEST_FIRST = new Document("date", -1);

  private final TapCollection<Document> orders;

  NewestOrders(TapClient client) {
    orders = client.database("shop").collection("orders");
    orders.createIndex(new Document("user", 1).append("date", -1));
    orders.createIndex(new Document("status", 1).append("date", -1));
    for (int round = 0; round < ORDERS_OF_USER; round++) {
      int first = round * USERS;
      orders.insertMany(
          IntStream.range(first, first + USERS).mapToObj(NewestOrders::order).toList());
    }
  }

  private static Document order(int id) {
    return new Document("_id", id)
        .append("user", id % USERS)
        .append("status", id % 5)
        .append("date", new BsonDateTime(1000L * id))
        .append("note", "x".repeat(200));
  }

  /** The queries per second of that many threads. */
  double rate(int threads, double seconds) throws InterruptedException {
    return new ThreadLoop(threads, Thread.ofPlatform().daemon().factory())
        .during("newest", new ClosedLoop.Seconds(seconds), this::query)
        .perSecond();
  }

  private void query() {
    Document user = new Document("user", ThreadLocalRandom.current().nextInt(USERS));
    if (orders.find(user).sort(NEWEST_FIRST).limit(PAGE).toList().size() != PAGE) {
      throw new IllegalStateException("orders of " + user + " are missing");
    }
  }
}
