// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.NodeData;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a standalone node serves what it can read, and leaves its damaged files as they are. */
@Tag("full")
class LastCopyTest {
  private static final String INSERT = "{insert: 'd', documents: [{}]}";

  @TempDir Path directory;

  private void fill() throws IOException {
    serve(
        (client, data) -> {
          client.fill("c", 500, 1000);
          client.ok("{insert: 'd', documents: [{_id: 1}]}");
        });
  }

  private void serve(BiConsumer<RawClient, NodeData> requests) throws IOException {
    RunningServer server = RunningServer.start(directory, Map.of());
    try (NodeProcess process = server.process();
        RawClient client = server.client()) {
      requests.accept(client, process.node().data());
      assertThat(process.node().internalErrors()).isZero();
    }
  }

  private Path largestTable() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("data/base"))) {
      return files
          .filter(each -> each.toString().endsWith(".sst"))
          .max(Comparator.comparingLong(each -> each.toFile().length()))
          .orElseThrow();
    }
  }

  private Path segment() {
    return directory.resolve("data/oplog/0000000000000001.log");
  }

  private static void flip(Path path, long at) {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(at);
      int present = file.read();
      file.seek(at);
      file.write(present ^ 1);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void assertMeetsDamage(Doc reply) {
    assertThat(reply.get("code").int32()).isEqualTo(301);
    assertThat(reply.get("errmsg").string())
        .contains("no other member has intact data", "run scrub");
  }

  private static Doc run(RawClient client, String command) {
    return client.run("test", Json.parse(command));
  }

  @Test
  void onlyRequestsThatMeetADamagedBlockFail() throws IOException {
    fill();
    Path table = largestTable();
    flip(table, 1000);
    flip(segment(), 4200);
    serve(
        (client, data) -> {
          assertMeetsDamage(run(client, "{find: 'c', filter: {none: 1}}"));
          assertThat(run(client, "{update: 'c', updates: [{q: {none: 1}, u: {}}]}").toString())
              .contains("301");
          client.ok("{update: 'c', updates: [{q: {_id: 499}, u: {$set: {n: 1}}}]}");
          assertThat(data.damage().all())
              .extracting(Damage::file)
              .contains(table.getFileName().toString(), "0000000000000001.log");
          Eventually.until(
              "a compaction has met it",
              () -> {
                run(client, "{compact: 'c'}");
                client.ok(INSERT);
                client.run("admin", Json.parse("{fsync: 1}"));
                return data.maintenance().problem() != null;
              });
          client.ok("{insert: 'd', documents: [{_id: 'later'}]}");
        });
    serve(
        (client, data) ->
            assertThat(client.ok("{find: 'd', filter: {_id: 'later'}}").toString())
                .contains("later"));
    assertThat(table).exists();
  }

  /** RocksDB refuses every flush after such a compaction, until it is reopened. */
  @Test
  void aNodeFlushesAgainWhenTheFileThatStoppedACompactionIsIntact() throws IOException {
    fill();
    Path table = largestTable();
    flip(table, 1000);
    serve(
        (client, data) -> {
          Eventually.until(
              "the damage has stopped the flushes",
              () -> {
                run(client, "{compact: 'c'}");
                client.ok(INSERT);
                client.run("admin", Json.parse("{fsync: 1}"));
                return data.maintenance().problem() != null && !data.damage().all().isEmpty();
              });
          flip(table, 1000);
          client.run("admin", Json.parse("{scrub: 1}"));
          Eventually.until(
              "a write is flushed",
              () ->
                  run(client, INSERT).has("n")
                      && !client.run("admin", Json.parse("{fsync: 1}")).has("code"));
          assertThat(data.damage().all()).isEmpty();
          client.ok("{compact: 'c'}");
        });
  }

  @Test
  void aStoreWithAMissingTableServesTheRest() throws IOException {
    serve((client, data) -> client.ok("{insert: 'd', documents: [{_id: 1}]}"));
    serve((client, data) -> client.fill("c", 6000, 1000));
    Files.delete(largestTable());
    serve(
        (client, data) -> {
          assertMeetsDamage(run(client, "{find: 'c', filter: {none: 1}}"));
          client.ok(INSERT);
        });
    serve((client, data) -> assertThat(client.ok("{count: 'd'}").get("n").int32()).isEqualTo(2));
  }

  @Test
  void withoutItsOplogANodeServesReads() throws IOException {
    fill();
    try (RandomAccessFile file = new RandomAccessFile(segment().toFile(), "rw")) {
      file.setLength(5000);
    }
    serve(
        (client, data) -> {
          assertThat(client.ok("{find: 'c', filter: {_id: 499}}").toString()).contains("499");
          assertThat(run(client, INSERT).toString())
              .contains("DataCorruptionDetected", "restore a backup");
          assertMeetsDamage(client.run("local", Json.parse("{find: 'oplog.rs'}")));
        });
    assertThat(segment()).hasSize(5000);
  }

  @Test
  void aLostLocalStoreCostsOnlyTheWritesToIt() throws IOException {
    fill();
    Files.writeString(directory.resolve("data/local/CURRENT"), "damaged");
    serve(
        (client, data) -> {
          client.ok(INSERT);
          assertThat(client.run("local", Json.parse(INSERT)).toString()).contains("damaged");
        });
  }
}
