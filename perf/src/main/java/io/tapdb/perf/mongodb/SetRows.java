// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.ReadConcern;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.product.ServerSet;
import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.bson.RawBsonDocument;

/** A set of three: replicated writes, transactions, and reads that must be confirmed. */
final class SetRows {
  private static final int HOT_ACCOUNTS = 5;
  private static final Table EVENTS = Table.empty("events");

  private static final TransactionOptions MAJORITY =
      TransactionOptions.builder().writeConcern(WriteConcern.MAJORITY).build();

  private SetRows() {}

  static Group group(Settings settings) {
    Group group = new Group("set", 3, settings);
    Table accounts =
        Table.of(
            "accounts",
            Math.max(HOT_ACCOUNTS, settings.scaled(10_000)),
            (writer, id, random) -> writer.put("balance", 1000));
    Index index = PriceRows.indexed(settings);
    reads(group, accounts, 16, OptionalDouble.of(0.5));
    reads(group, accounts, 1, OptionalDouble.empty());
    Row inserts = group.write("majority insert", Documents.INSERTS, 16, Documents.INSERT);
    group.write("majority insert", Documents.INSERTS, 1, Documents.INSERT);
    group.write("majority insert", Documents.INSERTS, 64, Documents.INSERT);
    group.write("w: 1 insert", Documents.INSERTS, 1, SetRows::insertOnPrimary);
    group.write("w: 1 insert", Documents.INSERTS, 16, SetRows::insertOnPrimary);
    group.write(
        "majority $inc",
        accounts,
        16,
        (collection, random) ->
            collection.updateOne(accounts.any(random), Updates.inc("balance", 1)));
    transfers(group, "transfer in a transaction", accounts, accounts.size(), 16);
    transfers(group, "transfer in a transaction", accounts, accounts.size(), 1);
    transfers(group, "transfer among 5 hot accounts", accounts, HOT_ACCOUNTS, 16);
    group.rate("insert until its change event", EVENTS, 1, SetRows::events).withP99Goal();
    group.load("load prices, until all members have them", index.table());
    group.build("build an index, until all members have it", index).withGoal(1.5);
    group.memoryUnder(inserts).needing(index);
    group.task("initial sync of the prices", (side, seconds) -> initialSync(side)).needing(index);
    return group;
  }

  private static void reads(Group group, Table accounts, int threads, OptionalDouble share) {
    Query read = Query.one(accounts::any);
    Query linearizable =
        (collection, random) ->
            read.ask(collection.withReadConcern(ReadConcern.LINEARIZABLE), random);
    Row local = group.pointRead("local read", accounts, threads, read);
    group.pointRead("linearizable read", accounts, threads, linearizable).against(local, share);
  }

  private static void insertOnPrimary(
      MongoCollection<RawBsonDocument> collection, RandomGenerator random) {
    Documents.INSERT.run(collection.withWriteConcern(WriteConcern.W1), random);
  }

  private static void transfers(Group group, String work, Table accounts, int among, int threads) {
    Measure measure =
        (side, seconds) ->
            Meter.repeat(
                side, threads, seconds, () -> transfer(side, side.collection(accounts), among));
    group.rate(work, accounts, threads, measure).withP99Goal();
  }

  private static void transfer(Side side, MongoCollection<RawBsonDocument> accounts, int among) {
    int from = ThreadLocalRandom.current().nextInt(among);
    int to = (from + ThreadLocalRandom.current().nextInt(1, among)) % among;
    try (ClientSession session = side.servers().client().startSession()) {
      session.withTransaction(
          () -> {
            accounts.updateOne(session, Filters.eq(from), Updates.inc("balance", -1));
            return accounts.updateOne(session, Filters.eq(to), Updates.inc("balance", 1));
          },
          MAJORITY);
    }
  }

  private static Sample events(Side side, double seconds) throws InterruptedException {
    MongoCollection<RawBsonDocument> collection = side.collection(EVENTS);
    try (MongoCursor<RawBsonDocument> events =
        collection.watch().withDocumentClass(RawBsonDocument.class).cursor()) {
      return Meter.repeat(
          side,
          1,
          seconds,
          () -> {
            Documents.INSERT.run(collection, ThreadLocalRandom.current());
            var unused = events.next();
          });
    }
  }

  /** A secondary starts with an empty directory. */
  private static Sample initialSync(Side side) throws IOException {
    // the faster side has inserted more into these
    List.of(Documents.INSERTS, EVENTS).forEach(table -> table.drop(side));
    ServerSet servers = side.servers();
    servers.settle();
    int member = (servers.primary() + 1) % servers.size();
    servers.process(member).kill();
    NodeUnderTest.delete(servers.dataDirectory(member));
    return Meter.time(
        side,
        () -> {
          servers.restart(member);
          servers.awaitHealthy();
        });
  }
}
