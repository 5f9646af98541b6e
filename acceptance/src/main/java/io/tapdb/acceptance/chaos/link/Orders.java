// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.link;

import io.tapdb.acceptance.chaos.work.Workload;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapWriteConcern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * The origin of links. One client inserts numbered orders and deletes the oldest, each only after
 * the write before it was acknowledged by a majority; so every state of the collection has
 * consecutive numbers. Another one updates orders with {@code w: 1}, which may be rolled back.
 */
public final class Orders implements Workload {
  static final String DATABASE = "shop";
  static final String COLLECTION = "orders";
  static final String NAMESPACE = DATABASE + "." + COLLECTION;

  /** The orders that a filtered mirror has; updates move orders in and out. */
  static final Document LARGE = Document.parse("{amount: {$gte: 50}}");

  private static final int KEPT = 300;
  private static final int MAX_AMOUNT = 100;
  private static final int INSERTER = 0;
  private static final Document SPAN =
      Document.parse(
          "{$group: {_id: 1, first: {$min: '$n'}, last: {$max: '$n'}, count: {$sum: 1}}}");

  private final Side side;
  private final TapCollection<Document> orders;
  private volatile long inserted;
  private long deleted;

  /** Creates the collection with its first order. */
  public Orders(Side side) {
    this.side = side;
    this.orders = side.client().database(DATABASE).collection(COLLECTION);
    insert();
  }

  Side side() {
    return side;
  }

  /** The number of the last acknowledged order. */
  long inserted() {
    return inserted;
  }

  @Override
  public String name() {
    return "orders of " + side.name();
  }

  @Override
  public int clients() {
    return 2;
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    if (client != INSERTER) {
      Document change =
          new Document("$set", new Document("amount", random.nextInt(MAX_AMOUNT)))
              .append("$inc", new Document("version", 1));
      long number = inserted - random.nextLong(Math.min(inserted, KEPT));
      orders.withWriteConcern(TapWriteConcern.W1).updateOne(id(number), change);
    } else if (inserted - deleted > KEPT) {
      orders.deleteOne(id(deleted + 1));
      deleted++;
    } else {
      insert();
    }
    return client == INSERTER;
  }

  /** Inserts the next order, unless an attempt that seemed to fail has done so. */
  void insert() {
    long number = inserted + 1;
    Document order = new Document("n", number).append("set", side.name()).append("amount", 0);
    orders.updateOne(
        id(number), new Document("$setOnInsert", order), new TapOptions().upsert(true));
    inserted = number;
  }

  Document id(long number) {
    return new Document("_id", side.name() + number);
  }

  /** The filter of these orders from that number on. */
  Document from(long number) {
    return new Document("set", side.name()).append("n", new Document("$gte", number));
  }

  /** The orders that match, by number. */
  List<Document> find(Document filter) {
    return sorted(orders, filter);
  }

  static List<Document> sorted(TapCollection<Document> collection, Document filter) {
    List<Document> found = new ArrayList<>();
    collection.find(filter).forEach(found::add);
    found.sort(Comparator.comparing(order -> order.getLong("n")));
    return found;
  }

  /**
   * Reads one state of a copy of the orders.
   *
   * @return the highest number, 0 if there are no orders
   * @throws IllegalStateException if the numbers are not consecutive
   */
  static long lastIn(TapCollection<Document> copy, Document filter) {
    for (Document span : copy.aggregate(List.of(new Document("$match", filter), SPAN))) {
      long last = span.getLong("last");
      if (last - span.getLong("first") + 1 != span.getInteger("count")) {
        throw new IllegalStateException(copy.name() + " has gaps or duplicates: " + span.toJson());
      }
      return last;
    }
    return 0;
  }

  @Override
  public List<String> check(TapDatabase end) {
    long last = lastIn(orders, new Document());
    return last >= inserted ? List.of() : List.of("order " + inserted + " is lost");
  }
}
