// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * A client that writes to the origins of links with {@code w: 1}, so that its writes may be rolled
 * back. Values of a unique field move between documents, updates cross a filter, a capped
 * collection expires documents, and in the replicated database collections and indexes come and go.
 */
final class OriginWrites {
  static final String SHOP = "shop";
  static final String ITEMS = SHOP + ".items";
  static final String EVENTS = SHOP + ".events";
  static final String CARRIED = "carried";
  static final String LARGE = "{size: {$gte: 5}}";
  static final String UNIQUE_INDEX = "indexes: [{key: {code: 1}, name: 'code', unique: true}]";

  private static final long LONGEST_THOUGHT_MILLIS = 250;
  private static final int SIZES = 10;

  /** The number of codes, which bounds the number of documents. */
  private static final int CODES = 30;

  private static final int IDS_OF_A_SET = 1_000_000;

  private final LinkClient client;
  private final RandomGenerator random;
  private final boolean carries;
  private final Doc session;
  private int lastId;
  private long transactions;
  private boolean resting;

  /**
   * A client of that set.
   *
   * @param carries whether the set is the origin of cluster replication
   */
  OriginWrites(LinkWorld world, LinkedSet set, boolean carries) {
    this.client = new LinkClient(world, set);
    this.random = world.random();
    this.carries = carries;
    this.session = json("{id: {$uuid: '%s'}}", new UUID(random.nextLong(), random.nextLong()));
    this.lastId = set.hosts().getFirst().place() * IDS_OF_A_SET;
  }

  /** Whether a document matches {@link #LARGE}. */
  static boolean isLarge(Doc document) {
    return document.get("size").int32() >= SIZES / 2;
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
  private static Doc json(String format, Object... values) {
    return Json.parse(String.format(Locale.ROOT, format, values));
  }

  void begin() {
    client.within(LONGEST_THOUGHT_MILLIS, this::act);
  }

  void rest() {
    resting = true;
  }

  private void act() {
    if (resting) {
      return;
    }
    String database = carries && random.nextInt(3) == 0 ? CARRIED : SHOP;
    int choice = random.nextInt(20);
    if (choice == 0 && database.equals(CARRIED)) {
      define();
    } else if (choice < 3) {
      transact(database);
    } else if (choice < 6) {
      send(database, insert("events"));
    } else {
      send(database, write(database.equals(CARRIED) && choice < 10 ? "spare" : "items"));
    }
  }

  private void send(String database, Doc command) {
    client.send(database, command, reply -> begin());
  }

  private Doc write(String collection) {
    String one = "{code: " + random.nextInt(CODES) + "}";
    int size = random.nextInt(SIZES);
    return switch (random.nextInt(9)) {
      case 0, 1 -> insert(collection);
      case 2, 3 -> json("{delete: '%s', deletes: [{q: %s, limit: 1}]}", collection, one);
      case 4 -> update(collection, one, "{$set: {code: " + random.nextInt(CODES) + "}}", false);
      case 5 ->
          update(
              collection, one, "{code: " + random.nextInt(CODES) + ", size: " + size + "}", false);
      case 6 -> update(collection, "{size: {$gte: " + size + "}}", "{$inc: {n: 1}}", true);
      default ->
          update(
              collection, one, "{$set: {size: " + size + "}, $push: {sizes: " + size + "}}", false);
    };
  }

  private static Doc update(String collection, String filter, String change, boolean all) {
    return json(
        "{update: '%s', updates: [{q: %s, u: %s, multi: %b}]}", collection, filter, change, all);
  }

  private Doc insert(String collection) {
    List<String> documents = new ArrayList<>();
    for (int count = random.nextInt(1, 4); count > 0; count--) {
      documents.add(
          "{_id: "
              + ++lastId
              + ", code: "
              + random.nextInt(CODES)
              + ", size: "
              + random.nextInt(SIZES)
              + "}");
    }
    return json("{insert: '%s', documents: %s, ordered: false}", collection, documents);
  }

  private void transact(String database) {
    transactions++;
    Doc first = inTransaction(write("items")).put("startTransaction", true).build();
    Doc second = inTransaction(write("items")).build();
    Doc commit = inTransaction(json("{commitTransaction: 1}")).build();
    client.send(
        database, first, one -> client.send(database, second, two -> send("admin", commit)));
  }

  private DocWriter inTransaction(Doc command) {
    return new DocWriter()
        .copyAll(command)
        .put("lsid", session)
        .put("txnNumber", transactions)
        .put("autocommit", false);
  }

  private void define() {
    switch (random.nextInt(5)) {
      case 0 -> send(CARRIED, json("{drop: 'spare'}"));
      case 1 ->
          send(
              CARRIED, json("{createIndexes: 'items', indexes: [{key: {size: 1}, name: 'size'}]}"));
      case 2 -> send(CARRIED, json("{dropIndexes: 'items', index: 'size'}"));
      case 3 -> send(CARRIED, json("{createIndexes: 'spare', %s}", UNIQUE_INDEX));
      default ->
          send(
              "admin",
              json("{renameCollection: 'carried.spare', to: 'carried.moved', dropTarget: true}"));
    }
  }
}
