// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Goal: the rarer forms of the query language work, or are refused with their reason. */
class LanguageCornersTest {
  private final TestNode node = TestNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  private static String pipeline(String source, String stages) {
    return "{aggregate: " + source + ", pipeline: [" + stages + "], cursor: {}}";
  }

  private String aggregate(String stages) {
    return node.find(pipeline("'c'", stages)).toString().replace("\"", "");
  }

  @Test
  void joinsCompareWithValuesThatLookLikeOperators() {
    node.ok("{insert: 'c', documents: [{_id: 1, k: {$gt: 1}}, {_id: 2, k: 5}]}");
    String ids = ", {$project: {j: '$j._id'}}";
    assertThat(
            aggregate("{$lookup: {from: 'c', localField: 'k', foreignField: 'k', as: 'j'}}" + ids))
        .isEqualTo("[{_id: 1, j: [1]}, {_id: 2, j: [2]}]");
    assertThat(
            aggregate(
                "{$graphLookup: {from: 'c', startWith: '$k', as: 'j', connectFromField: 'k', connectToField: 'k'}}"
                    + ids))
        .isEqualTo("[{_id: 1, j: [1]}, {_id: 2, j: [2]}]");
  }

  @Test
  void joinsNeedNoCollectionIfTheyBringTheirDocuments() {
    node.fill("c", 1, 2, "");
    assertThat(aggregate("{$unionWith: {pipeline: [{$documents: [{_id: 3}]}]}}"))
        .isEqualTo("[{_id: 1}, {_id: 2}, {_id: 3}]");
    assertThat(
            aggregate(
                "{$lookup: {localField: '_id', foreignField: 'k', as: 'j', pipeline: [{$documents: [{k: 2}]}]}}"))
        .isEqualTo("[{_id: 1, j: []}, {_id: 2, j: [{k: 2}]}]");
    assertThat(
            aggregate(
                "{$lookup: {let: {k: '$_id'}, as: 'j', pipeline: [{$documents: [{k: '$$k'}]}]}}"))
        .isEqualTo("[{_id: 1, j: [{k: 1}]}, {_id: 2, j: [{k: 2}]}]");
    node.fails(9, pipeline("'c'", "{$lookup: {as: 'j', pipeline: []}}"));
  }

  @Test
  void anUpsertRefusesAnExpressionAtAnyDepth() {
    node.fails(
        224,
        "{findAndModify: 'c', upsert: true, update: {a: 1}, query: {$or: [{a: 1}, {$and: [{$expr: true}]}]}}");
  }

  @Test
  void listSessionsRunsOnItsCollection() {
    String session = "{$uuid: '00000000-0000-4000-8000-000000000001'}";
    node.ok("{find: 'c', lsid: {id: " + session + "}}");
    String list =
        pipeline(
            "'system.sessions'",
            "{$listSessions: {allUsers: true}}, {$match: {'_id.id': " + session + "}}");
    assertThat(node.drain("config", node.ok("config", list))).hasSize(1);
    node.fails(73, list);
    node.fails(40602, pipeline("'c'", "{$limit: 1}, {$listSessions: {}}"));
  }

  @Test
  void aPipelineThatIsTooDeepToWriteItsResultsDoesNotEndTheNode() {
    node.fill("c", 1, 1, "");
    String stages = "{$skip: 0}";
    for (int depth = 0; depth < 20; depth++) {
      stages =
          "{$unionWith: {coll: 'c', pipeline: ["
              + stages
              + "]}}"
              + ", {$redact: '$$KEEP'}".repeat(998);
    }
    Doc reply = node.run("test", pipeline("'c'", stages + ", {$out: 'o'}"));
    // compiled code may need less stack, and succeed
    assertThat(TestNode.show(reply, reply.has("code") ? "code" : "ok")).isIn("1", "1.0");
    if (reply.has("code")) {
      node.expectInternalError();
    }
  }

  @Test
  void whatIsLeftOutSaysWhy() {
    assertThat(node.fails(40415, "{find: 'c', encryptionInformation: {type: 1, schema: {}}}"))
        .contains("Queryable Encryption");
    assertThat(node.fails(59, "{compactStructuredEncryptionData: 'c'}"))
        .contains("Queryable Encryption");
    assertThat(node.fails(40324, pipeline("1", "{$shardedDataDistribution: {}}")))
        .contains("no sharding");
  }
}
