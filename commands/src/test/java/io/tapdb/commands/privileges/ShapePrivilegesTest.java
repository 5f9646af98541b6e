// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.privileges;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A user sees the shapes and the advice of the collections that it may inspect, and no others. */
class ShapePrivilegesTest {
  private static final String STATS = "{aggregate: 1, pipeline: [{$queryStats: {}}], cursor: {}}";

  private final TestNode node = Caller.guardedPrimary(TestNode.with());

  @AfterEach
  void stop() {
    node.close();
  }

  private String seenWith(String privilege) {
    Caller user =
        Caller.user(
            node, "u", "queryStatsRead cluster", "queryStatsReadTransformed cluster", privilege);
    return user.batch("admin", STATS) + user.ok("admin", "{indexAdvice: 1}");
  }

  @Test
  void aShapeNeedsAllCollectionsThatItNames() {
    node.ok("admin", "{setParameter: 1, indexAdviceWatchSeconds: 0}");
    node.fill("open", 1, 200, "a: #");
    node.fill("secret", 1, 200, "salary: #");
    node.ok("{createIndexes: 'secret', indexes: [{key: {bonus: 1}, name: 'bonus'}]}");
    node.ok("{create: 'view', viewOn: 'secret', pipeline: [{$project: {shown: '$salary'}}]}");
    node.ok("{find: 'open', filter: {harmless: 1}}");
    node.ok("{find: 'view', filter: {shown: 1}}");
    for (String stage :
        List.of(
            "$lookup: {from: 'secret', localField: 'a', foreignField: 'salary', as: 'r'}",
            "$lookup: {from: 'open', as: 'r', pipeline: [{$limit: 1}, {$unionWith: {coll: 'secret'}}]}",
            "$facet: {f: [{$graphLookup: {from: 'secret', startWith: 1, connectFromField: 'x', connectToField: 'salary', as: 'r'}}]}",
            "$merge: {into: {db: 'secretBase', coll: 'open'}}",
            "$out: 'secretCopy'")) {
      node.ok("{aggregate: 'open', pipeline: [{$limit: 1}, {" + stage + "}], cursor: {}}");
    }

    assertThat(seenWith("indexStats *")).contains("secretBase", "secretCopy", "salary", "bonus");
    assertThat(seenWith("planCacheRead test.open"))
        .contains("harmless")
        .doesNotContain("secret", "salary", "bonus", "shown");
    assertThat(seenWith("indexStats test.view"))
        .contains("shown")
        .doesNotContain("secret", "salary", "harmless");
    assertThat(seenWith("insert *")).doesNotContain("test");
  }

  @Test
  void onlyMembersGetTheExamples() {
    Caller.user(node, "u", "queryStatsRead cluster", "indexStats *")
        .refused("admin", "{_queryCosts: 1}");
  }
}
