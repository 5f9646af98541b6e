// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A small {@code $sample} is uniform and reads little, whatever has been deleted. */
class SampleTest {
  private static final int LIVE = 120;
  private static final int SIZE = 5;
  private static final int RUNS = 240;

  /** With 119 degrees of freedom, uniform samples exceed this once in 100,000 times. */
  private static final double CHI_SQUARE = 197;

  private final TestEngine engine = new TestEngine();

  private void fill(int count, IntPredicate stays) {
    engine.insert(
        IntStream.range(0, count)
            .mapToObj(i -> new DocWriter().put("_id", i).put("stays", stays.test(i)).build())
            .toList());
    engine.delete("{stays: false}", true);
  }

  /** Returns the keys and documents examined for each sample. */
  private long assertUniform(ReadAt at) {
    AggregateRequest plain =
        TestEngine.pipeline("[{$sample: {size: " + SIZE + "}}]", Value.MISSING);
    AggregateRequest request =
        new AggregateRequest(
            plain.namespace(),
            plain.pipeline(),
            plain.hint(),
            plain.let(),
            plain.options().withAt(at));
    Map<String, Integer> counts = new HashMap<>();
    engine.find("{}", at).forEach(each -> counts.put(each, 0));
    ExaminedWork work = new ExaminedWork();
    for (int run = 0; run < RUNS; run++) {
      List<String> sample = work.aggregate(engine, request);
      assertThat(sample).hasSize(SIZE).doesNotHaveDuplicates();
      sample.forEach(each -> counts.merge(each, 1, Integer::sum));
    }
    double expected = (double) RUNS * SIZE / LIVE;
    assertThat(counts).hasSize(LIVE);
    assertThat(
            counts.values().stream().mapToDouble(n -> Math.pow(n - expected, 2) / expected).sum())
        .isLessThan(CHI_SQUARE);
    return (work.keys + work.documents) / RUNS;
  }

  @Test
  void afterDeletesAtTheStart() {
    fill(2000, i -> i >= 2000 - LIVE);
    assertThat(assertUniform(ReadAt.NEWEST)).isLessThan(10);
  }

  @Test
  void inMemory() {
    engine.create("{storage: 'memory'}");
    fill(1000, i -> i < LIVE / 2 || i >= 1000 - LIVE / 2);
    engine.flushAll();
    assertThat(assertUniform(ReadAt.NEWEST)).isLessThan(20);
  }

  @Test
  void withLargeHoles() {
    fill(4000, i -> i == 0 || i == 1500 || i >= 4002 - LIVE);
    engine.flushAll();
    assertThat(assertUniform(ReadAt.NEWEST)).isLessThan(20);
  }

  @Test
  void withManySmallHolesInAClusteredCollection() {
    engine.create("{clusteredIndex: {key: {_id: 1}, unique: true}}");
    fill(20 * LIVE, i -> i % 20 == 0);
    assertThat(assertUniform(ReadAt.NEWEST)).isLessThan(30);
  }

  @Test
  void whenDrawsSometimesGiveWayToAScan() {
    fill(200 * LIVE, i -> i % 200 == 0);
    engine.flushAll();
    assertThat(assertUniform(ReadAt.NEWEST)).isBetween(40L, (long) LIVE);
  }

  @Test
  void aTransactionSamplesItsOwnState() {
    fill(LIVE, i -> true);
    Transaction open = engine.begin(SessionId.of(new UUID(1, 1)), 1);
    engine.in(open).delete("{_id: {$lt: 20}}", true);
    engine.insert(
        IntStream.range(0, 20).mapToObj(i -> new DocWriter().put("_id", -1 - i).build()).toList());
    engine.in(null).delete("{_id: {$gte: 110}}", true);
    engine.insert(
        IntStream.range(0, 50).mapToObj(i -> new DocWriter().put("_id", 500 + i).build()).toList());
    assertThat(assertUniform(ReadAt.in(open))).isLessThan(20);
  }
}
