// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ReadConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.changestream.FullDocument;
import com.mongodb.client.model.changestream.FullDocumentBeforeChange;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.bson.RawBsonDocument;

/** Each kind of writer and reader, on documents and transactions that are near their limits. */
final class LargeWork implements AutoCloseable {
  private static final String DATABASE = "shop";
  private static final String TEXT = "a few words ".repeat(1_250_000);

  /** Two versions of it fit into one event. */
  private static final String HALF = TEXT.substring(0, TEXT.length() / 2);

  private static final int OPERATIONS = 1200;

  private final TestCluster set;
  private final MongoClient client;
  private final MongoDatabase shop;
  private final MongoCollection<Document> files;
  private final BsonTimestamp beginning;

  LargeWork(TestCluster set) {
    this.set = set;
    client = MongoClients.create(uri(""));
    shop = client.getDatabase(DATABASE);
    files = shop.getCollection("files");
    beginning = run("{create: 'files'}").get("operationTime", BsonTimestamp.class);
  }

  private String uri(String options) {
    return set.uri(options).replace("tapdb://", "mongodb://");
  }

  private Document run(String command) {
    return shop.runCommand(Document.parse(command));
  }

  private Document admin(String command) {
    return client.getDatabase("admin").runCommand(Document.parse(command));
  }

  private static int count(Iterable<?> results) {
    int count = 0;
    for (var unused : results) {
      count++;
    }
    return count;
  }

  private static List<Document> stages(String... stages) {
    return Stream.of(stages).map(Document::parse).toList();
  }

  private int aggregate(String collection, String... stages) {
    return count(shop.getCollection(collection, RawBsonDocument.class).aggregate(stages(stages)));
  }

  private static Document file(int id, String text) {
    return new Document("_id", id).append("n", id).append("text", text);
  }

  /** Leaves two large documents in {@code files}. */
  void writeDocuments() {
    files.insertMany(List.of(file(1, TEXT), file(2, TEXT), new Document("text", TEXT)));
    files.updateOne(Filters.eq(1), Updates.inc("edits", 1));
    files.replaceOne(Filters.eq(2), file(2, "the " + TEXT));
    files.updateMany(Filters.empty(), stages("{$set: {text: {$toUpper: '$text'}}}"));
    assertThat(files.findOneAndUpdate(Filters.eq(1), Updates.inc("edits", 1))).isNotNull();
    assertThat(files.findOneAndDelete(Filters.exists("n", false))).isNotNull();
  }

  /** Commits a transaction of 24 MB, and one of a large document. */
  void writeTransactions() {
    try (ClientSession session = client.startSession()) {
      session.withTransaction(() -> shop.getCollection("rows").insertMany(session, rows()));
      session.withTransaction(
          () -> files.updateOne(session, Filters.eq(2), Updates.set("text", TEXT)));
    }
  }

  private static List<Document> rows() {
    return IntStream.range(0, OPERATIONS)
        .mapToObj(id -> file(id, TEXT.substring(0, 20_000)))
        .toList();
  }

  void flush() {
    admin("{fsync: 1}");
  }

  void readDocuments() {
    assertThat(files.find(Filters.eq(1)).first()).isNotNull();
    assertThat(count(files.find().batchSize(1))).isEqualTo(2);
    assertThat(count(files.find().sort(new Document("n", -1)))).isEqualTo(2);
    assertThat(count(files.find().projection(new Document("text", 1)))).isEqualTo(2);
    assertThat(count(files.withReadConcern(ReadConcern.SNAPSHOT).find())).isEqualTo(2);
    assertThat(files.countDocuments(Filters.regex("text", "words $", "i"))).isEqualTo(2);
    assertThat(count(files.distinct("text", Filters.eq(1), String.class))).isOne();
    assertThat(count(shop.getCollection("rows").find())).isEqualTo(OPERATIONS);
  }

  void runPipelines() {
    assertThat(aggregate("files", "{$match: {_id: 1}}", "{$group: {_id: '$text'}}")).isOne();
    assertThat(aggregate("files", "{$sort: {text: 1}}", "{$project: {n: 1}}")).isEqualTo(2);
    assertThat(aggregate("files", "{$facet: {one: [{$limit: 1}]}}")).isOne();
    assertThat(aggregate("files", "{$sample: {size: 1}}", "{$unionWith: 'files'}")).isEqualTo(3);
    String join = "{$lookup: {from: 'files', localField: 'n', foreignField: 'n', as: 'file'}}";
    assertThat(aggregate("rows", "{$limit: 3}", join)).isEqualTo(3);
    assertThat(aggregate("files", "{$out: 'out'}") + aggregate("files", "{$merge: 'out'}"))
        .isEqualTo(4);
    String script =
        "{$function: {body: 'function (t) { return t; }', args: [{$substrBytes: ['$text', 0, 2000000]}], lang: 'js'}}";
    assertThat(aggregate("files", "{$project: {text: " + script + "}}")).isEqualTo(2);
  }

  /** Over gRPC, with compression, and on a secondary. */
  void useOtherClients() {
    try (TapClient own = set.connect("")) {
      TapCollection<Document> others = own.database(DATABASE).collection("others");
      others.insertOne(file(1, TEXT));
      assertThat(count(others.find(new Document()))).isOne();
    }
    for (String options : List.of("&compressors=zlib", "&readPreference=secondaryPreferred")) {
      try (MongoClient other = MongoClients.create(uri("&w=" + set.size() + options))) {
        MongoCollection<Document> others = other.getDatabase(DATABASE).getCollection("others");
        others.replaceOne(Filters.eq(1), file(1, options + TEXT));
        assertThat(count(others.find())).isOne();
      }
    }
  }

  void readOplog() {
    MongoCollection<RawBsonDocument> oplog =
        client.getDatabase("local").getCollection("oplog.rs", RawBsonDocument.class);
    for (int direction : List.of(1, -1)) {
      Document order = new Document("$natural", direction);
      assertThat(count(oplog.find(Filters.exists("o.applyOps")).sort(order))).isGreaterThan(2);
    }
  }

  void watch() {
    try (MongoCursor<?> rows =
        shop.getCollection("rows")
            .watch()
            .startAtOperationTime(beginning)
            .batchSize(500)
            .cursor()) {
      IntStream.range(0, OPERATIONS).forEach(each -> rows.next());
    }
    run("{create: 'images', changeStreamPreAndPostImages: {enabled: true}}");
    MongoCollection<Document> images = shop.getCollection("images");
    images.insertOne(file(1, HALF));
    images.updateOne(Filters.eq(1), Updates.inc("edits", 1));
    for (FullDocument after : List.of(FullDocument.UPDATE_LOOKUP, FullDocument.REQUIRED)) {
      try (MongoCursor<?> events =
          images
              .watch(stages("{$match: {operationType: 'update'}}"))
              .startAtOperationTime(beginning)
              .fullDocument(after)
              .fullDocumentBeforeChange(FullDocumentBeforeChange.WHEN_AVAILABLE)
              .cursor()) {
        events.next();
      }
    }
    try (MongoCursor<?> fragments =
        files
            .watch(
                stages("{$match: {operationType: 'update'}}", "{$changeStreamSplitLargeEvent: {}}"))
            .startAtOperationTime(beginning)
            .fullDocument(FullDocument.UPDATE_LOOKUP)
            .withDocumentClass(RawBsonDocument.class)
            .cursor()) {
      IntStream.range(0, 4).forEach(each -> fragments.next());
    }
  }

  void buildIndexes() {
    run(
        "{createIndexes: 'files', indexes: [{key: {text: 'hashed'}, name: 'hash'}, {key: {n: 1}, name: 'n'}]}");
    run("{createIndexes: 'others', indexes: [{key: {text: 'text'}, name: 'words'}]}");
    run("{createIndexes: 'images', indexes: [{key: {text: 1}, name: 'long'}]}");
    run("{createSearchIndexes: 'others', indexes: [{definition: {mappings: {dynamic: true}}}]}");
    String search = "{$search: {text: {path: 'text', query: 'words'}}}";
    Eventually.passes(() -> assertThat(aggregate("others", search)).isOne());
    assertThat(aggregate("others", "{$match: {$text: {$search: 'words'}}}")).isOne();
  }

  /** Time series, capped and clustered collections, and one in memory. */
  void useOtherCollections() {
    run("{create: 'series', timeseries: {timeField: 't'}}");
    run("{create: 'capped', capped: true, size: 20000000}");
    run("{create: 'clustered', clusteredIndex: {key: {_id: 1}, unique: true}}");
    run("{create: 'memory', storage: 'memory'}");
    List<String> names = List.of("series", "capped", "clustered", "memory");
    for (String name : names) {
      shop.getCollection(name).insertOne(Document.parse("{t: {$date: 1}}").append("text", HALF));
    }
    flush();
    names.forEach(name -> assertThat(aggregate(name)).isOne());
  }

  /** A mirror that copies and then follows, and a clone over the network. */
  void copy() {
    run("{create: 'mirror', mirror: {from: 'files'}}");
    run("{create: 'merged', sources: ['later']}");
    try (ClientSession session = client.startSession()) {
      session.withTransaction(() -> shop.getCollection("later").insertMany(session, rows()));
      Eventually.passes(() -> assertThat(aggregate("merged")).isEqualTo(OPERATIONS));
      session.withTransaction(
          () -> shop.getCollection("later").deleteMany(session, Filters.empty()));
      session.withTransaction(() -> shop.getCollection("later").insertMany(session, rows()));
    }
    files.updateOne(Filters.eq(2), Updates.set("text", "new " + TEXT));
    Eventually.passes(() -> assertThat(aggregate("mirror", "{$match: {text: /^new/}}")).isOne());
    String origin = "tapdb://" + set.host(set.primary());
    admin("{cloneCollection: 'shop.clone', from: '" + origin + "/shop.files'}");
    assertThat(aggregate("clone")).isEqualTo(2);
  }

  void check() {
    assertThat(run("{validate: 'files', full: true}").getBoolean("valid")).isTrue();
    run("{dbHash: 1}");
  }

  /** The second backup also takes the oplog since the first. */
  void backUp(Path directory) throws IOException, InterruptedException {
    for (String text : List.of(HALF, TEXT)) {
      files.updateOne(Filters.eq(2), Updates.set("text", text));
      assertThat(ToolProcess.run("backup", set.uri(""), "--dir", directory).exitCode()).isZero();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
