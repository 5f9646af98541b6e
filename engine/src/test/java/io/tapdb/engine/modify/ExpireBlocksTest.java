// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.TestEngine;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Goal: measurements expire block by block, never early, and at most a bucket's span late. */
class ExpireBlocksTest {
  private final TestEngine engine = new TestEngine();

  private void load(int points, long everySeconds) {
    engine.create("{timeseries: {timeField: 't', metaField: 'm'}, expireAfterSeconds: 100}");
    engine.createIndex("{key: {v: 1}, name: 'v'}");
    engine.insert(
        IntStream.range(0, points)
            .mapToObj(
                i -> new DocWriter().putDate("t", i * everySeconds * 1000).put("v", i).build())
            .toList());
    engine.flushAll();
  }

  private int removedAt(long second) {
    ExpireBlocks task = new ExpireBlocks(TestEngine.COLL, null, second * 1000);
    ExpireBlocks.Outcome outcome =
        engine.await(listener -> engine.engine().expiry().expire(task, listener));
    assertThat(outcome.next()).isNull();
    engine.flushAll();
    return outcome.removed();
  }

  @Test
  void aBlockGoesWhenItsNewestMeasurementHasExpired() {
    load(1000, 1);
    assertThat(removedAt(100 + 254)).isZero();
    assertThat(removedAt(100 + 255)).isEqualTo(256);
    assertThat(removedAt(100 + 600)).isEqualTo(256);
    assertThat(engine.find("{v: {$gte: 0}}")).hasSize(488);
  }

  @Test
  void aSparseSeriesWaitsNoLongerThanTheSpanOfABucket() {
    load(100, 1000);
    assertThat(removedAt(100 + 3599)).isZero();
    assertThat(removedAt(100 + 3600)).isEqualTo(4);
  }

  @Test
  void nothingGoesOnceExpiryIsOff() {
    load(10, 1);
    engine.modify("{expireAfterSeconds: 'off'}", () -> {});
    assertThat(removedAt(1_000_000)).isZero();
  }
}
