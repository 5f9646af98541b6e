// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.sort.CountingSpill;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The memory and the work of windows and of {@code $densify} over many rows. */
class SeriesLimitsTest {
  private static final int COUNT = 5000;
  private static final int MEMORY = 20_000;
  private static final List<Doc> ROWS =
      IntStream.range(0, COUNT)
          .mapToObj(
              i ->
                  new DocWriter()
                      .put("n", i)
                      .put("p", i)
                      .put("s", "x".repeat(i % 1000 == 7 ? 17_000 : i % 300))
                      .build())
          .toList();

  private final PipelineFixture fixture = new PipelineFixture();
  private final CountingSpill spill = new CountingSpill();

  /** A stage without its sort, as after an index. */
  private static Pipeline presorted(String stage) {
    return PipelineFixture.parse("[" + stage + "]").findPart().rest();
  }

  private static Pipeline window(String call) {
    return presorted("{$setWindowFields: {sortBy: {n: 1}, output: {r: {" + call + "}}}}");
  }

  @Test
  void narrowAndRunningWindowsNeedNoDisk() {
    for (String call :
        List.of(
            "$rank: {}",
            "$linearFill: '$n'",
            "$push: '$n', window: {range: [-2, 2]}",
            "$sum: '$n', window: {documents: ['unbounded', 0]}")) {
      assertThat(fixture.run(window(call), ROWS, fixture.context(MEMORY, null))).hasSize(COUNT);
    }
  }

  @Test
  void wideWindowsSpillOrFail() {
    for (String call : List.of("$sum: '$n'", "$avg: '$n', window: {range: [-900, 700]}")) {
      assertThat(fixture.run(window(call), ROWS, fixture.context(MEMORY, spill)))
          .zipSatisfy(
              fixture.run(window(call), ROWS, fixture.context(1 << 30, null)),
              (a, b) -> assertThat(a.sameBytes(b)).isTrue());
      failsWith(
          5643011, call, () -> fixture.run(window(call), ROWS, fixture.context(MEMORY, null)));
    }
    for (String call :
        List.of(
            "$push: '$s'",
            "$push: '$s', window: {range: [0, 4000]}",
            "$min: '$n', window: {range: [0, 4000]}")) {
      failsWith(
          5414201, call, () -> fixture.run(window(call), ROWS, fixture.context(MEMORY, spill)));
    }
    assertThat(spill.written()).isPositive();
    assertThat(spill.open()).isZero();
  }

  @Test
  void heldRowsAreReportedAndAnEarlyCloseDeletesSpilledOnes() {
    long all = ROWS.stream().mapToLong(Doc::length).sum();
    try (Rows rows = window("$sum: 1").run(fixture.rows(ROWS), fixture.context(1 << 30, null))) {
      rows.next();
      assertThat(fixture.heldBytes()).isBetween(all, 2 * all);
    }
    try (Rows rows = window("$sum: 1").run(fixture.rows(ROWS), fixture.context(MEMORY, spill))) {
      rows.next();
      assertThat(fixture.heldBytes()).isBetween(1L, 2L * MEMORY);
      assertThat(spill.open()).isOne();
    }
    assertThat(spill.open()).isZero();
  }

  @Test
  void nothingIsHeldAfterTheLastRow() {
    Pipeline pipeline = window("$sum: 1, window: {documents: [-999, 0]}");
    try (Rows rows = pipeline.run(fixture.rows(ROWS), fixture.context(MEMORY, spill))) {
      ROWS.forEach(row -> assertThat(rows.next()).isNotNull());
      assertThat(rows.next()).isNull();
      assertThat(fixture.heldBytes()).isZero();
      assertThat(spill.open()).isZero();
    }
  }

  /** A context that is interrupted after about ten steps for each row. */
  private static StageContext linear() {
    int[] checks = new int[1];
    Operation operation =
        () -> {
          if (++checks[0] > COUNT * 10 / 128) {
            throw new TapdbException(ErrorCode.MAX_TIME_MS_EXPIRED, "too many steps");
          }
        };
    return new StageContext(operation, 1 << 30, null, null, null);
  }

  @Test
  void theWorkForARowDoesNotGrowWithTheWindow() {
    for (String function : List.of("$sum", "$avg", "$min", "$max", "$stdDevPop", "$first")) {
      for (String bounds :
          List.of(
              "documents: ['unbounded', 0]", "documents: [0, 'unbounded']", "range: [-999, 999]")) {
        assertThat(
                fixture.run(window(function + ": '$n', window: {" + bounds + "}"), ROWS, linear()))
            .hasSize(COUNT);
      }
    }
    assertThat(fixture.run(window("$linearFill: {$cond: ['$n', null, 1]}"), ROWS, linear()))
        .hasSize(COUNT);
  }

  @Test
  void windowsThatAreReadAgainAndGeneratedRowsCanBeInterrupted() {
    failsWith(
        50,
        "window",
        () -> fixture.run(window("$mergeObjects: {}, window: {range: [0, 999]}"), ROWS, linear()));
    Pipeline densify = presorted("{$densify: {field: 'n', range: {step: 1, bounds: [0, 400000]}}}");
    failsWith(50, "densify", () -> fixture.run(densify, List.of(), linear()));
  }

  @Test
  void densifyRemembersPartitionsOnlyForTheFullRange() {
    String stage = "{$densify: {field: 'n', partitionByFields: ['p'], range: {step: 9999, bounds: ";
    StageContext small = fixture.context(MEMORY, null);
    assertThat(fixture.run(presorted(stage + "[0, 1]}}}"), ROWS, small)).hasSize(2 * COUNT - 1);
    failsWith(6007200, "full", () -> fixture.run(presorted(stage + "'full'}}}"), ROWS, small));
  }

  @Test
  void runningPercentilesReadEachRowOnce() {
    for (String start : List.of("$median: {", "$percentile: {p: [0.9], ")) {
      String call = start + "input: '$n', method: 'approximate'}";
      Pipeline running = window(call + ", window: {documents: ['unbounded', 0]}");
      assertThat(fixture.run(running, ROWS, linear())).hasSize(COUNT);
    }
  }
}
