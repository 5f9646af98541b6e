// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: the comparison of costs finds what it should, and excuses no more. Needs no server. */
class CostJudgingTest {
  /** Gives the same answer to every further request. */
  private record Further(long matches, boolean isCostly, List<BsonDocument> indexes)
      implements CostTolerance.Probe {
    Further(long matches, boolean isCostly) {
      this(matches, isCostly, List.of());
    }

    @Override
    public long count(BsonDocument count) {
      return matches;
    }

    @Override
    public long documents() {
      return 1000;
    }

    @Override
    public boolean costsTooMuchWithoutCache(BsonDocument request) {
      return true;
    }

    @Override
    public long costliestOfShape() {
      return 0;
    }

    @Override
    public Cost costOnNode(BsonDocument request) {
      return new Cost(2000, 2000, false, "IXSCAN {\"a\": 1}");
    }

    @Override
    public Cost costOnMongodWithoutCache(BsonDocument request) {
      throw new AssertionError("there is no partial index");
    }

    @Override
    public boolean costsTooMuch(BsonDocument request) {
      return isCostly;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "10, 10, false, 20, 120, false, none",
    "10, 10, false, 0, 121, false, documents",
    "10, 10, false, 131, 10, false, keys",
    "400, 0, false, 400, 101, false, documents",
    "900, 0, false, 900, 101, false, none",
    "500, 500, false, 550, 550, true, none",
    "500, 500, false, 551, 550, true, sort",
    "500, 500, false, 1400, 10, true, none",
    "500, 500, true, 900, 900, true, none"
  })
  void aCostMayBeTwiceAsHighAndAHundred(ArgumentsAccessor row) {
    Cost mongod = new Cost(row.getLong(0), row.getLong(1), row.getBoolean(2), "");
    Cost tapdb = new Cost(row.getLong(3), row.getLong(4), row.getBoolean(5), "");
    assertThat(tapdb.excessOver(mongod).orElse("none")).isEqualTo(row.getString(6));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {find: 'c'}                          | {a: 1}, {a: 2}   | {a: 2}, {a: 1}   | true
          {find: 'c'}                          | {a: 1}, {a: 2}   | {a: 1}           | false
          {find: 'c'}                          | {a: 1}           | {a: 1}, {a: 1}   | false
          {find: 'c'}                          | {a: null}        | {}               | false
          {find: 'c', sort: {a: 1}}            | {a: 1}, {a: 2}   | {a: 2}, {a: 1}   | false
          {find: 'c', sort: {a: 1}}            | {b: 1}, {b: 2}   | {b: 2}, {b: 1}   | true
          {find: 'c', sort: {_id: 1}}          | {b: 1}, {b: 2}   | {b: 2}, {b: 1}   | false
          {find: 'c', limit: 1}                | {a: 1}           | {a: 2}           | true
          {find: 'c', limit: 2}                | {a: 1}, {a: 2}   | {a: 2}           | false
          {find: 'c', sort: {a: 1}, limit: 1}  | {a: 1, b: 1}     | {a: 1, b: 2}     | true
          {find: 'c', sort: {a: 1}, limit: 1}  | {a: 1}           | {a: 2}           | false
          {find: 'c', sort: {at: 1}, limit: 1} | {b: 1}           | {b: 2}           | false
          {aggregate: 'c', pipeline: [{$sample: {size: 1}}]}          | {a: 1} | {a: 2} | true
          {aggregate: 'c', pipeline: [{$group: {v: {$first: '$a'}}}]} | {v: 1} | {v: 2} | true
          {aggregate: 'c', pipeline: [{$group: {v: {$sum: '$a'}}}]}   | {v: 1} | {v: 2} | false
          {aggregate: 'c', pipeline: []}       | {j: [1, 2]}      | {j: [2, 1]}      | true
          """)
  void onlyWhatAPlanMayChooseCanDiffer(String request, String one, String other, boolean agree) {
    Results results = new Results(new Query(BsonDocument.parse(request)));
    assertThat(results.agree(reply(one), reply(other))).isEqualTo(agree);
  }

  private static Optional<String> excuseFor(
      String request, Cost mongod, Cost tapdb, Further probe) {
    Query query = new Query(BsonDocument.parse(request));
    return CostTolerance.covering(new CostTolerance.Excess(query, mongod, tapdb, probe));
  }

  private static BsonDocument reply(String rows) {
    return BsonDocument.parse("{results: [" + rows + "]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {find: 'c', projection: {_id: 0, a: 1}}       | 900 | true  | null
          {find: 'c', projection: {_id: 0, a: 1}}       | 600 | true  | none
          {distinct: 'c', key: 'a'}                     | 900 | true  | null
          {count: 'c', query: {a: null}}                | 900 | true  | none
          {find: 'c', filter: {$or: [{}]}, limit: 1}    | 0   | false | luck
          {find: 'c', filter: {$or: [{}]}, limit: 1}    | 0   | true  | none
          {find: 'c', filter: {$or: [{}]}}              | 0   | false | none
          {aggregate: 'c', pipeline: [{$unset: 'b'}, {$match: {$or: [{}]}}, {$limit: 1}]} | 0 | false | luck
          {find: 'c', filter: {a: 1}, limit: 1}         | 0   | false | none
          {delete: 'c', deletes: [{q: {}, limit: 1}]}   | 0   | false | luck
          {delete: 'c', deletes: [{q: {}, limit: 0}]}   | 0   | false | none
          {findAndModify: 'c', sort: {a: 1}}            | 0   | false | none
          """)
  void toleranceIsNarrow(String request, long nulls, boolean isCostlyWithoutLimit, String word) {
    Optional<String> excuse =
        excuseFor(
            request,
            new Cost(1000, 0, false, "IXSCAN { a: 1 }"),
            new Cost(1000, 900, false, "IXSCAN {\"a\": 1}"),
            new Further(nulls, isCostlyWithoutLimit));
    assertThat(excuse.orElse("none")).contains(word);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          limit: 1                        | IXSCAN { b: 1 }                  | a | 900  | true
          limit: 1, sort: {kind: 1}       | IXSCAN { a: 1 }, IXSCAN { a: 1 } | a | 900  | true
          limit: 1                        | IXSCAN { a: 1 }                  | a | 900  | false
          limit: 1, sort: {total: 1}      | IXSCAN { b: 1 }                  | a | 900  | false
          limit: 1                        | IXSCAN { b: 1 }                  | a | 2000 | false
          limit: 1                        | IXSCAN { b: 1 }                  | c | 900  | false
          skip: 1                         | IXSCAN { b: 1 }                  | a | 900  | false
          """)
  void onlyAGoodPlanThatStopsEarlyInAnotherOrderIsUnlucky(
      String options, String ofMongod, String index, long keys, boolean isUnlucky) {
    Optional<String> excuse =
        excuseFor(
            "{find: 'c', " + options + "}",
            new Cost(10, 10, false, ofMongod),
            new Cost(keys, keys, false, "IXSCAN {\"" + index + "\": 1}"),
            new Further(0, false));
    assertThat(excuse.isPresent()).isEqualTo(isUnlucky);
  }

  @ParameterizedTest
  @CsvSource({
    "$lookup, 900, 1900, true",
    "$lookup, 900, 2200, false",
    "$lookup, 1100, 1100, false",
    "$unset, 900, 1900, false"
  })
  void aJoinMaySortWhatItFindsInATable(String stage, long keys, long documents, boolean may) {
    Optional<String> excuse =
        excuseFor(
            "{aggregate: 'c', pipeline: [{" + stage + ": {}}]}",
            new Cost(1000, 1000, false, "IXSCAN { a: 1 }"),
            new Cost(keys, documents, true, "IXSCAN {\"a\": 1}"),
            new Further(0, true));

    assertThat(excuse.isPresent()).isEqualTo(may);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {$unwind: '$b'}, {$limit: 9} | 700  | true
          {$unwind: '$b'}, {$limit: 9} | 1200 | false
          {$limit: 9}, {$unwind: '$b'} | 700  | false
          """)
  void aSortForALimitOfUnwoundRowsHasToStayWithinTheBound(String stages, long read, boolean may) {
    Optional<String> excuse =
        excuseFor(
            "{aggregate: 'c', pipeline: [" + stages + "]}",
            new Cost(500, 500, false, "IXSCAN { a: 1 }"),
            new Cost(read, read, true, "IXSCAN {\"b\": 1}"),
            new Further(0, true));
    assertThat(excuse.isPresent()).isEqualTo(may);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {$minKey: 1} | sparse | 5 | true
          {$minKey: 1} | sparse | 0 | false
          {$minKey: 1} | unique | 5 | false
          7            | sparse | 5 | false
          """)
  void aSparseIndexIsExcusedOnlyIfItLacksMatches(
      String bound, String option, long lacking, boolean isExcused) {
    BsonDocument index = BsonDocument.parse("{key: {a: 1}, " + option + ": true}");
    Optional<String> excuse =
        excuseFor(
            "{count: 'c', query: {a: {$gt: " + bound + "}}}",
            new Cost(10, 10, false, "IXSCAN { a: 1 }"),
            new Cost(0, 900, false, "COLLSCAN"),
            new Further(lacking, true, List.of(index)));
    assertThat(excuse.isPresent()).isEqualTo(isExcused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          IXSCAN { a: 1, b: 1 }                        | true
          IXSCAN { a: 1, b: 1 }, IXSCAN { a: 1, b: 1 } | true
          IXSCAN { a: 1 }, IXSCAN { b: 1 }             | false
          """)
  void theIndexOfAPlanIsFoundInEachOfItsScans(String plan, boolean isExcused) {
    BsonDocument index =
        BsonDocument.parse("{key: {a: 1, b: 1}, partialFilterExpression: {c: null}}");
    Optional<String> excuse =
        excuseFor(
            "{count: 'c', query: {c: null}}",
            new Cost(900, 0, false, plan),
            new Cost(900, 900, false, "IXSCAN {\"a\": 1, \"b\": 1}"),
            new Further(0, true, List.of(index)));
    assertThat(excuse.isPresent()).isEqualTo(isExcused);
  }

  @ParameterizedTest
  @CsvSource({"100, 20, false", "100, 21, true", "0, 10, false"})
  void theTenthRunMayPlanATenthAndTen(long keys, long planning, boolean tooMuch) {
    assertThat(new Cost(keys, 0, false, "", planning).plansTooMuch()).isEqualTo(tooMuch);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "5000, 5", "50000, 21", "500000, 132", "50000000, 10310"})
  void theLimitOfARunApproachesTheRate(long requests, long allowed) {
    assertThat(ExcessRate.allowedAmong(requests)).isEqualTo(allowed);
  }

  @Test
  void aSeedAlwaysGivesTheSameRequests() {
    Workload one = new Workload(1);
    Workload other = new Workload(1);
    assertThat(one.indexes()).isEqualTo(other.indexes());
    for (int shape = 0; shape < 500; shape++) {
      assertThat(one.nextShape("REQUEST")).isEqualTo(other.nextShape("REQUEST"));
    }
  }

  @Test
  void everyRuleIsUsed() {
    assertThat(
            Workload.RULES
                .reachableFrom(
                    "REQUEST",
                    "INDEXES",
                    "INDEXES_OF_USERS",
                    "IN_ADDRESS",
                    "IN_ITEMS",
                    "PLAIN_RANGE")
                .keySet())
        .containsExactlyInAnyOrderElementsOf(Workload.RULES.names());
  }
}
