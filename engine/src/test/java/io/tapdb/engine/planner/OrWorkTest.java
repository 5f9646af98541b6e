// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How many keys and documents the unions and merges of an {@code $or} examine. */
class OrWorkTest extends WorkFixture {
  @Test
  void branchesThatAddUpToAllDocumentsScanTheCollection() {
    index("{zone: 1}");
    examines(
        "{$or: [{zone: {$gte: 0}, x: {$gt: 2}}, {zone: 1, name: {$ne: 'x'}}]} | 600 | 0 | 800");
  }

  @Test
  void aBranchThatTwoListsShareIsPlannedOnce() {
    index("{at: 1}", "{zone: 1}");
    examines(
        """
        {$and: [{$or: [{at: {$lt: 2}}, {zone: 1}]}, {$or: [{zone: 2}, {at: {$lt: 2}}]}]} | 2 | 2 | 2
        {$and: [{$or: [{at: {$lt: 2}}, {zone: 1}]}, {$or: [{x: 3}, {at: {$lt: 2}}]}]} | 42 | 202 | 202
        {$and: [{$or: [{at: 2}, {zone: 1}]}, {$or: [{at: {$ne: 2}}, {zone: 3}]}]} | 200 | 800 | 800
        """);
  }

  @Test
  void aListThatFollowsFromAnotherNeedsNoDocuments() {
    index("{zone: 1, tags: 1}");
    examines(
        "{$and: [{$or: [{zone: 0, tags: 'gold'}, {zone: 0, tags: 'new'}]}, {$or: [{zone: 0}, {x: 1}]}]}"
            + " | 8 | 8 | 0",
        request -> request.withProjection(Json.parse("{_id: 0, zone: 1}")));
  }

  @Test
  void aBranchWithinTheKeysOfAnotherNeedsNoDocuments() {
    index("{zone: 1, x: 1}");
    examines(
        """
        {$or: [{$and: [{zone: 1}, {zone: {$in: [1, 2]}}]}, {zone: 1, gone: null}]} | 200 | 200 | 0
        {$or: [{zone: 1, x: {$gte: 7}}, {zone: 1, x: 7, gone: null}]} | 80 | 80 | 0
        {$or: [{zone: 1}, {zone: {$gt: 0, $lt: 2}, $and: [{zone: {$in: [0, 1, 2]}}], gone: null}]} | 200 | 200 | 0
        """,
        request -> request.withProjection(Json.parse("{_id: 0, zone: 1}")));
  }

  @Test
  void aBranchOfAUnionSortsByNullsWithoutTheirDocuments() {
    index("{zone: 1, rare: 1}", "{at: 1}");
    examines(
        "{$or: [{zone: 0}, {at: {$lt: 3}}]} | 202 | 203 | 3",
        request ->
            request
                .withSort(Json.parse("{rare: -1}"))
                .withProjection(Json.parse("{_id: 0, zone: 1}")));
  }

  @Test
  void aUnionSortsKeysBesideABranchThatItsIndexCovers() {
    index("{zone: 1, at: 1}", "{x: 1, at: 1}");
    examines(
        "{$or: [{x: {$gte: 8}}, {zone: 1}]} | 5 | 360 | 5",
        request -> top(5, "{at: 1}").apply(request).withProjection(Json.parse("{_id: 0, x: 1}")));
  }

  @Test
  void aUnionSortsKeysBesideDocumentsAndBesideKeysOfAnotherCollation() {
    index("{zone: 1, at: 1}", "{x: 1, at: -1}, collation: {locale: 'en'}", "{name: 1}");
    examines(
        """
        {$or: [{zone: {$gt: 2}}, {_id: 798}]} | 3 | 201 | 3
        {$or: [{zone: {$gt: 2}}, {x: {$gt: 8}}]} | 3 | 280 | 3
        {$or: [{zone: {$gt: 2}}, {name: 'Name798', gone: null}]} | 3 | 201 | 3
        {$or: [{zone: {$gt: 2}}, {name: {$gt: 'Name97'}}]} | 3 | 202 | 5
        {$or: [{zone: {$gt: 2}}, {at: {$gt: 9}, $or: [{zone: {$lt: 1}}, {x: {$gt: 8}}]}]} | 3 | 490 | 3
        """,
        top(3, "{at: -1}"));
  }

  @Test
  void aUnionReadsNoDocumentsOfTheKeysThatAreSkipped() {
    index("{zone: 1}", "{at: 1}");
    for (int limit : new int[] {500, 0}) {
      examines(
          """
          {$or: [{zone: 1}, {at: []}]} | 10 | 201 | 10
          {$or: [{zone: 1}, {at: 2}]} | 11 | 202 | 12
          """,
          request ->
              request
                  .withSort(Json.parse("{zone: -1}"))
                  .withProjection(Json.parse("{_id: 0, zone: 1, 'items.x': 1}"))
                  .withWindow(190, limit));
    }
  }

  @Test
  void rowsThatAreSkippedDoNotWinATrialForTheOrderOfAnIndex() {
    engine.insert(IntStream.range(800, 4000).mapToObj(i -> Json.parse("{at: " + i + "}")).toList());
    index("{zone: 1}", "{at: 1}");
    examines(
        "{$or: [{at: {$lt: 3340}}, {zone: -1}]} | 20 | 3341 | 20",
        request -> request.withSort(Json.parse("{at: -1}")).withWindow(2000, 20));
  }

  @Test
  void eachBranchTakesItsOwnBestIndexAndEqualScansAreShared() {
    index("{zone: 1}", "{at: 1}", "{name: 1}");
    examines(
        """
        {$or: [{zone: {$lt: 9}, at: {$lt: 2}}, {zone: {$lt: 0}, at: {$gt: 0}}, {name: "Name9"}]} | 3 | 3 | 3
        {$or: [{zone: 1, x: 1}, {zone: 1, x: 3}, {zone: 1, gone: 7}, {name: "Name8"}]} | 81 | 201 | 201
        """);
    String ids = IntStream.range(0, 400).boxed().toList().toString();
    examines("{_id: {$in: " + ids + "}, name: 'Name3'} | 1 | 1 | 1");
  }

  @Test
  void aMergeReadsNoDocumentsOfTheRowsThatAreSkipped() {
    index("{zone: 1, at: 1}", "{x: 1, at: -1}", "{name: 1, at: 1}");
    examines(
        """
        {$or: [{zone: {$in: [1, 2]}}, {x: 0}]} | 5 | 350 | 5
        {$or: [{zone: {$in: [1, 2]}}, {name: 'Name796', gone: null}]} | 5 | 310 | 6
        {$or: [{zone: 1}, {at: {$gt: 9}, $or: [{zone: 2}, {x: 0}]}]} | 5 | 350 | 5
        """,
        request -> request.withSort(Json.parse("{at: -1}")).withWindow(300, 5));
  }

  @Test
  void aMergeOfKeysLeavesOutWhatChangesBeforeItsBatch() {
    index("{zone: 1, at: 1}", "{x: 1, at: -1}");
    FindRequest request = top(4, "{at: -1}").apply(TestEngine.query("{$or: [{zone: 3}, {x: 6}]}"));
    QueryCursor cursor = engine.engine().reads().find(request, false, Operation.UNSTOPPABLE);
    cursor.fill(DocWriter.array(), new QueryCursor.Batch(1, 1 << 20), Operation.UNSTOPPABLE);
    cursor.detach();
    engine.update("{_id: {$in: [786, 795]}}", "{$set: {zone: 0, x: 0}}", true, false);
    engine.update("{_id: 796}", "{$set: {name: 'new'}}", false, false);
    assertThat(engine.drain(cursor))
        .extracting(each -> Json.parse(each).get("_id").int32())
        .containsExactly(796, 791, 787);
  }
}
