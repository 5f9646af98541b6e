// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.StoreSettings;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/**
 * Entries that write one row several times, in layers that are spilled before they may be flushed,
 * as without a majority: the spill store accepts each version once.
 */
class SpilledEntriesTest {
  /** Every sealed layer is spilled. */
  private static final StoreSettings STORE = new StoreSettings(1 << 20, 0, 1 << 24, 1 << 24, 1000);

  private final Queue<Runnable> background = new ArrayDeque<>();
  private final TestEngine engine = new TestEngine(STORE, background);

  private void spill() {
    engine.engine().maintenance().seal();
    engine.flush(OpTime.NULL);
    assertThat(engine.engine().maintenance().statistics().get("spilledLayers")).isPositive();
  }

  private void checkArrays(int documents) {
    assertThat(engine.plan(TestEngine.query("{a: 2}"))).isEqualTo("FETCH < IXSCAN a_1");
    assertThat(engine.find("{a: 2}")).hasSize(documents);
    assertThat(engine.find("{b: 3, a: {$gt: 0}}")).hasSize(documents);
    assertThat(engine.problems()).isEmpty();
  }

  @Test
  void theFirstDocumentMayHaveArraysOnTwoIndexes() {
    engine.createIndex("{key: {a: 1}}");
    engine.createIndex("{key: {b: 1}}");
    engine.insert("{_id: 1, a: [1, 2], b: [3, 4]}");
    spill();
    checkArrays(1);
    engine.crash(engine.log.size());
    spill();
    checkArrays(1);
    engine.insert("{_id: 2, a: [2, 5], b: [3, 6]}");
    engine.flushAll();
    engine.crash(engine.log.size());
    checkArrays(2);
  }

  /** Keys of existing documents, and multikey flags, have no log entry of their own. */
  @Test
  void indexesMayBeBuiltOverArraysBesideWrites() {
    for (int i = 0; i < 1000; i++) {
      engine.insert("{_id: " + i + ", a: [1, 2], b: [3, 4]}");
    }
    engine.beginIndex("{key: {a: 1}}");
    engine.beginIndex("{key: {b: 1}}");
    for (int next = 1000; next < 1003; next++) {
      engine.insert("{_id: " + next + ", a: [2, 7], b: [3, 9]}");
      background.remove().run();
    }
    while (!background.isEmpty()) {
      background.remove().run();
    }
    spill();
    checkArrays(1003);
    engine.crash(engine.log.size());
    spill();
    checkArrays(1003);
  }
}
