// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a member tells a user whose search does not find what it should. */
@Tag("full")
class SearchDiagnosisTest {
  private static final String TEA = "{$search: {text: {path: 't', query: 'teas'}}}";
  private static final String MISTYPED = "{$search: {index: 'defualt', exists: {path: 't'}}}";
  private static final String NEAR =
      "{$vectorSearch: {index: 'v', path: 'v', queryVector: [1], limit: 1, numCandidates: 9}}";

  private final TestSet set = TestSet.of(1).initiate();
  private final TestMember node = set.primary();

  @BeforeEach
  void index() {
    node.ok("{insert: 'c', documents: [{_id: 1, t: 'tea', v: [1]}, {_id: 2, t: 'tea', v: [2]}]}");
    node.ok(
        """
        {createSearchIndexes: 'c', indexes: [
          {definition: {analyzer: 'lucene.english', mappings: {dynamic: true},
                        analyzers: [{name: 'own', tokenizer: {type: 'keyword'}}]}},
          {name: 'v', type: 'vectorSearch', definition:
            {fields: [{type: 'vector', path: 'v', numDimensions: 1, similarity: 'euclidean'}]}}]}
        """);
    set.advance(3000);
  }

  @AfterEach
  void close() {
    set.close();
  }

  private static String aggregate(String collection, String stages) {
    return "{aggregate: '" + collection + "', pipeline: [" + stages + "], cursor: {}}";
  }

  private static String fusion(String first, String second) {
    return "{$rankFusion: {input: {pipelines: {a: [" + first + "], b: [" + second + "]}}}}";
  }

  private List<Doc> searches(String collection, String stages, String verbosity) {
    Doc reply =
        node.ok("{explain: " + aggregate(collection, stages) + ", verbosity: '" + verbosity + "'}");
    return reply.get("stages").doc().documents().stream()
        .filter(stage -> stage.has("searches"))
        .flatMap(stage -> stage.get("searches").doc().documents().stream())
        .toList();
  }

  @Test
  void explainShowsEverySearchOfAPipeline() {
    node.ok("{delete: 'c', deletes: [{q: {_id: 2}, limit: 1}]}");
    node.ok("{insert: 'orders', documents: [{}, {}]}");
    for (String verbosity : List.of("queryPlanner", "executionStats")) {
      assertThat(searches("c", TEA, verbosity))
          .map(Doc::toString)
          .containsExactly(
              Json.parse(
                      """
                  {namespace: 'test.c', index: 'default', indexFound: true, definitionVersion: 0,
                   query: 'string:t:tea', terms: [{field: 'string:t', term: 'tea', documents: 1}]}
                  """)
                  .toString());
      assertThat(searches("c", fusion(MISTYPED, NEAR), verbosity))
          .map(search -> search.get("indexFound").bool())
          .containsExactly(false, true);
    }
    String join =
        "{$lookup: {from: 'c', as: 'x', let: {id: '$_id'}, pipeline: ["
            + TEA
            + ", {$set: {id: '$$id'}}]}}";
    assertThat(searches("orders", join, "executionStats"))
        .map(search -> search.get("query").string())
        .containsExactly("string:t:tea");
  }

  @Test
  void aMissingIndexIsExplainedCountedAndLoggedOnce() {
    assertThat(searches("c", MISTYPED, "queryPlanner").getFirst().get("reason").string())
        .endsWith("only 'default', 'v'");
    assertThat(searches("none", TEA, "queryPlanner").getFirst().get("reason").string())
        .isEqualTo("the collection does not exist");

    node.ok(aggregate("c", MISTYPED));
    node.ok(aggregate("c", MISTYPED));
    assertThat(node.events().toString())
        .containsOnlyOnce("its index does not exist")
        .contains("defualt");
    for (int i = 0; i < 50; i++) {
      node.ok(aggregate("none" + i, TEA));
    }
    assertThat(node.events().toString()).contains("test.none30").doesNotContain("test.none31");
    assertThat(
            node.ok("admin", "{serverStatus: 1}")
                .get("search")
                .doc()
                .get("queriesWithoutIndex")
                .int64())
        .isEqualTo(52);
  }

  @Test
  void aViewWithStagesIsNamedAsTheCauseAndHidesItsTerms() {
    node.ok("{create: 'cut', viewOn: 'c', pipeline: [{$project: {t: 1}}]}");
    node.ok("{create: 'some', viewOn: 'c', pipeline: [{$match: {_id: 1}}]}");
    for (String request :
        List.of(
            aggregate("some", TEA),
            aggregate("cut", NEAR),
            aggregate("cut", fusion(TEA, NEAR)),
            aggregate("c", "{$unionWith: {coll: 'cut', pipeline: [" + TEA + "]}}"))) {
      Doc reply = node.run("test", request);
      assertThat(reply.get("code").int32()).isEqualTo(40602);
      assertThat(reply.get("errmsg").string()).contains("Search the view's collection");
    }
    assertThat(searches("some", fusion(TEA, NEAR), "executionStats"))
        .hasSize(2)
        .noneMatch(search -> search.has("terms"));
  }

  @Test
  void aTextIsAnalyzedByTheIndexAFieldOrANamedAnalyzer() {
    String request = "{analyzeSearchText: 'c', text: 'The Teas', ";
    Map.of(
            "index: 'default'",
            "tea",
            "path: 't'",
            "tea",
            "analyzer: 'own'",
            "The Teas",
            "analyzer: 'lucene.simple'",
            "the")
        .forEach(
            (option, first) -> {
              Doc token =
                  node.ok(request + option + "}").get("tokens").doc().documents().getFirst();
              assertThat(token.get("token").string()).isEqualTo(first);
            });
    Map.of(
            "index: 'x'",
            27,
            "index: 'v'",
            2,
            "analyzer: 'x'",
            8,
            "path: 't', analyzer: 'own'",
            72,
            "multi: 'x'",
            72,
            "path: 't', type: 'x'",
            2,
            "path: 1",
            14)
        .forEach(
            (option, code) ->
                assertThat(node.run("test", request + option + "}").get("code").int32())
                    .as(option)
                    .isEqualTo(code));
  }

  private List<Doc> indexes() {
    return node.ok("admin", "{serverStatus: 1, searchIndexes: 1}")
        .get("searchIndexes")
        .doc()
        .get("all")
        .doc()
        .documents();
  }

  @Test
  void serverStatusHasARowForEachIndexWhileItExists() {
    assertThat(indexes())
        .hasSize(2)
        .allMatch(
            row -> row.get("state").string().equals("READY") && row.get("diskBytes").int64() > 0);

    node.ok("{drop: 'c'}");
    set.advance(3000);

    assertThat(indexes()).isEmpty();
  }

  @Test
  void explainShowsTheWayOfAVectorSearch() {
    Doc search =
        searches("c", NEAR.replace("limit", "filter: {_id: 2}, limit"), "queryPlanner").getFirst();

    Doc way = search.get("vectorSearches").doc().documents().getFirst();
    assertThat(way.get("filter").string()).isEqualTo("ordinaryIndex");
    assertThat(way.get("graphSearches").int32()).isZero();
    assertThat(way.get("comparisons").int64()).isEqualTo(1);
  }
}
