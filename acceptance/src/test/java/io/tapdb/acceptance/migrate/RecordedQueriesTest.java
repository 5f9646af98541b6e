// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: {@code check} names the recorded queries that TapDB refuses, and none of their values. */
@Tag("full")
class RecordedQueriesTest {
  /** The first eight use what TapDB lacks; the others only seem to. */
  private static final String REQUESTS =
      """
      {find: 'items', filter: {$where: 'this.secret'}, hint: 'n'}
      {count: 'items', query: {$or: [{$where: 'this.secret'}]}}
      {update: 'changed', updates: [{q: {}, u: [{$set: {a: {$function: {body: 'function () {}', args: ['secret'], lang: 'js'}}}}]}]}
      {delete: 'deleted', deletes: [{q: {$where: 'this.secret'}, limit: 0}]}
      {mapReduce: 'items', map: 'function () {}', reduce: 'function () {}', out: {inline: 1}}
      {aggregate: 'items', pipeline: [{$facet: {a: [{$group: {_id: 'secret', b: {$accumulator: {init: 'function () {}', accumulate: 'function () {}', accumulateArgs: [], merge: 'function () {}', lang: 'js'}}}}]}}], cursor: {}}
      {aggregate: 'items', pipeline: [{$listCatalog: {}}], cursor: {}}
      {find: 'long', filter: {$where: 'this.secret', n: {$in: [*20000 @]}}}
      {find: 'items', filter: {n: {$misspelt: 1}}}
      {find: 'items', filter: {n: '$where', $text: {$search: 'secret'}}, hint: 'n'}
      {update: 'items', updates: [{q: {$expr: {$eq: ['$n', '$$n']}}, u: {$inc: {n: 1}}}], let: {n: 1}}
      {aggregate: 'items', pipeline: [{$changeStream: {}}], cursor: {}}
      {aggregate: 'items', pipeline: [{$project: {n: {$literal: {$function: 1}}}}, {$out: 'copy'}], cursor: {}}
      {collstats: 'items'}""";

  /** What only other installations log, a line that is cut short, and two that are no entries. */
  private static final String LOG =
      """
      {"msg":"Slow query","attr":{"ns":"shop.items","command":{"aggregate":"items","pipeline":[{"$search":{"text":"secret"}}],"cursor":{}}}}
      {"msg":"Slow query","attr":{"ns":"shop.found","command":{"createSearchIndexes":"found","indexes":[]}}}
      {"msg":"Slow query","attr":{"ns":"shop.items","command":{"getMore":1},"originatingCommand":{"find":"items","filter":{"$expr":{"$newer":1}}}}}
      {"msg":"Slow query","attr":{"ns":"shop.items","command":{"find":"items","filter":{"a":{"$regex":"secret(?R)?"}}}}}
      {"msg":"Slow query","attr":{"ns":"admin.$cmd","command":{"_flushRoutingTableCacheUpdates":1}}}
      {"msg":"Slow query","attr":{"ns":"shop.items","command":{"find":"it
      {"msg":"Slow query","attr":{"ns":7,"command":[]}}
      ÿ""";

  @TempDir private Path directory;

  @Test
  void ofTheProfileTheLogAndAFile() throws IOException, InterruptedException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    try (Deployment old =
        new Deployment(Deployment.otherProduct(), directory.resolve("old"), false)) {
      old.startSet(1);
      old.run("{createIndexes: 'items', indexes: [{name: 'n', key: {n: 1}}]}");
      old.run("{profile: 2}");
      old.run("{insert: 'logged', documents: [{}], $db: 'depot'}");
      try (MongoClient till = MongoClients.create(old.uri() + "&appName=till")) {
        REQUESTS.lines().forEach(request -> send(till, request));
        old.run("{profile: 0, slowms: -1}");
        send(till, "{find: 'items', filter: {$where: 'true'}, $db: 'depot'}");
        old.run("{profile: 0, slowms: 100}");
      }
      Path log = Files.writeString(directory.resolve("mongod.log"), LOG, ISO_8859_1);

      try (ToolProcess check =
          ToolProcess.start("migrate", "check", "--from", old.uri(), "--log", log, "--json")) {
        Move.awaitExit(check, 0);
        assertThat(Move.events(check, "query"))
            .map(
                each ->
                    Stream.of("ns", "uses", "count", "applications")
                        .map(each::get)
                        .toList()
                        .toString())
            .containsExactly(
                "[depot.items, $where, 1, [till]]",
                "[shop.changed, $function, 1, [till]]",
                "[shop.deleted, $where, 1, [till]]",
                "[shop.items, $accumulator, 1, [till]]",
                "[shop.items, $listCatalog, 1, [till]]",
                "[shop.items, $newer, 1, []]",
                "[shop.items, $where, 2, [till]]",
                "[shop.items, a regular expression, 1, []]",
                "[shop.items, mapReduce, 1, [till]]",
                "[shop.long, $where, 1, [till]]");
        assertThat(Move.awaitEvent(check, "queries").get("partial", Number.class).intValue())
            .isGreaterThanOrEqualTo(2);
        assertThat(check.lines()).noneMatch(line -> line.contains("secret"));
      }
    }
  }

  private static void send(MongoClient client, String request) {
    try {
      Script.run(client, Script.expand(request, 0, Seeds.random()));
    } catch (MongoException refused) {
      // it is recorded all the same
    }
  }
}
