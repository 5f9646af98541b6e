// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.gridfs.GridFSBucket;
import com.mongodb.client.gridfs.GridFSBuckets;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Updates;
import io.tapdb.document.bson.DocWriter;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.bson.types.ObjectId;

/**
 * One node that has the documents of 1 KB, the prices, the orders and wide documents together. Each
 * row of reads is a {@link Mix}.
 */
final class SharedRows {
  private static final double GOAL = 1.5;
  private static final int WIDE_FIELDS = 200;
  private static final int FILE_BYTES = 1 << 20;
  private static final String VALIDATOR =
      """
      {collMod: 'validated', validator: {$jsonSchema: {bsonType: 'object', required: ['key', 'rank'],
        properties: {key: {bsonType: 'long'}, rank: {bsonType: 'int', minimum: 0, maximum: 999},
                     f0: {bsonType: 'string', maxLength: 100}}}}}""";

  private final Group group;
  private final Data[] all;

  private SharedRows(Group group, Data... all) {
    this.group = group;
    this.all = all;
  }

  static Group group(Settings settings) {
    Table users = Shop.users(settings);
    Table orders = Shop.orders(settings, users.size());
    Index security = PriceRows.indexed(settings);
    Table prices = security.table();
    Table documents = Documents.table(settings.scaled(100_000));
    Table wide = wide(settings.scaled(20_000));
    SharedRows rows =
        new SharedRows(new Group("shared", 1, settings), documents, security, orders, wide);
    Operation ofPrices = PriceRows.counting(prices);
    Operation ofOrders = counting(orders);

    rows.rate(
        "242 documents by an index", Mix.of(prices, 1, PriceRows.ofSecurity(prices), ofPrices));
    rows.rate("$in of 100 ids", Mix.of(orders, 4, OrderRows.byIds(orders.size()), ofOrders));
    rows.rate("a user's newest 10", Mix.of(orders, 16, OrderRows.newest(users.size()), ofOrders));
    rows.scan("distinct by an index", Mix.of(prices, 1, PriceRows.DISTINCT, ofPrices));
    rows.scan("count with a filter", Mix.of(prices, 1, PriceRows.COUNT, ofPrices));
    rows.scan("regular expression", Mix.of(orders, 1, OrderRows.MATCHING, ofOrders));
    rows.scan("$unwind and $group", Mix.of(orders, 1, OrderRows.SOLD, ofOrders));
    rows.scan(
        "read all prices", Mix.of(prices, 1, (collection, random) -> collection.find(), ofPrices));
    rows.scan("filter on the 190th of 200 fields", Mix.of(wide, 1, lateFields(), counting(wide)));
    rows.judged(rows.group.build("build an index", new Index(prices, "volume", "{Volume: 1}")));
    rows.addWrites();
    return rows.group;
  }

  private Row judged(Row row) {
    return row.needing(all).withGoal(GOAL);
  }

  private void rate(String work, Mix mix) {
    judged(group.mixed(work, mix));
  }

  private void scan(String work, Mix mix) {
    judged(group.add(work, Row.Unit.SECONDS, group.settings().steady(), mix));
  }

  static Operation counting(Table table) {
    return (collection, random) -> collection.updateOne(table.any(random), Updates.inc("seen", 1));
  }

  private static Table wide(int size) {
    return Table.of(
        "wide",
        size,
        (writer, id, random) -> {
          for (int field = 1; field <= WIDE_FIELDS; field++) {
            writer.put("field" + field, random.nextInt(100));
          }
        });
  }

  private static Query lateFields() {
    return (collection, random) ->
        collection
            .find(Filters.eq("field190", random.nextInt(100)))
            .projection(Projections.include("field50", "field120", "field199"));
  }

  private void addWrites() {
    Table validated = Table.empty("validated");
    Measure inserts =
        Measure.repeating(
            validated,
            4,
            (collection, random) ->
                collection.insertMany(
                    Stream.generate(() -> withRandomId(random)).limit(100).toList()));
    judged(
        group.rate(
            "100 inserts with a validator and random ids",
            validated,
            4,
            (side, seconds) -> {
              side.database().runCommand(BsonDocument.parse(VALIDATOR));
              return inserts.turn(side, seconds);
            }));
    judged(group.rate("GridFS: store and read 1 MiB", validated, 1, SharedRows::files));
  }

  private static RawBsonDocument withRandomId(RandomGenerator random) {
    DocWriter writer = new DocWriter().put("_id", random.nextLong());
    Documents.withTexts(2).write(writer, random.nextInt(), random);
    return Table.raw(writer);
  }

  private static Sample files(Side side, double seconds) throws InterruptedException {
    GridFSBucket bucket = GridFSBuckets.create(side.database());
    byte[] content = new byte[FILE_BYTES];
    ThreadLocalRandom.current().nextBytes(content);
    return Meter.repeat(
        side,
        1,
        seconds,
        () -> {
          ObjectId file = bucket.uploadFromStream("file", new ByteArrayInputStream(content));
          bucket.downloadToStream(file, OutputStream.nullOutputStream());
        });
  }
}
