// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import static io.tapdb.document.QueryMemory.STEP_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class QueryMemoryPartsTest {
  private final MemoryAccount operations = MemoryAccount.root("operations", 8L * STEP_BYTES);
  private final Reservation first = operations.open();
  private final QueryMemory query = new QueryMemory(first);

  @Test
  void smallPartsAddUpAndOnlyTheFirstStepIsFree() {
    query.part("a stage").resize(STEP_BYTES - 1);
    assertThat(operations.used()).isZero();
    query.part("a stage").resize(1);
    assertThat(operations.used()).isEqualTo(STEP_BYTES);
    query.close();
    assertThat(operations.used()).isZero();
  }

  @Test
  void aLaterRequestPaysOnlyForWhatItAdds() {
    QueryMemory.Part sort = query.part("a sort");
    sort.resize(5L * STEP_BYTES);
    query.handOver();
    assertThat(first.bytes()).isZero();
    Reservation second = operations.open();
    query.continueIn(second);
    sort.resize(7L * STEP_BYTES);
    assertThat(second.bytes()).isEqualTo(2L * STEP_BYTES);
    sort.resize(1);
    assertThat(operations.used()).isZero();
    assertThat(query.bytes()).isOne();
  }

  @Test
  void whoCanSpillLeavesRoomForOthers() {
    QueryMemory.Part sort = query.part("a sort");
    assertThat(sort.tryResize(5L * STEP_BYTES)).isTrue();
    assertThat(sort.tryResize(6L * STEP_BYTES)).isFalse();
    QueryMemory.Part graph = query.part("a graph");
    graph.resize(3L * STEP_BYTES);
    assertThatThrownBy(() -> graph.add(STEP_BYTES)).hasMessageContaining("for a graph");
    assertThat(query.bytes()).isEqualTo(operations.used()).isEqualTo(8L * STEP_BYTES);
  }

  @Test
  void stepsThatFollowEachOtherPayForTheLargest() {
    first.growReusable(300, "a statement");
    first.growReusable(500, "a statement");
    first.growReusable(400, "a statement");
    assertThat(operations.used()).isEqualTo(500);
  }
}
