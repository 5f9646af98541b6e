// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.Reads;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How many keys and documents queries examine, and that they find what a scan finds. */
class QueryWorkTest extends WorkFixture {
  private static final Collation ENGLISH = Collation.of(Value.of(Json.parse("{locale: 'en'}")));

  @Test
  void theExpressionsOfMappersUseIndexes() {
    index("{at: 1}", "{name: 1}", "{tags: 1}");
    examines(
        """
        {$expr: {$or: [{$eq: ["$_id", 5]}]}} | 1 | 1 | 1
        {$expr: {$and: [{$or: [{$eq: ["$at", {$literal: 5}]}, {$eq: ["$at", 7]}]}, {$ne: ["$at", "$$REMOVE"]}]}} | 2 | 2 | 2
        {$expr: {$or: [{$eq: ["$at", 5]}, {$eq: ["Name7", "$name"]}]}} | 2 | 2 | 2
        {$expr: {$not: [{$gte: ["$$ROOT.at", 3]}]}} | 3 | 3 | 3
        {$expr: {$or: [{$eq: ["$at", 0]}, {$and: [{$lt: ["$at", 3]}, {$divide: [1, "$at"]}]}]}} | 3 | 3 | 3
        {$expr: {$in: ["gold", {$ifNull: ["$tags", []]}]}} | 8 | 8 | 8
        {$expr: {$eq: [{$cond: [false, "$x", "$at"]}, 5]}} | 1 | 1 | 1
        {$expr: {$eq: ["$tags", "gold"]}} | 0 | 8 | 8
        """);
  }

  @Test
  void anExpressionImpliesTheFilterOfAPartialIndex() {
    index("{at: 1}, partialFilterExpression: {at: {$lt: 100}}");
    index("{rare: 1}, partialFilterExpression: {rare: {$exists: true}}");
    examines(
        """
        {$expr: {$eq: ["$at", 5]}} | 1 | 1 | 1
        {$expr: {$eq: ["$rare", 200]}} | 1 | 1 | 1
        {$expr: {$lt: ["$at", 5]}} | 5 | 0 | 800
        """);
  }

  @Test
  void whatIsNotNullIsFoundInEveryKindOfIndex() {
    index("{gone: -1, at: 1}", "{rare: 1}, sparse: true");
    examines(
        """
        {gone: {$ne: null}} | 8 | 8 | 8
        {gone: {$nin: [null, 0]}} | 7 | 7 | 7
        {$nor: [{gone: null}]} | 8 | 8 | 8
        {rare: {$ne: null}} | 8 | 8 | 8
        {rare: {$exists: true}} | 8 | 8 | 8
        {$expr: {$eq: ["$rare", null]}} | 0 | 0 | 0
        """);
    examines("{gone: {$ne: null}} | 5 | 5 | 5", top(5, "{gone: 1}"));
    engine.dropIndex("*");
    index("{'$**': 1}");
    examines("{rare: {$ne: null}} | 8 | 8 | 8\n{$or: [{rare: {a: 1}}, {at: 1}]} | 1 | 9 | 9");
  }

  @Test
  void aSparseIndexCountsItsNullsWithoutDocuments() {
    index("{gone: 1}, sparse: true");
    ExaminedWork work = new ExaminedWork();
    FindRequest request = TestEngine.query("{gone: {$exists: true}}");
    assertThat(engine.engine().reads().count(request, work)).isEqualTo(800);
    assertThat(work.documents).isZero();
  }

  @Test
  void aWildcardIndexCountsWhatExistsWithoutDocuments() {
    index("{'$**': 1}");
    engine.insert(
        Stream.of("{rare: {a: 1, b: 2}}", "{rare: []}", "{rare: [[{a: 1}]]}", "{'rare.a': 1}")
            .map(Json::parse)
            .toList());
    Map.of("rare", 11, "rare.a", 1)
        .forEach(
            (path, count) -> {
              String stages = "[{$match: {'" + path + "': {$exists: true}}}, {$count: 'n'}]";
              ExaminedWork work = new ExaminedWork();
              assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING)))
                  .containsExactly(Json.parse("{n: " + count + "}").toString());
              assertThat(work.documents).as(path).isZero();
            });
  }

  @Test
  void aHashedIndexNeedsNoSortByTheFieldOfItsEquality() {
    index("{zone: 'hashed'}");
    engine.insert(List.of(Json.parse("{_id: -1, zone: 1.5}")));
    for (String filter :
        List.of("{zone: 1}", "{zone: {$in: [1, 1.5]}}", "{zone: {$exists: true, $lt: 2}}")) {
      FindRequest request = top(1, "{zone: -1}").apply(TestEngine.query(filter));
      ExaminedWork work = new ExaminedWork();
      String first = work.find(engine, request).getFirst();
      assertThat(first.contains("1.5")).isEqualTo(work.sorts).isEqualTo(filter.contains("$"));
    }
  }

  @Test
  void aListOfValuesThatShareTheirArraysCompetesWithAScan() {
    index("{'items.k': 1}");
    examines("{'items.k': {$in: [0, 1, 9]}} | 800 | 0 | 800");
  }

  @Test
  void aWildcardIndexFindsPositionsInArrays() {
    engine.insert("{_id: 800, tags: {'1': 'gold'}, items: [[{v: 7}]]}");
    index("{'$**': 1}");
    examines(
        """
        {"tags.1": "gold"} | 9 | 9 | 9
        {"tags.0": "gold"} | 0 | 8 | 8
        {"items.v.0": 900} | 0 | 0 | 0
        {"items.0.v": {$in: [7, 8]}} | 3 | 9 | 3
        """);
  }

  @Test
  void aKeyWithACollatedStringIsTestedByItsOtherValues() {
    engine.insert("{_id: 800, name: 'x', at: {$numberDecimal: '400.00000000000000000001'}}");
    index("{name: 1, at: 1}, collation: {locale: 'en'}");
    examines(
        """
        {name: {$gt: "a"}, at: {$mod: [400, 0]}} | 3 | 801 | 3
        {name: {$gt: "a"}, at: {$type: "int"}} | 800 | 801 | 801
        """,
        request -> request.withCollation(ENGLISH));
  }

  @Test
  void theStringsAndThePatternsOfAListEachTakeTheirIndex() {
    index("{name: 1}", "{name: 1}, name: 'english', collation: {locale: 'en'}");
    examines(
        """
        {$or: [{name: {$in: ["Name1", "Name2"]}}, {name: /^Name79/}]} | 13 | 16 | 13
        {name: {$in: [null, /^Name79/, "Name790", "Name2"]}} | 12 | 18 | 13
        {name: {$nin: [/^Name[2-9]/, "Name1"]}} | 111 | 800 | 800
        """,
        request -> request.withCollation(ENGLISH));
  }

  @Test
  void aListOfStringsAndPatternsImpliesItselfInAPartialIndex() {
    String list = "name: {$in: ['Name1', /^Name79/]}";
    index("{at: 1}, collation: {locale: 'en'}, partialFilterExpression: {" + list + "}");
    examines(
        "{at: {$gt: 0}, " + list + "} | 12 | 12 | 12", request -> request.withCollation(ENGLISH));
  }

  @Test
  void emptyListsAndListsOfOneArmAreFoldedAway() {
    index("{at: 1}");
    examines(
        """
        {x: {$in: []}} | 0 | 0 | 0
        {_id: {$in: [-1, -2, 3]}} | 1 | 1 | 1
        {x: 1, $nor: [{x: 1}]} | 0 | 0 | 0
        {$or: [{at: 5}, {x: {$in: []}}, {items: {$elemMatch: {k: {$all: []}}}}]} | 1 | 1 | 1
        {$nor: [{at: {$gte: 3}}], x: {$nin: []}} | 3 | 3 | 3
        {$nor: [{at: {$not: {$gte: 1, $lt: 3}}}]} | 2 | 2 | 2
        """);
  }

  @Test
  void aScanSeeksToTheNextPossibleKeyInBothDirections() {
    index("{zone: 1, at: -1}");
    String rows =
        """
        {zone: {$ne: 1}, at: {$lt: 8}} | 6 | 14 | 6
        {zone: {$type: "array"}, at: 3} | 0 | 0 | 0
        {zone: {$gte: 0}, at: {$in: [3, 400, 401]}} | 3 | 20 | 3
        {zone: {$gte: 0}, $or: [{at: {$lt: 2}}, {at: {$gt: 797}}]} | 4 | 16 | 4
        {at: {$gte: 400, $lt: 404}} | 4 | 18 | 4
        """;
    examines(rows);
    examines(rows, top(0, "{zone: -1, at: 1}"));
  }

  @Test
  void aLongListTakesFewSeeksWhereItHasNoKeys() {
    index("{at: 1}");
    IntStream values = IntStream.concat(IntStream.range(-900, 2), IntStream.range(798, 1700));
    FindRequest request = TestEngine.query("{at: {$in: " + values.boxed().toList() + "}}");
    for (String sort : List.of("{at: 1}", "{at: -1}")) {
      String explained = engine.explain(top(0, sort).apply(request)).toString();
      assertThat(explained).contains("\"nReturned\": 4,", "\"seeks\": 14,");
    }
  }

  @Test
  void anIndexWhoseFirstFieldHasManyValuesIsNotSkippedThrough() {
    index("{name: 1, x: 1}");
    examines("{x: 3} | 80 | 0 | 800");
  }

  @Test
  void aPatternNarrowsAScanOfAnIndexWithACollationToItsStrings() {
    index("{x: 1}, collation: {locale: 'en'}", "{zone: 1, at: 1}, collation: {locale: 'en'}");
    engine.insert(List.of(Json.parse("{x: 'ab'}"), Json.parse("{x: 'Ab'}")));

    examines(
        """
        {x: {$ne: null, $regex: "^a"}} | 1 | 3 | 2
        {zone: 1, at: {$in: [/^A/, /b$/]}} | 0 | 2 | 0
        {$and: [{x: 3}, {x: /^a/}]} | 0 | 0 | 0
        {x: {$not: /^a/}} | 801 | 0 | 802
        """);
  }

  @Test
  void aPatternScansTheCollectionRatherThanAnIndexWithACollation() {
    index("{name: 1}, collation: {locale: 'en'}");
    examines("{name: /^name123$/i} | 1 | 0 | 800");
    examines("{name: /^Name123/} | 1 | 0 | 800");
  }

  @Test
  void aListOfOneValueIsKnownAsItsEquality() {
    examines(
        """
        {$and: [{x: 1}, {x: {$nin: [1, 1]}}]} | 0 | 0 | 0
        {$and: [{x: 1}, {x: {$nin: [2, 2]}}]} | 80 | 0 | 800
        {$and: [{x: {$ne: 1}}, {x: {$in: [1, 2]}}]} | 80 | 0 | 800
        """);
  }

  @Test
  void aConditionIsKnownUnderOtherConstantsThatMeanTheSame() {
    examines(
        """
        {$and: [{x: 1}, {x: {$ne: 1.0}}]} | 0 | 0 | 0
        {$and: [{x: {$in: [1, 2]}}, {x: {$nin: [2, 1]}}]} | 0 | 0 | 0
        {$and: [{name: 'Name1'}, {name: {$ne: 'NAME1'}}]} | 1 | 0 | 800
        {$and: [{x: {$gte: 1}}, {x: {$not: {$gt: 1}}}]} | 80 | 0 | 800
        """);
    Collation caseless = Collation.of(Value.of(Json.parse("{locale: 'en', strength: 2}")));
    examines(
        """
        {$and: [{name: 'Name1'}, {name: {$ne: 'NAME1'}}]} | 0 | 0 | 0
        {$and: [{name: {$gt: 'Name1'}}, {name: {$not: {$gt: 'NAME1'}}}]} | 0 | 0 | 0
        """,
        request -> request.withCollation(caseless));
  }

  @Test
  void manyIdsAreReadFromAnIndexThatCoversTheQuery() {
    index("{_id: 1, name: 1}");
    examines(
        "{_id: {$in: " + IntStream.range(0, 200).boxed().toList() + "}} | 200 | 200 | 0",
        request -> request.withProjection(Json.parse("{name: 1}")));
  }

  @Test
  void idsThatAnotherConditionRulesOutAreNotLookedUp() {
    examines(
        """
        {_id: {$in: [5, 300, 400, 'a'], $lte: 100}} | 1 | 1 | 1
        {_id: {$in: [5, 300, 400], $ne: 300}} | 2 | 2 | 2
        {_id: {$in: [5, 300], $gt: 300}} | 0 | 0 | 0
        """);
  }

  @Test
  void aRangeInAnArrayBehindAnEqualityCompetesWithAScan() {
    index("{gone: 1, 'items.v': 1}");
    examines("{gone: null, 'items.v': {$ne: 10}} | 791 | 0 | 800");
  }

  @Test
  void eachConditionOnAnArrayIsTried() {
    index("{tags: 1}", "{'items.v': 1}", "{'items.k': 1, 'items.v': 1}");
    examines(
        """
        {tags: {$all: ["stock", "gold"]}} | 8 | 8 | 8
        {tags: {$all: ["gold", "stock"]}} | 8 | 8 | 8
        {tags: null} | 0 | 0 | 0
        {"items.v": {$gte: 0, $lt: 5}} | 5 | 5 | 5
        {items: {$elemMatch: {v: {$gte: 400, $lt: 405}}}} | 5 | 5 | 5
        {items: {$elemMatch: {k: 1, v: {$gte: 400, $lt: 406}}}} | 2 | 2 | 2
        {items: {$elemMatch: {$or: [{v: {$lt: 2}}, {v: 700}]}}} | 3 | 3 | 3
        {items: {$elemMatch: {$or: [{v: 2}, {k: 7}]}}} | 1 | 1 | 1
        """);
    engine.insert("{_id: 800, items: [{v: [0, 999]}]}");
    examines("{items: {$elemMatch: {v: {$gte: 400, $lt: 405}}}} | 6 | 410 | 410");
  }

  @Test
  void theFieldsBehindAnArrayAreSoughtToo() {
    index("{'items.k': 1, zone: 1}");
    examines("{'items.k': {$exists: true}, zone: 7} | 0 | 12 | 0");
    ExaminedWork work = new ExaminedWork();
    FindRequest request = TestEngine.query("{'items.k': {$lt: 2}}");
    assertThat(engine.engine().reads().distinct(request, "zone", work).doc().size()).isEqualTo(4);
    assertThat(work.keys + work.documents).isLessThan(12);
  }

  @Test
  void aJumpFromValueToValueCompetesWithOtherIndexes() {
    index("{at: 1, name: 1}", "{name: 1}", "{zone: 1, gone: 1, x: 1}");
    ExaminedWork work = new ExaminedWork();
    Reads reads = engine.engine().reads();
    FindRequest one = TestEngine.query("{at: {$gt: 0}, name: 'Name7'}");
    assertThat(reads.distinct(one, "at", work).doc().size()).isEqualTo(1);
    assertThat(reads.distinct(TestEngine.query("{zone: 1}"), "x", work).doc().size()).isEqualTo(5);
    assertThat(work.keys + work.documents).isLessThan(12);
  }

  @Test
  void aJumpPassesOverAllRangesOfItsValue() {
    index("{zone: 1, at: -1}");
    String listed = IntStream.range(0, 100).boxed().toList().toString();
    FindRequest request = TestEngine.query("{zone: {$in: [1, 2]}, at: {$in: " + listed + "}}");
    ExaminedWork work = new ExaminedWork();
    assertThat(engine.engine().reads().distinct(request, "zone", work).doc().size()).isEqualTo(2);
    assertThat(work.keys).isEqualTo(2);
  }

  @Test
  void theLastOfAGroupIsFoundWhereAValueHasSeveralRangesOrCannotBeJumpedOver() {
    String last = "{$sort: {at: 1}}, {$group: {_id: '$zone', id: {$last: '$_id'}}}]";
    for (String key :
        List.of("{zone: 1, at: 1}", "{zone: 1, at: 1, name: 1}, collation: {locale: 'en'}")) {
      engine.dropIndex("*");
      index(key);
      for (String at : List.of("{$in: [1, 5, 9]}", "{$lt: 10}")) {
        assertThat(engine.aggregate("[{$match: {zone: 1, at: " + at + "}}, " + last, Value.MISSING))
            .as("%s with %s", at, key)
            .containsExactly("{\"_id\": 1, \"id\": 9}");
      }
    }
  }

  @Test
  void anArrayGivesTheOrderOfItsLeastElements() {
    index("{'items.v': 1}");
    examines("{} | 3 | 3 | 3\n{'items.v': 900} | 3 | 3 | 3", top(3, "{'items.v': 1}"));
    engine.update("{_id: {$lt: 3}}", "{$set: {list: [1, 5]}}", true, false);
    index("{list: 1}, sparse: true");
    examines("{list: {$exists: true}} | 3 | 3 | 3", top(3, "{list: 1}"));
  }

  @Test
  void keysAreFilteredAndSortedBeforeDocumentsAreRead() {
    index("{name: 1}", "{zone: 1, at: 1, gone: 1, x: 1}");
    examines(
        """
        {name: /^name123$/i} | 1 | 800 | 1
        {zone: 0, at: {$mod: [400, 0]}, gone: {$ne: 400}} | 1 | 200 | 1
        {zone: 0, at: {$mod: [200, 4]}, gone: {$exists: true}} | 4 | 200 | 4
        {zone: [0]} | 0 | 0 | 0
        {zone: 0, $or: [{at: 4}, {x: 7}, {gone: 100}], name: {$ne: "x"}} | 2 | 200 | 2
        """);
    examines("{zone: {$lt: 2}} | 5 | 400 | 5", top(5, "{gone: -1, at: 1}"));
    examines(
        "{zone: {$lt: 2}} | 400 | 400 | 0",
        request ->
            request.withSort(Json.parse("{gone: 1}")).withProjection(Json.parse("{_id: 0, x: 1}")));
    index("{zone: 1, at: 1, x: 1}");
    examines("{$or: [{zone: 1}, {zone: 2, at: {$gt: 9}}]} | 2 | 600 | 2", top(2, "{x: 1, at: 1}"));
    index("{at: 1}");
    examines("{$or: [{zone: 1}, {zone: 2, at: {$gt: 9}}]} | 2 | 600 | 2", top(2, "{x: -1, at: 1}"));
    UnaryOperator<FindRequest> english = request -> request.withCollation(ENGLISH);
    examines("{name: /^Name12/} | 11 | 11 | 11", english);
    examines("{name: {$ne: null}} | 5 | 800 | 5", english.andThen(top(5, "{name: -1}"))::apply);
  }

  @Test
  void aSortOfKeysLeavesOutWhatChangesBeforeItsBatch() {
    index("{zone: 1, x: 1, at: 1}");
    FindRequest request = top(4, "{at: -1}").apply(TestEngine.query("{zone: 3, x: {$gt: 0}}"));
    QueryCursor cursor = engine.engine().reads().find(request, false, Operation.UNSTOPPABLE);
    cursor.fill(DocWriter.array(), new QueryCursor.Batch(1, 1 << 20), Operation.UNSTOPPABLE);
    cursor.detach();
    engine.update("{_id: 791}", "{$set: {zone: 0}}", false, false);
    assertThat(engine.drain(cursor))
        .extracting(each -> Json.parse(each).get("_id").int32())
        .containsExactly(795, 787);
  }

  @Test
  void countsAndGroupsOfIndexedFieldsReadOnlyKeys() {
    index("{at: 1, x: 1}", "{zone: 1, at: -1}", "{tags: 1}", "{rare: 1}, sparse: true");
    ExaminedWork work = new ExaminedWork();
    Reads reads = engine.engine().reads();
    assertThat(reads.count(TestEngine.query("{x: 3}"), work)).isEqualTo(80);
    assertThat(reads.count(TestEngine.query("{$and: [{}]}"), work)).isEqualTo(800);
    String group = "[{$group: {_id: '$x', n: {$sum: '$at'}}}]";
    assertThat(work.aggregate(engine, TestEngine.pipeline(group, Value.MISSING))).hasSize(10);
    assertThat(List.of(work.keys, work.documents)).containsExactly(1600L, 0L);

    ExaminedWork jumps = new ExaminedWork();
    FindRequest ranges = TestEngine.query("{zone: {$gte: 0}, at: {$gt: 100}}");
    assertThat(reads.distinct(ranges, "zone", jumps).doc().size()).isEqualTo(4);
    assertThat(reads.distinct(TestEngine.query("{}"), "rare", jumps).doc().size()).isEqualTo(8);
    index("{x: 1, zone: 1}, collation: {locale: 'en'}", "{x: 1, name: 1}");
    assertThat(reads.distinct(TestEngine.query("{x: {$lt: 2}}"), "zone", jumps).doc().size())
        .isEqualTo(4);
    engine.delete("{tags: []}", true);
    assertThat(reads.distinct(TestEngine.query("{}"), "tags", jumps).doc().size()).isEqualTo(2);
    assertThat(jumps.keys).isLessThan(30);
    assertThat(jumps.documents).isZero();
  }
}
