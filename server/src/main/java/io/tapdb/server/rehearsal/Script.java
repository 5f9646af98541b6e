// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.types.ObjectId;

/**
 * Made-up data, and the short requests of which most applications consist. Their values vary in
 * type and size, because the compiler leaves out every branch that has never been taken.
 */
final class Script {
  private static final String DATABASE = "rehearsal";
  private static final String ITEMS = "items";
  private static final String EVENTS = "events";
  private static final int DOCUMENTS = 2000;
  private static final int BATCH = 100;
  private static final int OWNERS = 200;
  private static final long FIRST_DATE = 1_700_000_000_000L;
  private static final String TEXT = "the quick brown fox jumps over the lazy dog ".repeat(25);
  private static final Doc ITEM_INDEXES =
      Json.parse(
          """
          {createIndexes: 'items', indexes: [{name: 'newest', key: {owner: 1, at: -1}},
            {name: 'name', key: {name: 1}, unique: true}, {name: 'part', key: {'parts.n': 1}}]}
          """);
  private static final Doc NEWEST_FIRST = Json.parse("{at: -1}");
  private static final Doc FEW_FIELDS = Json.parse("{name: 1, count: 1, at: 1}");
  private static final Doc COUNT = Json.parse("{$group: {_id: 1, n: {$sum: 1}}}");
  private static final Doc MAJORITY = Json.parse("{w: 'majority'}");
  private static final List<Value> CONCERNS =
      List.of(
          Value.MISSING,
          Value.of(MAJORITY),
          Value.of(Json.parse("{w: 'majority', j: true}")),
          Value.of(Json.parse("{w: 1}")));

  private final RandomGenerator random;
  private int events;

  Script(RandomGenerator random) {
    this.random = random;
  }

  /** Creates the collections. */
  void setUp(ScriptClient client) throws IOException {
    client.call(DATABASE, new DocWriter().copyAll(ITEM_INDEXES));
    for (int first = 0; first < DOCUMENTS; first += BATCH) {
      write(
          client,
          "insert",
          ITEMS,
          IntStream.range(first, first + BATCH).mapToObj(this::item).toList());
      client.receive();
      write(client, "insert", EVENTS, IntStream.range(0, BATCH).mapToObj(i -> newEvent()).toList());
      client.receive();
    }
  }

  /** Sends one request, and leaves its reply to the caller. */
  void sendAny(ScriptClient client) throws IOException {
    switch (random.nextInt(20)) {
      case 0, 1, 2 -> client.send(DATABASE, findOne(ITEMS, anyItem()));
      case 3, 4, 5 -> client.send(DATABASE, findOne(EVENTS, anyEvent()));
      case 6, 7, 8, 9 ->
          client.send(DATABASE, find(ITEMS, anyOwner()).put("sort", NEWEST_FIRST).put("limit", 10));
      case 10 -> client.send(DATABASE, otherRead());
      case 11, 12, 13 -> write(client, "update", ITEMS, List.of(update(anyItem())));
      case 14, 15 -> write(client, "update", EVENTS, List.of(update(anyEvent())));
      case 16, 17, 18 -> write(client, "insert", EVENTS, List.of(newEvent()));
      default -> otherWrite(client);
    }
  }

  /** Plays what takes several requests, and moves the data from the memtable to the files. */
  void interlude(ScriptClient client) throws IOException {
    Doc cursor =
        client.call(DATABASE, find(ITEMS, Doc.EMPTY).put("limit", 150)).get("cursor").doc();
    client.call(
        DATABASE, new DocWriter().put("getMore", cursor.get("id")).put("collection", ITEMS));
    long number = client.nextTransaction();
    DocWriter change = new DocWriter().put("update", ITEMS).put("startTransaction", true);
    change.putDocs("updates", List.of(update(anyItem())));
    client.call(DATABASE, change.put("txnNumber", number).put("autocommit", false));
    DocWriter commit = new DocWriter().put("commitTransaction", 1).put("writeConcern", MAJORITY);
    client.call("admin", commit.put("txnNumber", number).put("autocommit", false));
    // after a failover, drivers repeat the writes that were under way
    write(client, "insert", EVENTS, List.of(newEvent()));
    client.receiveAndRepeat();
    write(client, "update", ITEMS, List.of(update(anyItem())));
    client.receiveAndRepeat();
    client.call("admin", new DocWriter().put("fsync", 1));
  }

  private DocWriter otherRead() {
    return switch (random.nextInt(4)) {
      case 0 ->
          findOne(ITEMS, new DocWriter().put("name", name(random.nextInt(DOCUMENTS))).build())
              .put("projection", FEW_FIELDS);
      case 1 -> {
        List<Value> ids = random.ints(5, 0, DOCUMENTS).mapToObj(Value::of).toList();
        yield find(
            ITEMS, new DocWriter().open("_id").put("$in", Value.arrayOf(ids)).close().build());
      }
      case 2 -> {
        DocWriter filter = new DocWriter().copyAll(anyOwner()).put("open", true);
        yield find(ITEMS, filter.open("at").put("$gte", anyDate()).close().build());
      }
      default ->
          new DocWriter()
              .put("aggregate", ITEMS)
              .putDocs(
                  "pipeline", List.of(new DocWriter().put("$match", anyOwner()).build(), COUNT))
              .put("cursor", Doc.EMPTY);
    };
  }

  private void otherWrite(ScriptClient client) throws IOException {
    if (random.nextBoolean()) {
      Doc removal = new DocWriter().put("q", anyEvent()).put("limit", 1).build();
      write(client, "delete", EVENTS, List.of(removal));
    } else {
      DocWriter command = new DocWriter().put("findAndModify", ITEMS).put("query", anyItem());
      command.put("update", change()).put("new", true);
      client.send(DATABASE, command.put("txnNumber", client.nextTransaction()));
    }
  }

  private static DocWriter find(String collection, Doc filter) {
    return new DocWriter().put("find", collection).put("filter", filter);
  }

  private static DocWriter findOne(String collection, Doc filter) {
    return find(collection, filter).put("limit", 1).put("singleBatch", true);
  }

  private void write(ScriptClient client, String verb, String collection, List<Doc> statements)
      throws IOException {
    DocWriter command =
        new DocWriter()
            .put(verb, collection)
            .put("ordered", true)
            .put("writeConcern", CONCERNS.get(random.nextInt(CONCERNS.size())))
            .put("txnNumber", client.nextTransaction());
    String array = verb.equals("insert") ? "documents" : verb + "s";
    if (random.nextInt(4) == 0) {
      client.send(DATABASE, command.putDocs(array, statements));
    } else {
      client.send(DATABASE, command, array, statements);
    }
  }

  private Doc update(Doc filter) {
    return new DocWriter().put("q", filter).put("u", change()).build();
  }

  private Doc change() {
    DocWriter change = new DocWriter();
    switch (random.nextInt(5)) {
      case 0 -> change.open("$inc").put("count", 1);
      case 1 -> change.open("$inc").put("visits", 1);
      case 2 -> change.open("$set").put("state", TEXT.substring(events % 40, events % 40 + 12));
      case 3 -> change.open("$set").put("note", anyText());
      default -> change.open("$set").put("at", anyDate()).put("open", random.nextBoolean());
    }
    return change.close().build();
  }

  private Doc anyItem() {
    return new DocWriter().put("_id", random.nextInt(DOCUMENTS)).build();
  }

  private Doc anyEvent() {
    return new DocWriter().put("_id", eventId(random.nextInt(events))).build();
  }

  private Doc anyOwner() {
    return new DocWriter().put("owner", random.nextInt(OWNERS)).build();
  }

  private Value anyDate() {
    return Value.date(FIRST_DATE + random.nextInt(Integer.MAX_VALUE));
  }

  private String anyText() {
    return TEXT.substring(0, random.nextInt(random.nextInt(8) == 0 ? TEXT.length() : 100));
  }

  private static String name(int id) {
    return "item-" + id;
  }

  private static ObjectId eventId(int number) {
    return new ObjectId((int) (FIRST_DATE / 1000), number);
  }

  private Doc item(int id) {
    return withFields(new DocWriter().put("_id", id).put("name", name(id)));
  }

  private Doc newEvent() {
    return withFields(new DocWriter().put("_id", eventId(events++)).put("key", random.nextLong()));
  }

  private Doc withFields(DocWriter document) {
    document.copyAll(anyOwner()).put("at", anyDate()).put("open", random.nextBoolean());
    document
        .put("state", "made just now")
        .put("count", 0)
        .put("note", anyText())
        .openArray("parts");
    for (int left = random.nextInt(4); left > 0; left--) {
      document.addOpen().put("n", random.nextInt(1000)).put("price", random.nextDouble()).close();
    }
    return document.close().build();
  }
}
