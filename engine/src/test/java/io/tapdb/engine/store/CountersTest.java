// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CountersTest {
  private static final int TABLE = 64;
  private static final int OTHER = 68;

  private final Counters counters = new Counters();
  private final List<String> called = new ArrayList<>();

  private void change(int table, long timestamp) {
    counters.add(table, 1, 10, timestamp, timestamp, 0);
    counters.publish();
    counters.call();
  }

  @Test
  void whoWaitsIsCalledOnceAtTheNextChangeOfThatCollection() {
    var unused = counters.await(TABLE, () -> called.add("first"));
    Runnable removes = counters.await(TABLE, () -> called.add("removed"));
    unused = counters.await(TABLE, () -> called.add("second"));
    removes.run();
    change(OTHER, 1);
    assertThat(called).isEmpty();
    change(TABLE, 2);
    assertThat(called).containsExactly("first", "second");
    change(TABLE, 3);
    assertThat(called).hasSize(2);
    removes.run();
  }

  @Test
  void aDropIsAChange() {
    change(TABLE, 1);
    var unused = counters.await(TABLE, () -> called.add("dropped"));
    counters.dropped(List.of(TABLE, OTHER));
    counters.publish();
    assertThat(called).as("before readers see it").isEmpty();
    counters.call();
    assertThat(called).containsExactly("dropped");
  }

  @Test
  void theTimeOfTheNewestChangeIsThatOfItsEntry() {
    assertThat(counters.published(TABLE).changed()).isZero();
    counters.add(TABLE, 1, 10, 1, 5, 0);
    counters.add(TABLE, 0, 0, 1, 7, 0);
    assertThat(counters.published(TABLE).changed()).isZero();
    counters.publish();
    assertThat(counters.published(TABLE)).isEqualTo(new CollectionTotals(1, 10, 1, 7, 0));
  }

  @Test
  void aRowWithoutTheTimeTakesThatOfTheFlush() {
    byte[] row = ByteBuffer.allocate(24).putLong(3).putLong(40).putLong(9).array();
    assertThat(CollectionTotals.decode(row, 12))
        .isEqualTo(new CollectionTotals(3, 40, 9, 12, Integer.MAX_VALUE, 0, 12));
  }
}
