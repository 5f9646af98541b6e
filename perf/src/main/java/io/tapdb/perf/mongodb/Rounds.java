// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexModel;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/** What one round of each kind of {@link HeavyWork} sends. */
final class Rounds {
  private static final int SCANS = 16;
  private static final int STREAMS = 200;
  private static final int LARGE_DOCUMENTS_KEPT = 8;
  private static final Query EXPENSIVE = Query.count("{'items.cents': {$gt: 9900}}");
  private static final Query ITEMS_BY_USER =
      Query.pipeline(
          "{$group: {_id: '$user', items: {$push: '$items'}}}",
          "{$project: {orders: {$size: '$items'}}}");

  /** Only the work is timed. */
  record Round(Runnable work, Runnable cleanUp) {
    Round(Runnable work) {
      this(work, () -> {});
    }
  }

  private final MongoClient client;
  private final MongoDatabase database;
  private final Settings settings;
  private final MongoCollection<RawBsonDocument> orders;
  private final RandomGenerator random = new SplittableRandom(0);
  private int number;

  Rounds(MongoClient client, Settings settings) {
    this.client = client;
    this.settings = settings;
    database = client.getDatabase(Side.DATABASE).withWriteConcern(WriteConcern.MAJORITY);
    orders = collection(orders(settings).collection());
  }

  /** The collection that the rounds share, which the application does not use. */
  static Table orders(Settings settings) {
    return orders("archive", settings);
  }

  private static Table orders(String collection, Settings settings) {
    Table all = Shop.orders(settings.scaled(400_000), Shop.users(settings).size());
    return new Table(collection, all.size(), all.documents(), List.of("{user: 1, date: -1}"));
  }

  Round prepare(HeavyWork work) {
    number++;
    return switch (work) {
      case GROUP -> group();
      case SCANS -> scans();
      case INDEXES -> indexes();
      case TRANSACTIONS -> transaction();
      case NEW_FIELD -> newField();
      case DELETE -> deleteAndDrop();
      case LARGE_DOCUMENTS -> largeDocument();
      case IMPORT -> importDocuments();
      case STREAMS -> streams();
    };
  }

  private Round group() {
    return new Round(() -> ITEMS_BY_USER.run(orders, random));
  }

  private Round scans() {
    Runnable scan = () -> EXPENSIVE.run(orders, ThreadLocalRandom.current());
    return new Round(() -> runAtOnce(Collections.nCopies(SCANS, scan)));
  }

  private Round indexes() {
    List<BsonDocument> keys =
        Stream.of("{status: 1, date: -1}", "{'items.number': 1}").map(BsonDocument::parse).toList();
    return new Round(
        () -> orders.createIndexes(keys.stream().map(IndexModel::new).toList()),
        () -> keys.forEach(orders::dropIndex));
  }

  private Round transaction() {
    int size = settings.scaled(20_000);
    int first = number % (orders(settings).size() / size) * size;
    Bson range = Filters.and(Filters.gte("_id", first), Filters.lt("_id", first + size));
    ClientSession session = client.startSession();
    return new Round(
        () ->
            session.withTransaction(
                () -> orders.updateMany(session, range, Updates.inc("revision", 1))),
        session::close);
  }

  private Round newField() {
    return new Round(() -> orders.updateMany(Filters.empty(), Updates.set("v" + number, true)));
  }

  private Round deleteAndDrop() {
    Table table = orders("obsolete", settings);
    table.create(database);
    client.getDatabase("admin").runCommand(new Document("fsync", 1));
    MongoCollection<RawBsonDocument> obsolete = collection(table.collection());
    return new Round(
        () -> {
          obsolete.deleteMany(Filters.mod("_id", 2, 0));
          obsolete.drop();
        });
  }

  /** Stores a document, reads it, and deletes an older one. */
  private Round largeDocument() {
    byte[] content = new byte[settings.scaled(12_000_000)];
    random.nextBytes(content);
    Document document = new Document("_id", number).append("content", content);
    MongoCollection<RawBsonDocument> large = collection("large");
    return new Round(
        () -> {
          large.withDocumentClass(Document.class).insertOne(document);
          Objects.requireNonNull(large.find(Filters.eq(number)).first());
          large.deleteOne(Filters.eq(number - LARGE_DOCUMENTS_KEPT));
        });
  }

  private Round importDocuments() {
    List<RawBsonDocument> documents = new ArrayList<>();
    Documents.table(settings.scaled(200_000)).documents().get().forEachRemaining(documents::add);
    Table table = new Table("imported", documents.size(), documents::iterator, List.of());
    return new Round(() -> table.create(database), collection(table.collection())::drop);
  }

  /** Single inserts, until every stream has shown them all. */
  private Round streams() {
    int inserts = settings.scaled(200);
    MongoCollection<RawBsonDocument> watched = collection("watched");
    Runnable insert = () -> Documents.INSERT.run(watched, random);
    insert.run();
    List<MongoCursor<RawBsonDocument>> streams =
        Stream.generate(() -> watched.watch().withDocumentClass(RawBsonDocument.class).cursor())
            .limit(STREAMS)
            .toList();
    List<Runnable> tasks = new ArrayList<>();
    streams.forEach(stream -> tasks.add(repeated(inserts, stream::next)));
    tasks.add(repeated(inserts, insert));
    return new Round(() -> runAtOnce(tasks), () -> streams.forEach(MongoCursor::close));
  }

  private MongoCollection<RawBsonDocument> collection(String name) {
    return database.getCollection(name, RawBsonDocument.class);
  }

  private static Runnable repeated(int times, Runnable task) {
    return () -> Collections.nCopies(times, task).forEach(Runnable::run);
  }

  /** Waits for the last task first, since the others may depend on its success. */
  private static void runAtOnce(List<Runnable> tasks) {
    tasks.stream()
        .map(task -> CompletableFuture.runAsync(task, Thread.ofPlatform().daemon()::start))
        .toList()
        .reversed()
        .forEach(CompletableFuture::join);
  }
}
