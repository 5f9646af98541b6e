// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.value;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.CountingSpill;
import io.tapdb.document.sort.Spill;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pipelines whose stages are within their own limits, while the node has no room for them. */
class ShortOfMemoryTest {
  private static final int ROOM = 3 << 19;
  private static final List<Doc> ROWS =
      IntStream.range(0, 200)
          .mapToObj(i -> new DocWriter().put("n", i * 7 % 200).put("s", "x".repeat(10_000)).build())
          .toList();

  private final PipelineFixture fixture = new PipelineFixture();

  private static Pipeline parse(String stages, Operation operation) {
    ParseContext parsing = new ParseContext(operation, 0, Seeds.random(1));
    return Pipeline.parse(value("[" + stages + "]"), new PipelineContext(parsing, Map.of()));
  }

  private List<String> run(String stages, long room, Spill spill) {
    Operation operation = new CountingOperation(room);
    StageContext context =
        new StageContext(
            operation, 1 << 30, spill, Seeds.random(2), (name, inner) -> fixture.rows(ROWS));
    try {
      Pipeline pipeline = parse(stages + ", {$project: {s: 0}}", operation);
      return fixture.run(pipeline, ROWS, context).stream().map(Doc::toString).toList();
    } finally {
      assertThat(operation.queryMemory().bytes()).as("memory left").isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{$sort: {n: 1}}, {$sort: {n: -1}}, {$sort: {s: 1}}",
        "{$group: {_id: '$n', s: {$first: '$s'}}}, {$sort: {_id: 1}}",
        "{$bucketAuto: {groupBy: '$n', buckets: 3}}",
        "{$facet: {n: [{$count: 'n'}]}}",
        "{$setWindowFields: {output: {all: {$sum: '$n'}}}}"
      })
  void stagesSpillIfTheyMayAndAreRefusedIfNot(String stages) {
    CountingSpill spill = new CountingSpill();
    assertThat(run(stages, ROOM, spill)).isEqualTo(run(stages, Long.MAX_VALUE, null));
    assertThat(spill.open()).isZero();
    assertThat(failsWith(146, stages, () -> run(stages, ROOM, null))).contains("" + ROOM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{$bucketAuto: {groupBy: '$n', buckets: 2}}",
        "{$setWindowFields: {partitionBy: '$n', output: {all: {$sum: 1}}}}"
      })
  void theRowThatEndsAGroupIsChargedWhileItWaitsForTheNextBatch(String stages) {
    Doc small = new DocWriter().put("n", 1).build();
    Doc large = new DocWriter().put("n", 2).put("s", "x".repeat(1 << 20)).build();
    Operation operation = new CountingOperation();
    StageContext context =
        new StageContext(operation, 1 << 16, new CountingSpill(), Seeds.random(2), null);
    try (Rows rows = parse(stages, operation).run(fixture.rows(List.of(small, large)), context)) {
      assertThat(rows.next()).isNotNull();
      assertThat(operation.queryMemory().bytes()).isGreaterThan(large.length());
    }
    assertThat(operation.queryMemory().bytes()).isZero();
  }

  @Test
  void aRowIsChargedWhileManyAccumulatorsCopyIt() {
    String fields =
        IntStream.range(0, 1000).mapToObj(i -> ", f" + i + ": {$push: '$s'}").collect(joining());
    assertThat(failsWith(146, "", () -> run("{$group: {_id: 1" + fields + "}}", ROOM, null)))
        .contains("accumulators");
  }

  @Test
  void aLargeRowIsChargedOnItsWayThroughTheStages() {
    Doc large = new DocWriter().put("s", "x".repeat(1 << 20)).build();
    Operation operation = new CountingOperation(ROOM);
    StageContext context = new StageContext(operation, 1 << 30, null, Seeds.random(2), null);
    Pipeline pipeline = parse("{$unset: 'n'}", operation);
    assertThat(failsWith(146, "", () -> fixture.run(pipeline, List.of(large), context)))
        .contains("a row of a pipeline");
  }

  @Test
  void constantsThatTheParserComputesAreCharged() {
    String ranges = "{$range: [0, 20000]}, ".repeat(10);
    String stage = "{$project: {a: {$max: [" + ranges + "'$a']}}}";
    Operation operation = new CountingOperation();
    parse(stage, operation);
    assertThat(operation.memory().bytes()).isGreaterThan(10 * 20_000 * 9L);
  }
}
