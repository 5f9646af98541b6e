// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Named readers go on in a set that is restored from a backup. */
class RestoredReadersTest {
  @TempDir Path folder;

  @Test
  void aReaderGetsWhatItHadNotAcknowledgedAndThenWhatIsNew() throws IOException {
    Path backup = folder.resolve("backup");
    try (RunningServer source = RunningServer.startSet(folder.resolve("source"));
        RawClient client = source.client()) {
      beginReaders(client);
      Tool.ok("backup", "tapdb://127.0.0.1:" + source.port(), "--dir", backup);
    }
    Tool.ok("restore", "--dir", backup, "--dbpath", folder.resolve("data"));

    try (RunningServer restored = RunningServer.startSet(folder);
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

  /** Leaves the reader NEW after the document 1 of three, and DONE after all of them. */
  private static void beginReaders(RawClient client) {
    insert(client, "{_id: 'old'}");
    long secondOfOld = System.currentTimeMillis() / 1000;
    while (System.currentTimeMillis() / 1000 <= secondOfOld) {
      LockSupport.parkNanos(10_000_000);
    }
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
