// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.KeyRequest;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.store.StoreSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How little of a time series collection a query reads; {@link SeriesTwinTest} checks results. */
class SeriesPlansTest {
  private static final int SERIES = 20;
  private static final int POINTS = 300;

  private static TestEngine engine;

  @BeforeAll
  static void load() {
    engine =
        new TestEngine(new StoreSettings(1 << 24, 1 << 26, 1 << 24, 1 << 20, 1000), Runnable::run);
    engine.create("{timeseries: {timeField: 't', metaField: 'm'}}");
    engine.insert(
        IntStream.range(0, SERIES * POINTS).mapToObj(SeriesPlansTest::measurement).toList());
    engine.flushAll();
  }

  private static Doc measurement(int id) {
    int series = id / POINTS;
    return new DocWriter()
        .put("_id", id)
        .putDate("t", id % POINTS)
        .open("m")
        .put("k", series)
        .put("odd", series % 2)
        .close()
        .put("v", id)
        .build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      # stages | steps of the plan | most slices | most rows
      {$match: {m: {k: 3, odd: 1}, t: {$gte: {$date: 290}}}} | SERIES_SCAN | 2 | 10
      {$match: {$or: [{m: {k: 3, odd: 1}, v: 1}, {m: {k: 4, odd: 0}}]}} | SERIES_SCAN | 4 | 600
      {$match: {'m.k': 11}} | SERIES_SCAN | 4 | 300
      {$match: {'m.k': 11}}, {$sort: {m: -1}} | SERIES_SCAN | 4 | 300
      {$match: {t: {$date: 7}}} | SERIES_SCAN | 40 | 20
      {$match: {v: {$gt: 5990}}} | SERIES_SCAN | 40 | 1200
      {$match: {_id: 5}} | SERIES_SCAN | 40 | 1200
      {$sort: {m: 1, t: -1}}, {$limit: 3} | LIMIT SERIES_SCAN | 3 | 3
      {$match: {m: {k: 3, odd: 1}}}, {$sort: {t: -1}}, {$limit: 1} | LIMIT SERIES_SCAN | 1 | 1
      {$sort: {t: -1}}, {$limit: 3} | LIMIT SERIES_MERGE SERIES_SCAN | 25 | 25
      {$sort: {t: 1}} | SERIES_MERGE SERIES_SCAN | 120 | 6000
      {$sort: {m: 1, t: -1}}, {$group: {_id: '$m', v: {$first: '$v'}}} | SERIES_SCAN | 20 | 20
      {$sort: {t: 1}}, {$group: {_id: '$m.odd', v: {$last: '$v'}}} | SORT SERIES_SCAN | 20 | 20
      {$group: {_id: '$m.k', v: {$bottom: {sortBy: {t: 1}, output: '$v'}}}} | SERIES_SCAN | 20 | 20
      {$sort: {t: 1}}, {$group: {_id: '$m', a: {$first: '$v'}, b: {$avg: '$v'}}} | SERIES_SCAN | 40 | 6000
      {$setWindowFields: {partitionBy: '$m', sortBy: {t: 1}, output: {r: {$rank: {}}}}}, {$limit: 1} | SERIES_SCAN | 1 | 2
      {$fill: {partitionByFields: ['m'], sortBy: {t: 1}, output: {v: {method: 'locf'}}}}, {$limit: 1} | SERIES_MERGE SERIES_SCAN | 22 | 60
      {$densify: {field: 't', partitionByFields: ['m'], range: {step: 1, unit: 'hour', bounds: 'partition'}}}, {$limit: 1} | SERIES_SCAN | 1 | 2
      """)
  void theStoredOrderSavesReadingAndSorting(String stages, String steps, long slices, long rows) {
    Doc explained =
        engine
            .engine()
            .reads()
            .explain(
                TestEngine.pipeline("[" + stages + "]", Value.MISSING),
                Verbosity.EXECUTION_STATS,
                Operation.UNSTOPPABLE);
    Doc find =
        explained.has("stages")
            ? explained.get("stages").doc().documents().getFirst().get("$cursor").doc()
            : explained;
    Doc ran = find.get("executionStats").doc();
    List<String> names = new ArrayList<>();
    for (Value step = ran.get("executionStages");
        step.isDocument();
        step = step.doc().get("inputStage")) {
      names.add(step.doc().get("stage").string());
    }
    assertThat(String.join(" ", names)).isEqualTo(steps);
    assertThat(Numbers.toLong(ran.get("totalKeysExamined"))).isBetween(1L, slices);
    assertThat(Numbers.toLong(ran.get("totalDocsExamined"))).isBetween(1L, rows);
  }

  @Test
  void noTimeMatchesAStringWhateverTheCollation() {
    Collation english = Collation.of(Value.of(Json.parse("{locale: 'en'}")));
    FindRequest request = TestEngine.query("{t: {$gte: '2024'}}").withCollation(english);
    assertThat(engine.find(request.withWindow(0, 1))).isEmpty();
  }

  @Test
  void groupsThatEndWithTheirSeriesNeedTheMemoryOfOne() {
    AggregateRequest bins =
        TestEngine.pipeline(
            "[{$group: {_id: {m: '$m', t: {$dateTrunc: {date: '$t', unit: 'millisecond', binSize: 100}}}, v: {$avg: '$v'}}}]",
            Value.MISSING);
    FindRequest.Options tight = new FindRequest.Options(false, false, true, 2000);
    AggregateRequest request =
        new AggregateRequest(bins.namespace(), bins.pipeline(), Value.MISSING, Doc.EMPTY, tight);
    assertThat(engine.drain(engine.engine().reads().aggregate(request, Operation.UNSTOPPABLE)))
        .hasSize(3 * SERIES);
  }

  @Test
  void anIndexDoesNotReplaceTheLastPointsWithAllOfItsKeys() {
    TestEngine own = new TestEngine();
    own.create("{timeseries: {timeField: 't', metaField: 'm'}}");
    own.createIndex("{key: {'m.k': 1, t: -1}, name: 'k'}");
    own.insert(IntStream.range(0, 400).mapToObj(id -> measurement(id * POINTS)).toList());
    AggregateRequest last =
        TestEngine.pipeline(
            "[{$sort: {'m.k': 1, t: -1}}, {$group: {_id: '$m.k', v: {$first: '$v'}}}]",
            Value.MISSING);
    assertThat(
            own.engine()
                .reads()
                .explain(last, Verbosity.QUERY_PLANNER, Operation.UNSTOPPABLE)
                .toString())
        .doesNotContain("IXSCAN");
  }

  @Test
  void geoNearWithAKeyNeedsNoIndex() {
    TestEngine own = new TestEngine();
    own.create("{timeseries: {timeField: 't'}}");
    for (String rest :
        List.of("l: [0, 3]", "l: [2, 0]", "l: [0, 9]", "l: 'x'", "l: [0, 1], v: 1")) {
      own.insert("{t: {$date: 1}, " + rest + "}");
    }
    String near =
        "[{$geoNear: {near: [0, 0], key: 'l', distanceField: 'd', maxDistance: 5}}, {$match: {v: null}}, {$project: {_id: 0, d: 1}}]";
    assertThat(own.aggregate(near, Value.MISSING))
        .containsExactly(Json.parse("{d: 2.0}").toString(), Json.parse("{d: 3.0}").toString());
  }

  @Test
  void theDefaultIndexTakesMinAndMax() {
    KeyRequest keys =
        new KeyRequest(
            Json.parse("{m: {k: 0, odd: 0}, t: {$date: 299}}"),
            Json.parse("{m: {k: 1, odd: 1}, t: {$date: 1}}"),
            false,
            false);
    FindRequest request =
        FindRequest.of(TestEngine.COLL, Doc.EMPTY, TestEngine.query("{}").options().withKeys(keys));
    assertThat(engine.find(request.withHint(Value.of("m_1_t_1"))))
        .containsExactly(measurement(299).toString(), measurement(300).toString());
  }

  @Test
  void aSortedWriteFindsItsMeasurementAmongThoseWithTheSameId() {
    TestEngine own = new TestEngine();
    own.create("{timeseries: {timeField: 't'}}");
    own.insert(
        "{_id: 1, t: {$date: 1}, v: 1}",
        "{_id: 1, t: {$date: 2}, v: 3}",
        "{_id: 1, t: {$date: 3}, v: 2}");
    FindRequest greatest = TestEngine.query("{_id: 1}").withSort(Json.parse("{v: -1}"));
    own.findAndModify(
        new FindAndModifyRequest(
            new UpdateStatement(greatest, Value.MISSING, List.of(), false, false),
            Doc.EMPTY,
            false));
    assertThat(own.find("{_id: 1}")).hasSize(2).isEqualTo(own.find("{v: {$lt: 3}}"));
  }
}
