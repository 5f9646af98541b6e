// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.client.MongoDatabase;
import io.tapdb.driver.TapClient;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: the dumps of a real MongoDB are restored, and what cannot read MongoDB itself says so. */
@Tag("full")
class FromMongoDbTest {
  private static final String BEFORE =
      """
      {insert: 'a/b c', documents: [{_id: 1, u: 1}, {_id: 2, u: 2}]}
      {createIndexes: 'a/b c', indexes: [{key: {u: 1}, name: 'u', unique: true}]}
      {create: 'LONG', collation: {locale: 'en', strength: 2}}
      {createIndexes: 'LONG', indexes: [{key: {s: 1}, name: 's', collation: {locale: 'simple'}}]}
      {create: 'view', viewOn: 'a/b c', pipeline: [{$match: {u: 2}}]}
      {create: 'LONGts', timeseries: {timeField: 't', metaField: 'm'}}
      {insert: 'LONGts', documents: [{_id: 1, t: ISODate('2026-01-01T00:00:00Z'), m: 1, v: 1}]}
      {dropIndexes: 'LONGts', index: 'm_1_t_1'}
      {createIndexes: 'LONGts', indexes: [{key: {m: 1, t: 1}, name: 'own'}]}
      {createUser: 'ann', pwd: 'secret', roles: ['read']}
      """;
  private static final String DURING =
      """
      {insert: 'LONGts', documents: [{_id: 2, t: ISODate('2026-01-01T00:00:01Z'), m: 1, v: 2}]}
      {createIndexes: 'LONGts', indexes: [{key: {'m.a': 1, t: -1}, name: 'late'}]}
      {update: 'a/b c', updates: [{q: {_id: 1}, u: {$inc: {u: 5}}}]}
      {collMod: 'view', viewOn: 'a/b c', pipeline: []}
      """;

  @TempDir static Path directory;
  private static MongoDb mongo;
  private static ServerSet old;
  private static ServerSet tapdb;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    mongo = MongoDb.installed().orElseThrow();
    old = ServerSet.start(mongo, directory.resolve("old"), 1, 768);
    tapdb = ServerSet.start(Product.TAPDB, directory.resolve("new"), 1, 768);
  }

  @AfterAll
  static void stop() {
    Stream.of(old, tapdb).filter(set -> set != null).forEach(ServerSet::close);
  }

  private static void run(ServerSet set, String database, String commands) {
    commands
        .replace("LONG", "%".repeat(100))
        .lines()
        .map(Document::parse)
        .forEach(set.client().getDatabase(database)::runCommand);
  }

  private static String tool(int code, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    assertThat(Main.commandLine().setOut(out).setErr(out).execute(arguments))
        .as("%s", text)
        .isEqualTo(code);
    return text.toString();
  }

  private static Map<String, Set<Document>> documentsAndIndexes(ServerSet set) {
    MongoDatabase shop = set.client().getDatabase("shop");
    Map<String, Set<Document>> all = new TreeMap<>();
    for (String name : shop.listCollectionNames()) {
      if (!name.startsWith("system.")) {
        all.put(name, shop.getCollection(name).find().into(new HashSet<>()));
        if (!name.equals("view")) {
          shop.getCollection(name).listIndexes().into(all.get(name));
        }
      }
    }
    return all;
  }

  @Test
  void archivesAndDirectoriesArriveWithTheirOplog() throws IOException {
    run(old, "shop", BEFORE);
    String from = "--uri=" + old.uri();
    String archive = "--archive=" + directory.resolve("archive");
    mongo.run("mongodump", from, "--gzip", archive);
    assertThat(tool(0, "restore", tapdb.host(0), archive, "--users")).contains("Restored 1 user");
    assertThat(documentsAndIndexes(tapdb)).isEqualTo(documentsAndIndexes(old));

    // the oplog since the collections were made, and beyond their dump
    Path dump = directory.resolve("dump");
    mongo.run("mongodump", from, "--gzip", "--out=" + dump);
    run(old, "shop", DURING);
    mongo.run("mongodump", from, "--db=local", "--collection=oplog.rs", "--out=" + directory);
    Files.move(directory.resolve("local/oplog.rs.bson"), dump.resolve("oplog.bson"));
    tool(0, "restore", tapdb.host(0), "--dir=" + dump, "--drop");
    assertThat(documentsAndIndexes(tapdb)).isEqualTo(documentsAndIndexes(old));
  }

  @Test
  void driverToolsLinksAndClonesNameMongoDb() {
    String uri = "tapdb://" + old.host(0) + "/shop";
    String[] words = {old.host(0) + ": it is MongoDB", "tapdb migrate"};

    assertThatThrownBy(() -> TapClient.connect(uri).close()).hasMessageContainingAll(words);
    assertThat(tool(1, "restore", tapdb.host(0), "--from", uri)).contains(words);
    assertThat(tool(1, "backup", uri, "--dir=" + directory.resolve("backup"))).contains(words);
    assertThatThrownBy(() -> run(tapdb, "admin", "{cloneDatabase: 'copy', from: '" + uri + "'}"))
        .hasMessageContainingAll(words);
    assertThatThrownBy(() -> run(tapdb, "copy", "{create: 'm', mirror: '" + uri + ".c'}"))
        .hasMessageContainingAll(words);
  }
}
