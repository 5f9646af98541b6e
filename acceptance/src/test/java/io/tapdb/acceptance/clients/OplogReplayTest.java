// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: MongoDB's own tools replay the oplog of either product in the other one. */
@Tag("full")
class OplogReplayTest {
  private static final String BEFORE =
      """
      {create: 'people', collation: {locale: 'en', strength: 2}}
      {insert: 'people', documents: [{_id: 1, mail: 'A', tags: [1]}, {_id: 2, mail: 'b'}, {_id: 3}]}
      {createIndexes: 'people', indexes: [{key: {a: 1}, name: 'a'}, {key: {b: 1}, name: 'b'}]}
      """;

  private static final String DURING =
      """
      {update: 'people', updates: [{q: {}, u: {$push: {tags: 2}, $inc: {'n.x': 1}}, multi: true}]}
      {delete: 'people', deletes: [{q: {_id: 3}, limit: 1}]}
      {dropIndexes: 'people', index: ['a', 'b']}
      {createIndexes: 'people', indexes: [{key: {mail: 1}, name: 'mail', unique: true}]}
      {collMod: 'people', index: {name: 'mail', hidden: true}, validator: {bad: null}}
      {create: 'some', viewOn: 'people', pipeline: [], collation: {locale: 'de'}}
      {collMod: 'some', viewOn: 'people', pipeline: [{$match: {_id: 1}}]}
      {create: 'gone', viewOn: 'people', pipeline: []}
      {drop: 'gone'}
      {create: 'series', timeseries: {timeField: 't', metaField: 'm'}}
      {drop: 'series'}
      {create: 'last', capped: true, size: 4096, max: 2}
      {insert: 'last', documents: [{_id: 1}, {_id: 2}, {_id: 3}]}
      {collMod: 'last', cappedSize: 8192}
      {create: 'sorted', clusteredIndex: {key: {_id: 1}, unique: true}, expireAfterSeconds: 5}
      {collMod: 'sorted', expireAfterSeconds: 'off'}
      {insert: 'system.js', documents: [{_id: 'f', value: {$code: 'function() {}'}}]}
      """;

  /** During these, {@code mongodump --oplog} fails by its own rules. */
  private static final String AFTER =
      """
      {aggregate: 'people', pipeline: [{$out: 'out'}], cursor: {}}
      {aggregate: 'last', pipeline: [{$out: 'out'}], cursor: {}}
      """;

  @TempDir Path directory;
  private MongoDb tools;

  @Test
  void dumpsAndOplogsAreReplayedInBothDirections() throws Exception {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    tools = MongoDb.installed().orElseThrow();
    try (ServerSet mongo = ServerSet.start(tools, directory.resolve("mongo"), 1, 1024);
        ServerSet tap = ServerSet.start(Product.TAPDB, directory.resolve("tap"), 1, 1024)) {
      move(tap, mongo, () -> useOwnFeatures(tap));
      shop(tap).drop();
      shop(mongo).drop();
      move(mongo, tap, () -> {});
    }
  }

  private void move(ServerSet from, ServerSet to, Runnable more) throws Exception {
    run(from, BEFORE);
    Path archive =
        dumpWhile(
            from,
            () -> {
              run(from, DURING);
              writeInSessions(from);
              more.run();
            });
    restore(to, "--archive=" + archive);
    assertThat(contents(to)).isEqualTo(contents(from));

    BsonTimestamp start = note(from);
    run(from, AFTER);
    admin(from, "{renameCollection: 'shop.fresh', to: 'shop.renamed'}");
    String expected = contents(from);
    BsonTimestamp limit = note(from);
    run(from, "{drop: 'people'}");
    Path log = directory.resolve(from.name() + "-log");
    String query = new Document("ts", new Document("$gt", start)).toJson();
    tools.run(
        "mongodump", "--uri=" + from.uri(), "-d=local", "-c=oplog.rs", "-q=" + query, "-o=" + log);
    restore(
        to,
        "--oplogFile=" + log.resolve("local/oplog.rs.bson"),
        "--oplogLimit=" + limit.getTime() + ":" + limit.getInc(),
        "--dir=" + Files.createDirectory(log.resolve("empty")));
    assertThat(contents(to)).isEqualTo(expected);
  }

  /** The dump has begun with its first byte, and cannot end while its pipe is full. */
  private Path dumpWhile(ServerSet set, Runnable changes) throws Exception {
    set.client()
        .getDatabase("filler")
        .getCollection("c")
        .insertOne(new Document("bytes", new byte[2 << 20]));
    Path archive = directory.resolve(set.name() + ".archive");
    Path errors = directory.resolve(set.name() + ".errors");
    Process dump =
        tools
            .tool("mongodump", "--uri=" + set.uri(), "--oplog", "--archive")
            .redirectError(errors.toFile())
            .start();
    try (InputStream bytes = dump.getInputStream();
        OutputStream file = Files.newOutputStream(archive)) {
      file.write(bytes.read());
      changes.run();
      bytes.transferTo(file);
    }
    assertThat(dump.waitFor()).as(Files.readString(errors)).isZero();
    return archive;
  }

  private void restore(ServerSet to, String... options) throws IOException {
    Stream<String> always =
        Stream.of("--uri=" + to.uri(), "--oplogReplay", "--drop", "--preserveUUID");
    tools.run("mongorestore", Stream.concat(always, Stream.of(options)).toArray(String[]::new));
  }

  private static void writeInSessions(ServerSet set) {
    MongoCollection<Document> people = shop(set).getCollection("people");
    people.findOneAndUpdate(new Document("_id", 1), Document.parse("{$unset: {n: 1}}"));
    try (ClientSession session = set.client().startSession()) {
      session.withTransaction(
          () -> {
            shop(set).getCollection("fresh").insertOne(session, new Document("_id", 1));
            return people.insertOne(session, new Document("_id", 4).append("mail", "d"));
          });
    }
  }

  private static void useOwnFeatures(ServerSet tap) {
    run(tap, "{create: 'copy', mirror: 'people'}");
    Eventually.until(
        "the mirror has the documents",
        () -> shop(tap).getCollection("copy").countDocuments() == 3);
    run(tap, "{collMod: 'copy', mirror: null}");
    admin(tap, "{setUserWriteBlockMode: 1, global: true}");
    admin(tap, "{setUserWriteBlockMode: 1, global: false}");
  }

  private static BsonTimestamp note(ServerSet set) {
    return admin(set, "{appendOplogNote: 1, data: {}}").get("operationTime", BsonTimestamp.class);
  }

  private static Document admin(ServerSet set, String command) {
    return set.client().getDatabase("admin").runCommand(Document.parse(command));
  }

  private static MongoDatabase shop(ServerSet set) {
    return set.client().getDatabase("shop");
  }

  private static void run(ServerSet set, String commands) {
    commands
        .lines()
        .forEach(
            line ->
                assertThat(shop(set).runCommand(Document.parse(line)))
                    .doesNotContainKey("writeErrors"));
  }

  /** The tools do not keep the order of options. */
  private static Object sorted(Object value) {
    if (!(value instanceof Document document)) {
      return value;
    }
    Map<String, Object> fields = new TreeMap<>();
    document.forEach((name, inner) -> fields.put(name, sorted(inner)));
    return fields;
  }

  private static String contents(ServerSet set) {
    Set<String> lines = new TreeSet<>();
    for (Document listed :
        shop(set).listCollections().filter(Document.parse("{name: {$ne: 'system.views'}}"))) {
      String name = listed.getString("name");
      MongoCollection<Document> collection = shop(set).getCollection(name);
      lines.add(name + sorted(listed.get("options")));
      collection.find().forEach(document -> lines.add(name + document.toJson()));
      if (!listed.getString("type").equals("view")) {
        collection.listIndexes().forEach(index -> lines.add(name + sorted(index)));
      }
      lines.add(name + listed.get("info", Document.class).toJson());
    }
    return String.join("\n", lines);
  }
}
