// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static io.tapdb.tools.backup.Nodes.eventually;
import static io.tapdb.tools.backup.Nodes.hashes;
import static io.tapdb.tools.backup.Nodes.host;
import static io.tapdb.tools.backup.Nodes.ok;
import static io.tapdb.tools.backup.Nodes.uri;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.tools.definitions.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A set is backed up and followed, loses its orders by mistake, and is stopped for good. */
@Tag("release")
class LostSetTest {
  @TempDir static Path shared;
  private static Path backup;
  private static List<String> printed;
  private static Instant beforeMistake;
  private static String hashesBefore;
  private static String hashesAfter;

  @TempDir Path directory;
  private final List<RunningServer> members = new ArrayList<>();

  @BeforeAll
  static void loseTheSet() throws IOException {
    backup = shared.resolve("backup");
    try (RunningServer source = RunningServer.startSet(shared.resolve("source"));
        RawClient client = source.client();
        WatchedBackup follower = new WatchedBackup(source, backup)) {
      client.fill("orders", 500, 100);
      client.ok("{createIndexes: 'orders', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
      client.ok("{create: 'capped', capped: true, size: 4096}");
      client.fill("capped", 3, 10);
      printed = Tool.ok("backup", uri(source), "--dir", shared.resolve("single"));
      follower.follow();

      client.fill("later", 3, 10);
      hashesBefore = hashes(client);
      beforeMistake = Instant.ofEpochMilli(now(client));
      eventually(() -> assertThat(now(client)).isGreaterThan(beforeMistake.toEpochMilli()));
      client.ok("{delete: 'orders', deletes: [{q: {}, limit: 0}]}");
      hashesAfter = hashes(client);
      follower.awaitLaterThan(now(client));
    }
    assertThat(hashesAfter).isNotEqualTo(hashesBefore);
  }

  private static long now(RawClient client) {
    return client.ok("{hello: 1}").get("localTime").int64();
  }

  @AfterEach
  void stop() throws IOException {
    for (RunningServer each : members) {
      each.close();
    }
  }

  private RunningServer start(String name) throws IOException {
    members.add(RunningServer.startMember("rs1", directory.resolve(name)));
    return members.getLast();
  }

  /** Only the first member can become primary, so that a slow machine causes no failover. */
  private String member(int id) {
    return "{_id: "
        + id
        + ", host: '"
        + host(members.get(id))
        + "', priority: "
        + (id == 0 ? 1 : 0)
        + "}";
  }

  /** What {@code rs.add} does; it is refused while the previous change is in progress. */
  private static void add(RawClient primary, String member) {
    Doc config = ok(primary, "admin", "{replSetGetConfig: 1}").get("config").doc();
    DocWriter next = new DocWriter().open("replSetReconfig").put("_id", config.get("_id"));
    next.putCount("version", Numbers.toLong(config.get("version")) + 1);
    next.put("settings", config.get("settings")).openArray("members");
    Endpoint.documents(config.get("members")).forEach(next::add);
    next.add(Json.parse(member));
    assertThat(primary.run("admin", next.close().close().build()).toString())
        .doesNotContain("errmsg");
  }

  private void assertAllMembersHave(String expected) {
    assertThat(members).hasSize(3);
    Doc hash = Json.parse("{dbHash: 1, $readPreference: {mode: 'nearest'}}");
    for (RunningServer each : members) {
      try (RawClient client = each.client()) {
        eventually(
            () -> assertThat(client.ok(hash).get("collections").toString()).isEqualTo(expected));
      }
    }
  }

  private static void assertComparedEqual(RawClient primary) {
    ok(
        primary,
        "admin",
        "{setParameter: 1, comparisonTimePercent: 100, comparisonIntervalSecs: 1}");
    eventually(
        () -> {
          Doc comparison = ok(primary, "admin", "{replSetHealth: 1}").get("comparison").doc();
          assertThat(comparison.has("last")).isTrue();
          assertThat(comparison.get("last").doc().get("notCompared").int64()).isZero();
          assertThat(comparison.get("differences").int32()).isZero();
        });
  }

  @Test
  void theBackupNamesWhatItLacksOfASet() {
    assertThat(printed.getFirst()).startsWith("Starting backup of set \"rs0\" from 127.0.0.1:");
    assertThat(printed.getLast())
        .endsWith(
            "; not included: the set's configuration, parameters, rollback files,"
                + " the database local of other members");
  }

  @Test
  void aDirectoryFromBeforeTheMistakeBeginsANewSetThatOthersCopyFrom() throws IOException {
    Path data = directory.resolve("new/data");
    Tool.ok("restore", "--dir", backup, "--until", beforeMistake, "--dbpath", data);

    RunningServer first = start("new");
    try (RawClient client = first.client()) {
      ok(client, "admin", "{replSetInitiate: {}}");
      first.awaitRole("isWritablePrimary");
      assertThat(hashes(client)).isEqualTo(hashesBefore);
      for (int id = 1; id < 3; id++) {
        start("empty" + id);
        String member = member(id);
        eventually(() -> add(client, member));
      }
      assertAllMembersHave(hashesBefore);

      client.ok("{insert: 'orders', documents: [{_id: 'new', n: -1}], writeConcern: {w: 3}}");
      assertAllMembersHave(hashes(client));
      assertComparedEqual(client);
    }
  }

  @Test
  void aRunningSetOfThreeGetsAnyMomentOnAllItsMembers() throws IOException {
    RunningServer first = start("0");
    RunningServer secondary = start("1");
    start("2");
    try (RawClient client = first.client()) {
      String all = String.join(", ", member(0), member(1), member(2));
      ok(client, "admin", "{replSetInitiate: {_id: 'rs1', members: [" + all + "]}}");
    }
    first.awaitRole("isWritablePrimary");
    secondary.awaitRole("secondary");

    assertThat(Tool.ok("restore", uri(secondary), "--dir", backup, "--until", beforeMistake))
        .anyMatch(line -> line.contains("\"test.orders\" with 500 documents and 2 indexes"));
    assertAllMembersHave(hashesBefore);

    Tool.ok("restore", uri(first), "--dir", backup, "--drop");
    assertAllMembersHave(hashesAfter);
  }
}
