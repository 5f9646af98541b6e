// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.Document;

/** The data that goes into a directory to keep: something of each kind. */
final class SampleData {
  private static final int ITEMS = 600;
  private static final int LONG_TEXT = 1_200_000;
  private static final Date FAR = Date.from(Instant.parse("2096-02-29T12:00:00Z"));

  private static final String INDEXES =
      """
      [{key: {n: 1}, name: 'n_1'}, {key: {price: -1}, name: 'down', hidden: true},
       {key: {group: 1, 'size.w': -1}, name: 'compound'}, {key: {tags: 1}, name: 'tags_1'},
       {key: {code: 1}, name: 'code_1', unique: true}, {key: {rare: 1}, name: 'rare_1', sparse: true},
       {key: {until: 1}, name: 'until_1', expireAfterSeconds: 60}]""";

  /** A value of every type, in the order of the type numbers. */
  private static final String TYPES =
      """
      [{$numberDouble: '-0.5'}, 'zwölf', {a: {b: [1, {c: null}]}}, {$binary: {base64: 'AAEC', subType: '00'}},
       {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}, {$oid: '0123456789abcdef01234567'}, true,
       {$date: {$numberLong: '-1'}}, null, {$regularExpression: {pattern: 'a+', options: 'i'}},
       {$dbPointer: {'$ref': 'c', '$id': {'$oid': '0123456789abcdef01234567'}}}, {$code: 'f()'}, {$symbol: 's'},
       {$code: 'g()', $scope: {x: 1}}, {$numberInt: '7'}, {$timestamp: {t: 4000000000, i: 2}},
       {$numberLong: '9007199254740993'}, {$numberDecimal: '1.10'}, {$numberDouble: 'NaN'},
       {$numberDouble: 'Infinity'}, {$numberDecimal: '-0E-6176'}, {$minKey: 1}, {$maxKey: 1},
       {$undefined: true}, [1, 'a']]""";

  private static final Set<BsonType> NO_IDS =
      Set.of(BsonType.ARRAY, BsonType.REGULAR_EXPRESSION, BsonType.UNDEFINED);

  private static final String NUMBERED_WRITE =
      """
      {insert: 'numbered', documents: [{_id: 1}, {_id: 2}], txnNumber: {$numberLong: '7'},
       lsid: {id: {$uuid: 'ffeeddcc-bbaa-4988-8766-554433221100'}}}""";

  private SampleData() {}

  static void write(TapClient client) {
    TapDatabase shop = client.database("shop");
    shop.runCommand(BsonDocument.parse("{createIndexes: 'items', indexes: " + INDEXES + "}"));
    TapCollection<Document> items = shop.collection("items");
    items.insertMany(items(0, ITEMS / 2));
    // a second half that updates versions of the first
    items.updateMany(Document.parse("{n: {$mod: [3, 0]}}"), Document.parse("{$inc: {price: 1}}"));
    items.deleteMany(Document.parse("{n: {$mod: [50, 7]}}"));
    items.insertMany(items(ITEMS / 2, ITEMS));
    writeTypes(shop);
    shop.runCommand(Document.parse("{create: 'last', capped: true, size: 1000000, max: 40}"));
    shop.collection("last").insertMany(items(0, 100));
    shop.runCommand(Document.parse("{create: 'empty'}"));
    shop.collection("before").insertOne(new Document("_id", UUID.nameUUIDFromBytes(new byte[1])));
    client
        .database("admin")
        .runCommand(Document.parse("{renameCollection: 'shop.before', to: 'shop.renamed'}"));
    shop.collection("gone").insertOne(new Document("_id", 1));
    shop.runCommand(Document.parse("{drop: 'gone'}"));
    shop.collection("large")
        .insertOne(
            new Document("_id", "x".repeat(900)).append("text", "long ".repeat(LONG_TEXT / 5)));
    client
        .database("Bücher")
        .collection("a.b.ß")
        .insertOne(new Document("_id", "é").append("ü", 1));
  }

  private static List<Document> items(int from, int to) {
    List<Document> items = new ArrayList<>();
    for (int n = from; n < to; n++) {
      Document item =
          new Document("_id", n)
              .append("n", n)
              .append("code", "code-" + n)
              .append("group", n % 7)
              .append("price", n * 0.25)
              .append("size", new Document("w", n % 11).append("h", n % 13))
              .append("tags", List.of("t" + n % 5, "u" + n % 3))
              .append("until", FAR);
      items.add(n % 10 == 0 ? item.append("rare", n) : item);
    }
    return items;
  }

  /** Every value as a field, and as an {@code _id} where that is permitted. */
  private static void writeTypes(TapDatabase shop) {
    BsonArray documents = new BsonArray();
    for (BsonValue value : BsonArray.parse(TYPES)) {
      documents.add(
          new BsonDocument("_id", new BsonInt32(100 + documents.size())).append("v", value));
      if (!NO_IDS.contains(value.getBsonType())) {
        documents.add(new BsonDocument("_id", value));
      }
    }
    shop.runCommand(
        new BsonDocument("insert", new BsonString("types")).append("documents", documents));
  }

  /** A retryable write; its repetition must do nothing but return the same reply. */
  static void writeNumbered(TapClient client) {
    Document reply = client.database("shop").runCommand(BsonDocument.parse(NUMBERED_WRITE));
    if (!Integer.valueOf(2).equals(reply.get("n")) || reply.containsKey("writeErrors")) {
      throw new IllegalStateException("the numbered write was answered " + reply.toJson());
    }
  }
}
