// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.TestEngine;
import io.tapdb.engine.store.StoreSettings;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OplogBatchTest {
  private static final StoreSettings ROOMY =
      new StoreSettings(1 << 26, 1 << 26, 1 << 28, 1 << 26, 1000);

  @ParameterizedTest
  @CsvSource({"63, 64, 1", "64, 64, 4", "2000, 2, 4", "2000, 8, 8", "320, 64, 10", "2000, 64, 16"})
  void longRunsTakeAThreadForEachProcessor(int entries, int processors, int hands) {
    assertThat(OplogBatch.handsFor(entries, processors)).isEqualTo(hands);
  }

  @Test
  void sixteenThreadsComputeWhatThePrimaryWrote() {
    TestEngine primary = new TestEngine(ROOMY, Runnable::run);
    primary.createIndex("{key: {n: 1}}");
    int defined = primary.log.size();
    primary.insert(
        IntStream.range(0, 200)
            .mapToObj(id -> "{_id: " + id + ", n: " + id + "}")
            .toArray(String[]::new));
    primary.update("{}", "{$inc: {n: 1000}}", true, false);
    primary.update("{}", "{$mul: {n: 2}}", true, false);
    primary.delete("{_id: {$lt: 50}}", true);

    AtomicInteger woken = new AtomicInteger();
    TestEngine follower =
        new TestEngine(
            ROOMY,
            task -> {
              woken.incrementAndGet();
              task.run();
            });
    follower.follow();
    follower.applyAll(primary.log.subList(0, defined));
    woken.set(0);
    follower.applyAll(primary.log.subList(defined, primary.log.size()));

    assertThat(woken).as("beside the lane's thread").hasValue(15);
    assertThat(follower.find("{n: {$gte: 2100}}")).hasSize(150).isEqualTo(primary.find("{}"));
  }
}
