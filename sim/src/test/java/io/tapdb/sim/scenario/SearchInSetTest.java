// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Grants;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: search indexes are part of a set: its members, levels, streams, joins and reports. */
class SearchInSetTest {
  /** More than the members of the simulator can search without a build. */
  private static final int DOCUMENTS = 40;

  private static final String CREATE =
      "{createSearchIndexes: 'c', indexes: [{definition: {mappings: {dynamic: true}}}]}";
  private static final String TEA = "{$search: {text: {path: 't', query: 'tea'}}}";

  private static void insert(TestMember member, int from, int count, String concern) {
    List<String> documents =
        IntStream.range(from, from + count).mapToObj(id -> "{_id: " + id + ", t: 'tea'}").toList();
    member.ok("{insert: 'c', documents: " + documents + ", writeConcern: {w: " + concern + "}}");
  }

  private static Doc aggregate(TestMember member, String collection, String stages) {
    return member.run(
        "test",
        ("{aggregate: '" + collection + "', pipeline: [" + stages + "], cursor: {},")
            + " $readPreference: {mode: 'nearest'}}");
  }

  private static List<Doc> rows(TestMember member, String collection, String stages) {
    Doc reply = aggregate(member, collection, stages);
    assertThat(reply.has("cursor")).as(reply.toString()).isTrue();
    return reply.get("cursor").doc().get("firstBatch").doc().documents();
  }

  private static void awaitQueryable(TestSet set) {
    TestMember primary = set.primary();
    for (int i = 0; i < 100 && !isQueryable(primary, set.members().size()); i++) {
      set.advance(200);
    }
    assertThat(isQueryable(primary, set.members().size())).isTrue();
  }

  private static boolean isQueryable(TestMember member, int on) {
    Doc index = rows(member, "c", "{$listSearchIndexes: {name: 'default'}}").getFirst();
    return index.get("queryable").bool() && index.get("statusDetail").doc().size() == on;
  }

  private static TestSet indexed(int size) {
    TestSet set = TestSet.of(size).initiate();
    insert(set.primary(), 0, DOCUMENTS, "'majority'");
    set.primary().ok(CREATE);
    awaitQueryable(set);
    return set;
  }

  private static long figure(TestMember member, String name) {
    return Numbers.toLong(member.ok("admin", "{serverStatus: 1}").get("search").doc().get(name));
  }

  @Test
  @Tag("full")
  void aNewPrimaryAnswersAtOnceARollbackKeepsTheFilesAndAnInitialSyncBringsThem() {
    try (TestSet set = indexed(3)) {
      TestMember former = set.primary();
      set.advance(20_000);
      set.isolate(former, true);
      insert(former, DOCUMENTS, 5, "1");
      assertThat(rows(former, "c", TEA)).hasSize(DOCUMENTS + 5);
      set.stopWhen(() -> set.writable().filter(each -> !each.equals(former)).isPresent(), 60_000);
      assertThat(rows(set.primary(), "c", TEA)).hasSize(DOCUMENTS);

      set.isolate(former, false);
      set.until(() -> !former.rolledBack().isEmpty() && former.state().isReadable(), 60_000);
      assertThat(rows(former, "c", TEA)).hasSize(DOCUMENTS);
      assertThat(figure(former, "documentsIndexed")).isEqualTo(DOCUMENTS);

      former.kill();
      former.wipe();
      former.restart();
      set.until(() -> former.state().isReadable(), 60_000);
      awaitQueryable(set);
      assertThat(rows(former, "c", TEA)).hasSize(DOCUMENTS);
    }
  }

  @Test
  @Tag("full")
  void aFieldThatIsLeftOutIsReportedWithItsIdUntilItsDocumentGoes() {
    try (TestSet set = indexed(1)) {
      set.primary().ok("{insert: 'c', documents: [{_id: 'odd', " + "k".repeat(1001) + ": 1}]}");
      set.advance(10_000);
      set.member(0).kill();
      set.member(0).restart();
      set.advance(10_000);
      assertThat(set.ok("admin", "{replSetHealth: 1}").get("warnings").toString())
          .contains("searchFieldsLeftOut", "one document", "odd", "too long");
      assertThat(rows(set.primary(), "c", "{$listSearchIndexes: {}}").toString()).contains("odd");

      set.primary().ok("{delete: 'c', deletes: [{q: {_id: 'odd'}, limit: 1}]}");
      set.advance(5000);
      assertThat(set.ok("admin", "{replSetHealth: 1}").toString()).doesNotContain("LeftOut");
      assertThat(rows(set.primary(), "c", "{$listSearchIndexes: {}}").toString())
          .doesNotContain("odd");
    }
  }

  @Test
  @Tag("full")
  void anIndexNeedsItsLevelOnAllMembersAndAMistakeDoesNotRaiseIt() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate("priority: 0")) {
      TestMember primary = set.primary();
      assertThat(primary.run("test", CREATE).get("code").int32()).isEqualTo(26);
      insert(primary, 0, 1, "3");
      assertThat(primary.run("test", CREATE.replace("true", "7")).get("code").int32()).isEqualTo(8);
      assertThat(primary.markedLevel()).isLessThan(FeatureLevel.SEARCH_INDEXES);

      set.member(2).kill();
      set.member(2).restartKnowing(FeatureLevel.SEARCH_INDEXES - 1);
      set.advance(5000);
      assertThat(primary.run("test", CREATE).get("code").int32()).isEqualTo(238);
      set.member(2).kill();
      set.member(2).restartKnowing(FeatureLevel.SEARCH_INDEXES);
      set.advance(5000);
      primary.ok(CREATE);
      assertThat(primary.markedLevel()).isEqualTo(FeatureLevel.SEARCH_INDEXES);

      String polish =
          "{updateSearchIndex: 'c', name: 'default', definition: {mappings: {}, analyzer: 'lucene.polish'}}";
      assertThat(primary.run("test", polish).get("code").int32()).isEqualTo(238);
      set.member(2).kill();
      set.member(2).restartKnowing(FeatureLevel.DICTIONARIES);
      set.advance(5000);
      primary.ok(polish);
      assertThat(primary.markedLevel()).isEqualTo(FeatureLevel.DICTIONARIES);
    }
  }

  @Test
  @Tag("full")
  void theCommandsCheckNamesAndTypesAndAnIndexFollowsItsCollection() {
    try (TestSet set = indexed(1)) {
      TestMember node = set.primary();
      assertThat(node.ok(CREATE).get("indexesCreated").toString())
          .contains(rows(node, "c", "{$listSearchIndexes: {}}").getFirst().get("id").string());
      String vectors =
          "{fields: [{type: 'vector', path: 'v', numDimensions: 2, similarity: 'cosine'}]}";
      node.ok("{create: 'series', timeseries: {timeField: 't'}}");
      Map.of(
              CREATE.replace("true", "false"),
              68,
              CREATE.replace("'c'", "'series'"),
              115,
              CREATE.replace("{definition", "{type: 'Search', definition"),
              2,
              "{updateSearchIndex: 'c', name: 'default', definition: " + vectors + "}",
              197,
              "{updateSearchIndex: 'c', name: 'other', definition: {mappings: {}}}",
              27,
              "{dropSearchIndex: 'c', id: 'other'}",
              27,
              "{dropSearchIndex: 'c'}",
              72)
          .forEach(
              (command, code) ->
                  assertThat(node.run("test", command).get("code").int32())
                      .as(command)
                      .isEqualTo(code));

      node.ok("admin", "{renameCollection: 'test.c', to: 'test.d'}");
      assertThat(rows(node, "d", TEA)).hasSize(DOCUMENTS);
      assertThat(rows(node, "c", TEA)).isEmpty();
      node.ok("{compact: 'd', force: true}");
      assertThat(node.ok("{validate: 'd'}").get("searchIndexes").toString()).contains("true");
      assertThat(rows(node, "d", "{$listSearchIndexes: {}}")).hasSize(1);
      assertThat(
              node.documents("local", "oplog.rs").stream()
                  .filter(entry -> entry.contains("collMod")))
          .allMatch(entry -> Json.parse(entry).get("op").string().equals("n"));
      node.ok("{dropSearchIndex: 'd', name: 'default'}");
      assertThat(rows(node, "d", TEA)).isEmpty();
      set.advance(5000);
      assertThat(figure(node, "indexes")).isZero();
    }
  }

  @Test
  @Tag("full")
  void aSearchBeginsAPipelineAlsoInJoins() {
    try (TestSet set = indexed(1)) {
      TestMember node = set.primary();
      node.ok("{insert: 'orders', documents: [{_id: 1, item: 7}, {_id: 2, item: 99}]}");
      String join =
          "{$lookup: {from: 'c', as: 'a', localField: 'item', foreignField: '_id', pipeline: [";
      assertThat(rows(node, "orders", join + TEA + "]}}"))
          .extracting(row -> row.get("a").doc().size())
          .containsExactly(1, 0);
      assertThat(
              rows(
                  node,
                  "orders",
                  "{$unionWith: {coll: 'c', pipeline: [" + TEA + ", {$limit: 3}]}}"))
          .hasSize(5);
      String meta = ", {$facet: {m: [{$replaceWith: '$$SEARCH_META'}, {$limit: 1}]}}";
      assertThat(rows(node, "c", TEA + meta).toString()).contains("lowerBound", "" + DOCUMENTS);

      String nearest =
          "{$vectorSearch: {index: 'v', path: 'v', queryVector: [1], limit: 1, exact: true}}";
      assertThat(aggregate(node, "orders", join + nearest + "]}}").get("code").int32())
          .isEqualTo(51047);

      node.ok("{create: 'all', viewOn: 'c', pipeline: []}");
      node.ok("{create: 'some', viewOn: 'c', pipeline: [{$match: {_id: 1}}]}");
      assertThat(rows(node, "all", TEA)).hasSize(DOCUMENTS);
      assertThat(aggregate(node, "some", TEA).get("code").int32()).isEqualTo(40602);
      assertThat(aggregate(node, "c", "{$limit: 1}, " + TEA).get("code").int32()).isEqualTo(40602);
      assertThat(aggregate(node, "c", "{$facet: {a: [" + TEA + "]}}").get("code").int32())
          .isEqualTo(40600);
    }
  }

  @Test
  @Tag("full")
  void aFusionRanksTheHitsOfWordsAndOfVectors() {
    try (TestSet set = TestSet.of(1).atLevelZero().initiate()) {
      TestMember node = set.primary();
      node.ok(
          "{insert: 'c', documents: [{_id: 1, t: 'tea', v: [9]}, {_id: 2, t: 'green tea', v: [1]},"
              + " {_id: 3, t: 'coffee', v: [2]}, {_id: 4, t: 'milk', v: [8]}]}");
      node.ok(CREATE);
      node.ok(
          "{createSearchIndexes: 'c', indexes: [{name: 'v', type: 'vectorSearch', definition:"
              + " {fields: [{type: 'vector', path: 'v', numDimensions: 1, similarity: 'euclidean'}]}}]}");
      String inputs =
          ("pipelines: {words: [" + TEA + "], near: [{$vectorSearch:")
              + " {index: 'v', path: 'v', queryVector: [1], limit: 2, numCandidates: 10}}]}";
      String scored = ", {$project: {score: {$meta: 'score'}}}";

      assertThat(rows(node, "c", "{$rankFusion: {input: {" + inputs + "}}}" + scored))
          .extracting(row -> row.get("_id").int32(), row -> Numbers.toDouble(row.get("score")))
          .containsExactly(tuple(2, 1.0 / 61 + 1.0 / 62), tuple(1, 1.0 / 61), tuple(3, 1.0 / 62));
      String weighted = ", normalization: 'none'}, combination: {weights: {words: 0}}}}";
      assertThat(rows(node, "c", "{$scoreFusion: {input: {" + inputs + weighted + scored))
          .extracting(row -> row.get("_id").int32(), row -> Numbers.toDouble(row.get("score")))
          .containsExactly(tuple(2, 0.5), tuple(3, 0.25), tuple(1, 0.0));
    }
  }

  @Test
  @Tag("full")
  void anIndexThatCannotBeWrittenIsAWarningWhileThatLasts() {
    try (TestSet set = indexed(1)) {
      TestMember node = set.primary();
      set.advance(20_000);
      node.storeDiskIsFull(true);
      insert(node, DOCUMENTS, 5, "1");
      set.advance(20_000);
      assertThat(node.ok("admin", "{replSetHealth: 1}").get("warnings").toString())
          .contains("searchIndexFailing", "No space left");
      assertThat(rows(node, "c", "{$listSearchIndexes: {}}").toString()).contains("No space left");
      assertThat(rows(node, "c", TEA)).hasSize(DOCUMENTS + 5);

      node.storeDiskIsFull(false);
      set.advance(20_000);
      assertThat(node.ok("admin", "{replSetHealth: 1}").toString()).doesNotContain("searchIndex");
    }
  }

  @Test
  @Tag("full")
  void synonymsNeedTheRightToReadThem() {
    try (TestSet set = TestSet.secured(1).atLevelZero().initiate()) {
      TestMember node = set.primary();
      insert(node, 0, 1, "1");
      String create =
          CREATE.replace(
              "true}",
              "true}, synonyms: [{name: 's', analyzer: 'lucene.standard', source: {collection: 'words'}}]");
      Grants.Builder grants =
          new Grants.Builder().add(Resource.collection("test", "c"), Action.CREATE_SEARCH_INDEXES);
      assertThat(runWith(grants, node, create).get("code").int32()).isEqualTo(13);
      grants.add(Resource.collection("test", "words"), Action.FIND);
      assertThat(runWith(grants, node, create).has("indexesCreated")).isTrue();

      String drink = "{$search: {text: {path: 't', query: 'drink', synonyms: 's'}}}";
      assertThat(rows(node, "c", drink)).isEmpty();
      node.ok(
          "{insert: 'words', documents: [{mappingType: 'equivalent', synonyms: ['tea', 'drink']}]}");
      assertThat(rows(node, "c", drink)).hasSize(1);
      String search = "{aggregate: 'c', pipeline: [" + TEA + "], cursor: {}}";
      assertThat(runWith(grants, node, search).get("code").int32()).isEqualTo(13);
    }
  }

  private static Doc runWith(Grants.Builder grants, TestMember node, String command) {
    QualifiedName user = new QualifiedName("u", "admin");
    Connection client = new Connection(2, "client:2");
    client.identity(
        Identity.user(user, Value.MISSING, List.of(user), grants.build(), Identity.LASTING));
    Pending pending = node.begin(client, "test", command);
    for (int i = 0; i < 100 && !pending.isDone(); i++) {
      node.settle();
    }
    return pending.reply();
  }

  @Test
  @Tag("full")
  void theLogHidesTheWordsOfASearchOnRequest() {
    try (TestSet set = indexed(1)) {
      TestMember node = set.primary();
      node.ok("{profile: 0, slowms: -1}");
      set.setParameter("redactClientLogData", "true");
      assertThat(rows(node, "c", TEA.replace("'tea'", "'oolong'"))).isEmpty();
      assertThat(node.events().toString()).contains("SEARCH { default }").doesNotContain("oolong");
    }
  }
}
