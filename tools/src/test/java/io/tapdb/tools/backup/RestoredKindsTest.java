// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a restore makes of collections in memory, of a mirror in local, and of documents that are
 * past their age.
 */
@Tag("full")
class RestoredKindsTest {
  private static final String OLD = "{$date: '2001-01-01T00:00:00Z'}";

  @TempDir static Path shared;
  private static Path backup;
  private static String hashes;

  @TempDir Path directory;

  @BeforeAll
  static void takeBackup() throws IOException {
    backup = shared.resolve("backup");
    try (RunningServer source = RunningServer.start(shared, Map.of("ttlMonitorEnabled", "false"));
        RawClient client = source.client()) {
      client.ok("{create: 'fast', storage: 'memory', expireAfterSeconds: 100000}");
      client.ok("{createIndexes: 'fast', indexes: [{key: {n: 1}, name: 'n'}]}");
      client.fill("fast", 900, 4000);
      client.ok(
          "{createIndexes: 'ttl', indexes: [{key: {at: 1}, name: 'at', expireAfterSeconds: 1}]}");
      client.ok("{insert: 'ttl', documents: [{at: " + OLD + "}, {at: " + OLD + "}, {}]}");
      client.run("local", Json.parse("{create: 'report', mirror: 'test.ttl'}"));
      awaitReport(client, 3);
      String run = "run: {cloneCollection: 'copy.c', from: 'test.ttl', drop: true}";
      client.run(
          "config",
          Json.parse("{insert: 'jobs', documents: [{_id: 'nightly', at: '22:30', " + run + "}]}"));
      beginRestore(client);
      hashes = client.ok("{dbHash: 1}").get("collections").toString();
      Tool.ok("backup", "tapdb://127.0.0.1:" + source.port(), "--dir", backup);
    }
  }

  /** Leaves a clone into copy.c that has written its first round. */
  private static void beginRestore(RawClient client) {
    client.run("big", Json.parse("{insert: 'c', documents: [" + "{},".repeat(1500) + "{}]}"));
    Doc relay = Json.parse("{_cloneRelay: 'copy.c', from: 'big.c', relay: 'r'}");
    Doc reply = client.run("admin", relay);
    while (!reply.has("ask")) {
      reply = client.run("admin", relay);
    }
    DocWriter next = new DocWriter().copyAll(relay).put("round", reply.get("round"));
    client.run("admin", next.put("answer", client.run("admin", reply.get("ask").doc())).build());
    while (!links(client).contains("copy.c")) {
      client.run("admin", relay);
    }
  }

  private static String links(RawClient client) {
    return client.run("config", Json.parse("{find: 'links'}")).toString();
  }

  private static int count(RawClient client, String collection) {
    return client
        .ok("{count: '" + collection + "', query: {_id: {$exists: true}}}")
        .get("n")
        .int32();
  }

  private static void awaitReport(RawClient client, int documents) {
    Eventually.until(
        "the mirror",
        () -> client.run("local", Json.parse("{count: 'report'}")).get("n").int32() == documents);
  }

  private List<String> restore(String... options) {
    List<Object> all =
        new ArrayList<>(List.of("restore", "--dir", backup, "--dbpath", directory.resolve("data")));
    all.addAll(List.of(options));
    return Tool.ok(all.toArray());
  }

  @Test
  void collectionsInMemoryAreThereAtTheFirstStartAndExpiryCanBeKeptOff() throws IOException {
    assertThat(restore("--no-expiry"))
        .contains("2 documents are past their age")
        .anyMatch(line -> line.startsWith("Expiry is off for 2 collections"));
    assertThat(directory.resolve("data/FORMAT")).content().contains("0.6.0");

    try (RunningServer node = RunningServer.start(directory, Map.of());
        RawClient client = node.client()) {
      assertThat(client.ok("{dbHash: 1}").get("collections").toString()).isEqualTo(hashes);
      assertThat(client.ok("{validate: 'fast', full: true}").get("valid").bool()).isTrue();
      assertThat(RawClient.batch(client.ok("{listCollections: 1}")))
          .hasSize(2)
          .allMatch(each -> each.toString().contains("\"expiry\": false"));
      client.ok("{insert: 'fast', documents: [{_id: 'new'}]}");
      assertThat(count(client, "fast")).isEqualTo(901);

      client.ok("{insert: 'ttl', documents: [{}]}");
      client.run("admin", Json.parse("{startReplication: 'local.report'}"));
      awaitReport(client, 4);
    }
    assertThat(directory.resolve("data/oplog").toFile().list())
        .noneMatch(name -> name.startsWith("MEMORY"));
  }

  @Test
  void noJobOrCloneReplacesWhatHasBeenRestored() throws IOException {
    assertThat(restore()).anyMatch(line -> line.matches("These jobs are paused .*: nightly"));

    try (RunningServer node = RunningServer.start(directory, Map.of());
        RawClient client = node.client()) {
      assertThat(client.run("config", Json.parse("{find: 'jobs'}")).toString())
          .contains("\"enabled\": false");
      assertThat(links(client)).doesNotContain("copy.c");
    }
  }

  @Test
  void withoutThatOptionTheRestoreWarns() {
    assertThat(restore())
        .anyMatch(line -> line.startsWith("2 documents are past their age and will be removed"));
  }

  @Test
  void aReadOnlyDirectoryShowsTheSameAtEveryStart() throws IOException {
    restore("--read-only");
    for (int start = 0; start < 2; start++) {
      try (RunningServer node = RunningServer.start(directory, Map.of());
          RawClient client = node.client()) {
        assertThat(client.ok("{dbHash: 1}").get("collections").toString()).isEqualTo(hashes);
        assertThat(client.run("local", Json.parse("{count: 'report'}")).get("n").int32())
            .isEqualTo(3);
        assertThat(client.fails(20, "{insert: 'ttl', documents: [{}]}")).contains("--read-only");
      }
    }
  }
}
