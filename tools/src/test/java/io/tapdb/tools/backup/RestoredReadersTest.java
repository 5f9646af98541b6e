// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import io.tapdb.tools.definitions.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Named readers go on in a set that is restored from a backup. */
@Tag("release")
class RestoredReadersTest {
  @TempDir Path directory;

  @Test
  void aReaderGetsWhatItHadNotAcknowledgedAndThenWhatIsNew() throws IOException {
    Path backup = directory.resolve("backup");
    try (RunningServer source = RunningServer.startSet(directory.resolve("source"));
        RawClient client = source.client()) {
      beginReaders(client);
      Tool.ok("backup", "tapdb://127.0.0.1:" + source.port(), "--dir", backup);
    }
    Tool.ok("restore", "--dir", backup, "--dbpath", directory.resolve("data"));

    try (RunningServer restored = RunningServer.startSet(directory);
        RawClient client = restored.client()) {
      // the document 1 comes again if it is of the same second as the reader's place
      assertThat(acknowledgeNext(client, watch(client, "NEW"), "NEW"))
          .isIn(List.of("historyLost", "1", "2", "3"), List.of("historyLost", "2", "3"));

      long done = watch(client, "DONE");
      insert(client, "{_id: 4}");
      assertThat(acknowledgeNext(client, done, "DONE")).containsExactly("4");
      assertThat(acknowledgeNext(client, watch(client, "NEW"), "NEW")).containsExactly("4");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readersComeBackIntoARunningSet(boolean isPartial) throws IOException {
    Path backup = directory.resolve("backup");
    try (RunningServer set = RunningServer.startSet(directory.resolve("set"));
        RawClient client = set.client()) {
      beginReaders(client);
      Stream<Object> ns = isPartial ? Stream.of("--ns", "test.c") : Stream.empty();
      Tool.ok(Stream.concat(Stream.of("backup", Nodes.uri(set), "--dir", backup), ns).toArray());
      client.ok("{dropReader: 'c', name: 'NEW'}");
      client.ok("{dropReader: 'c', name: 'DONE'}");
      insert(client, "{_id: 'undone'}");

      assertThat(Tool.ok("restore", Nodes.uri(set), "--dir", backup, "--ns", "test.c", "--as", "d"))
          .noneMatch(line -> line.contains("named reader"));
      assertThat(Tool.ok("restore", Nodes.uri(set), "--dir", backup, "--ns", "test.c", "--drop"))
          .contains("Copied the named reader \"NEW\" of \"test.c\"");
      insert(client, "{_id: 4}");

      assertThat(acknowledgeNext(client, watch(client, "DONE"), "DONE")).containsExactly("4");
      assertThat(acknowledgeNext(client, watch(client, "NEW"), "NEW"))
          .isIn(List.of("historyLost", "1", "2", "3"), List.of("historyLost", "2", "3"));
      // the backlog has one token, so it comes again until a later place is acknowledged
      long again = watch(client, "NEW");
      assertThat(acknowledgeNext(client, again, "NEW")).startsWith("historyLost");
      assertThat(acknowledgeNext(client, again, "NEW")).containsExactly("4");
      insert(client, "{_id: 5}");
      assertThat(acknowledgeNext(client, watch(client, "NEW"), "NEW")).containsExactly("5");
    }
  }

  @Test
  void aReaderGetsWhatIsWrittenBeforeTheToolHasCreatedIt() throws IOException {
    try (RunningServer from = RunningServer.startSet(directory.resolve("from"));
        RunningServer to = RunningServer.startSet(directory.resolve("to"));
        RawClient source = from.client();
        RawClient client = to.client()) {
      insert(source, "{_id: 1}");
      source.ok("{createReader: 'c', name: 'DONE'}");
      Endpoint busy =
          (database, command) -> {
            if (command.has("createReader")) {
              insert(client, "{_id: 2}");
            }
            return client.run(database, command);
          };
      PrintWriter unread = new PrintWriter(Writer.nullWriter());
      Namespace c = new Namespace("test", "c");

      new Copies(source::run, busy, new Terminal(unread, unread, false), Doc.EMPTY, Value.MISSING)
          .collection(c, c);

      insert(client, "{_id: 3}");
      assertThat(acknowledgeNext(client, watch(client, "DONE"), "DONE")).containsExactly("2", "3");
      String early =
          "{createReader: 'c', name: 'X', startAtOperationTime: {$timestamp: {t: 4000000000, i: 1}}}";
      assertThat(client.run("test", Json.parse(early)).toString()).contains("ahead of the oplog");
    }
  }

  @Test
  void definitionsHaveTheReadersAndADropNamesWhatItDisturbs() throws IOException {
    Path backup = directory.resolve("backup");
    try (RunningServer set = RunningServer.startSet(directory.resolve("set"));
        RawClient client = set.client()) {
      String uri = Nodes.uri(set);
      insert(client, "{_id: 1}");
      assertThat(client.ok("{createReader: 'c', name: 'NEW'}").get("created").bool()).isTrue();
      Tool.ok("backup", uri, "--dir", backup, "--definitions", "--ns", "test");
      client.ok("{dropReader: 'c', name: 'NEW'}");
      client.ok("{createReader: 'c', name: 'OTHER'}");

      assertThat(Tool.ok("restore", uri, "--dir", backup, "--definitions", "--drop"))
          .containsExactly("test.c: create the named reader NEW", "Made 1 change");
      insert(client, "{_id: 2}");
      assertThat(acknowledgeNext(client, watch(client, "NEW"), "NEW")).containsExactly("2");

      client.ok("{create: 'copy', mirror: 'c'}");
      client.ok("{create: 'all', sources: [{from: 'c', start: 'now'}]}");
      Tool.ok("backup", uri, "--dir", backup);
      List<String> lines = Tool.ok("restore", uri, "--dir", backup, "--ns", "test.c", "--drop");
      assertThat(lines.stream().takeWhile(line -> !line.startsWith("Starting restore of coll")))
          .anyMatch(line -> line.startsWith("Replacing \"test.c\" stops the mirror \"test.copy\""))
          .anyMatch(line -> line.contains("the source into \"test.all\""))
          .anyMatch(line -> line.contains("named reader \"OTHER\" with an invalidate"));
      insert(client, "{_id: 3}");
      Nodes.eventually(() -> assertThat(Nodes.ids(client, "all", "{}")).containsExactly(3));
    }
  }

  /** Leaves the reader NEW after the document 1 of three, and DONE after all of them. */
  private static void beginReaders(RawClient client) {
    insert(client, "{_id: 'old'}");
    long secondOfOld = System.currentTimeMillis() / 1000;
    Eventually.until("the next second", () -> System.currentTimeMillis() / 1000 > secondOfOld);
    long behind = watch(client, "NEW");
    long done = watch(client, "DONE");
    insert(client, "{_id: 1}");
    assertThat(acknowledgeNext(client, behind, "NEW")).containsExactly("1");
    insert(client, "{_id: 2}, {_id: 3}");
    assertThat(acknowledgeNext(client, done, "DONE")).containsExactly("1", "2", "3");
  }

  private static void insert(RawClient client, String documents) {
    client.ok("{insert: 'c', documents: [" + documents + "], writeConcern: {w: 'majority'}}");
  }

  private static long watch(RawClient client, String name) {
    String stage = "{$changeStream: {name: '" + name + "'}}";
    return RawClient.cursorId(
        client.ok("{aggregate: 'c', pipeline: [" + stage + "], cursor: {batchSize: 0}}"));
  }

  /** The next batch of a reader: the id for an insert, otherwise the type of the event. */
  private static List<String> acknowledgeNext(RawClient client, long cursor, String name) {
    Doc reply =
        client.ok("{getMore: NumberLong('" + cursor + "'), collection: 'c', maxTimeMS: 60000}");
    String place = reply.get("cursor").doc().get("postBatchResumeToken").toString();
    client.ok("{ackReader: 'c', name: '" + name + "', resumeToken: " + place + "}");
    return RawClient.batch(reply).stream()
        .map(
            event ->
                event.has("documentKey")
                    ? event.get("documentKey").doc().get("_id").toString()
                    : event.get("operationType").string())
        .toList();
  }
}
