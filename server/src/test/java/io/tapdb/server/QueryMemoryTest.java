// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.proto.v1.RunReply;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.testkit.Soak;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a query over any amount of data finishes by spilling or fails with a code. A node exits
 * when its heap is full, so it has to be alive in the end.
 */
@Timeout(7200)
@Tag("full")
class QueryMemoryTest {
  private static final int EXCEEDED_MEMORY_LIMIT = 146;
  private static final int GROUPS = 1000;
  private static final int ABOVE_THE_HEAP = 600_000;
  private static final String RANGE = "{$range: [0, {$add: ['$_id', 4000000]}]}";

  @TempDir Path directory;

  @Test
  @Tag("release")
  void queriesOverSeveralTimesTheMemoryOfAStage() throws Exception {
    check("256m", 12_000);
  }

  @Test
  @Tag("soak")
  void queriesOverTenTimesTheHeap() throws Exception {
    check("512m", Soak.scale(5_200_000, ABOVE_THE_HEAP));
  }

  private void check(String heap, int kilobytes) throws Exception {
    try (ServerProcess node = ServerProcess.start(heap, directory.resolve("data"));
        RawClient client = node.client()) {
      client.waitUpTo(Duration.ofHours(1));
      client.fill("c", kilobytes, 1000);
      stagesSpill(client, kilobytes);
      largeValuesAreRefused(client);
      manyAtOnceEndWithAResultOrACode(client);
      if (kilobytes >= ABOVE_THE_HEAP) {
        whatCannotSpillIsRefused(client);
        largeDocumentsAreSorted(client);
      }
      node.terminate();
      assertThat(node.exitCode()).as("%s", node.out()).isZero();
    }
  }

  private static String aggregate(String stages) {
    return "{aggregate: 'c', cursor: {}, pipeline: [" + stages + "]}";
  }

  private static void counts(RawClient client, String stages, long expected) {
    Doc reply = client.ok(aggregate(stages + ", {$count: 'n'}"));
    assertThat(RawClient.batch(reply).getFirst().get("n").int32()).as(stages).isEqualTo(expected);
  }

  private static void stagesSpill(RawClient client, int documents) {
    String large = "{$match: {'pad': {$exists: true}}}";
    String sorted = "{$sort: {n: 1}}, {$skip: 1}, ";
    counts(client, sorted + large, documents - 1);
    counts(client, "{$group: {_id: '$n', pad: {$first: '$pad'}}}, " + large, documents);
    counts(client, "{$group: {_id: {$mod: ['$n', " + GROUPS + "]}, pad: {$push: '$pad'}}}", GROUPS);
    counts(client, "{$bucketAuto: {groupBy: '$n', buckets: 9, output: {p: {$max: '$pad'}}}}", 9);
    counts(client, "{$sample: {size: " + documents / 2 + "}}, " + large, documents / 2);
    counts(client, "{$facet: {a: [" + large + ", {$count: 'n'}], b: [{$limit: 1}]}}", 1);
    counts(client, "{$setWindowFields: {output: {pad: {$max: '$pad'}}}}, " + large, documents);
  }

  private static void largeValuesAreRefused(RawClient client) {
    String two = RANGE + ", " + RANGE;
    for (String value :
        List.of(
            "{$setUnion: " + RANGE + "}",
            "{$concatArrays: [" + two + ", " + two + ", " + two + "]}",
            "{$reduce: {input: {$range: [0, 40]}, initialValue: '$pad',"
                + " in: {a: '$$value', b: '$$value'}}}")) {
      client.fails(EXCEEDED_MEMORY_LIMIT, aggregate("{$limit: 1}, {$set: {v: " + value + "}}"));
    }
  }

  private static void manyAtOnceEndWithAResultOrACode(RawClient client) throws Exception {
    List<String> pipelines =
        List.of(
            "{$limit: 1}, {$project: {v: {$size: {$reverseArray: " + RANGE + "}}}}",
            "{$limit: 1}, {$lookup: {from: 'c', pipeline: [], as: 'j'}}, {$count: 'n'}",
            "{$facet: {all: []}}, {$count: 'n'}",
            "{$group: {_id: null, all: {$push: '$pad'}}}, {$count: 'n'}");
    List<Future<RunReply>> replies = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      String first = "{$limit: 100000}, ";
      Doc command = Json.parse(aggregate(first + pipelines.get(i % pipelines.size())));
      replies.add(
          TapDbGrpc.newFutureStub(client.channel())
              .run(RawClient.request("test", command.toByteArray())));
    }
    for (Future<RunReply> each : replies) {
      Doc reply = RawClient.document(each.get());
      if (reply.has("code")) {
        assertThat(reply.get("code").int32()).as("%s", reply).isEqualTo(EXCEEDED_MEMORY_LIMIT);
      }
    }
  }

  private static void insertMillionsOfNumbers(RawClient client) {
    for (long first = 0; first < 5_200_000; first += 100_000) {
      DocWriter insert = new DocWriter(2 << 20).put("insert", "numbers").openArray("documents");
      insert.addOpen().openArray("n");
      for (int i = 0; i < 100_000; i++) {
        insert.add(Value.of(first + i));
      }
      client.ok(insert.close().close().close().build());
    }
  }

  private static void whatCannotSpillIsRefused(RawClient client) {
    insertMillionsOfNumbers(client);
    assertThat(client.run("{distinct: 'numbers', key: 'n'}").get("code").int32())
        .isIn(17217, EXCEEDED_MEMORY_LIMIT);
    client.fails(
        EXCEEDED_MEMORY_LIMIT,
        "{aggregate: 'numbers', cursor: {}, pipeline: [{$unwind: '$n'},"
            + " {$group: {_id: 1, all: {$addToSet: '$n'}}}]}");
    client.fails(
        40099,
        aggregate(
            "{$limit: 1}, {$graphLookup: {from: 'c', startWith: '$pad', connectFromField: 'pad',"
                + " connectToField: 'pad', as: 'j'}}"));
  }

  /** A merge of sorted runs holds a document of each. */
  private static void largeDocumentsAreSorted(RawClient client) {
    String pad = "x".repeat(15 << 20);
    for (int i = 0; i < 60; i++) {
      DocWriter insert = new DocWriter(16 << 20).put("insert", "large").openArray("documents");
      client.ok(insert.addOpen().put("n", i * 7 % 60).put("pad", pad).close().close().build());
    }
    assertThat(client.countStreamed("{find: 'large', sort: {n: 1}}")).isEqualTo(60);
  }
}
