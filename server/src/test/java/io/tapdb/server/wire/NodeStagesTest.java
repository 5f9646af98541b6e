// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aggregation stages that shells and tools use to inspect a node. */
class NodeStagesTest {
  @TempDir private static Path directory;
  private static RunningServer server;
  private static WireClient client;

  @BeforeAll
  static void start() throws IOException {
    server = RunningServer.start(directory, Map.of());
    client = new WireClient(server.port());
    client.ok("{insert: 'c', documents: [{_id: 1}, {_id: 2}]}");
  }

  @AfterAll
  static void stop() throws IOException {
    client.close();
    server.close();
  }

  private static Doc first(String json) throws IOException {
    Value batch = client.ok(json).get("cursor").doc().get("firstBatch");
    return batch.doc().get("0").doc();
  }

  private static Doc onAdmin(String json) throws IOException {
    client.send(
        WireClient.message(
            1, Header.OP_MSG, WireClient.body(0, WireClient.command(json, "admin"))));
    return client.read().document();
  }

  @Test
  void aPipelineMayBeginWithTheSizeOfItsCollection() throws IOException {
    Doc stats =
        first(
            "{aggregate: 'c', pipeline: [{$collStats: {storageStats: {}, count: {}}}],"
                + " cursor: {}}");
    assertThat(stats.get("ns").string()).isEqualTo("test.c");
    assertThat(stats.get("count").int32()).isEqualTo(2);
    assertThat(stats.get("storageStats").doc().get("count").int32()).isEqualTo(2);
    Doc shaped =
        first(
            "{aggregate: 'c', pipeline: [{$collStats: {count: {}}}, {$project: {n: {$add:"
                + " ['$count', 1]}}}], cursor: {}}");
    assertThat(shaped.get("n").int32()).isEqualTo(3);
  }

  @Test
  void aPipelineOfAdminMayBeginWithTheRequestsInFlight() throws IOException {
    String json = "{aggregate: 1, pipeline: [{$currentOp: {localOps: true}}], cursor: {}}";
    Doc reply = onAdmin(json);
    assertThat(reply.get("ok").float64()).as("%s", reply).isEqualTo(1.0);
    assertThat(reply.get("cursor").doc().get("ns").string()).isEqualTo("admin.$cmd.aggregate");
    assertThat(reply.toString()).contains("microsecs_running");
    assertThat(client.run(json).get("code").int32()).as("of another database").isEqualTo(73);
  }

  private static List<Doc> currentOp(String options) throws IOException {
    Doc reply = onAdmin("{aggregate: 1, pipeline: [{$currentOp: " + options + "}], cursor: {}}");
    return RawClient.batch(reply);
  }

  @Test
  void truncateOpsShortensACommandSooner() throws IOException {
    String padding = ", {$match: {op: {$ne: '" + "x".repeat(2000) + "'}}}";
    for (boolean truncates : List.of(false, true)) {
      String stage = "{$currentOp: {truncateOps: " + truncates + "}}";
      Doc reply = onAdmin("{aggregate: 1, pipeline: [" + stage + padding + "], cursor: {}}");
      assertThat(RawClient.batch(reply).getFirst().get("command").doc().has("$truncated"))
          .isEqualTo(truncates);
    }
  }

  @Test
  void cursorsThatNobodyReadsFromAreShownIfWanted() throws IOException {
    long id = client.ok("{find: 'c', batchSize: 1}").get("cursor").doc().get("id").int64();
    assertThat(currentOp("{}")).noneMatch(row -> row.get("type").string().equals("idleCursor"));
    Doc row =
        currentOp("{idleCursors: true}").stream()
            .filter(each -> each.get("type").string().equals("idleCursor"))
            .findFirst()
            .orElseThrow();
    assertThat(row.get("ns").string()).isEqualTo("test.c");
    Doc cursor = row.get("cursor").doc();
    assertThat(cursor.get("cursorId").int64()).isEqualTo(id);
    assertThat(cursor.get("nDocsReturned").int64()).isEqualTo(1);
    assertThat(cursor.get("nBatchesReturned").int64()).isEqualTo(1);
    assertThat(cursor.get("originatingCommand").doc().get("find").string()).isEqualTo("c");
    client.ok("{killCursors: 'c', cursors: [{$numberLong: '" + id + "'}]}");
    assertThat(currentOp("{idleCursors: true}")).allMatch(each -> !each.has("cursor"));
  }

  @Test
  void connectionsWithoutARequestAreShownIfWanted() throws IOException {
    try (WireClient idle = new WireClient(server.port());
        RawClient multiplexed = server.client()) {
      idle.ok("{ping: 1}");
      multiplexed.ok("{ping: 1}");
      assertThat(currentOp("{}")).hasSize(1).allMatch(row -> row.get("active").bool());
      List<Doc> rows = currentOp("{idleConnections: true}");
      assertThat(rows).hasSize(3);
      assertThat(rows).filteredOn(row -> !row.get("active").bool()).hasSize(2);
      assertThat(rows).filteredOn(row -> row.has("connectionId")).hasSize(2);
      Doc counts = client.ok("{serverStatus: 1}").get("connections").doc();
      assertThat(counts.get("current").int32()).isEqualTo(3);
      assertThat(counts.get("active").int64()).isEqualTo(1);
    }
  }

  @Test
  void whatTheyDoNotKnowIsRefused() throws IOException {
    assertThat(onAdmin("{aggregate: 1, pipeline: [{$collStats: {}}], cursor: {}}").get("code"))
        .isNotNull();
    assertThat(
            client
                .run(
                    Json.parse("{aggregate: 'c', pipeline: [{$collStats: 1}], cursor: {}}")
                        .toString())
                .get("code")
                .int32())
        .isEqualTo(5447000);
  }
}
