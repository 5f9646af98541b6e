// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import static io.tapdb.replica.node.HeapPressure.Action.COLLECT;
import static io.tapdb.replica.node.HeapPressure.Action.NOTHING;
import static io.tapdb.replica.node.HeapPressure.Action.RELIEVE;
import static io.tapdb.replica.node.HeapPressure.Action.SERVE;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapPressureTest {
  private final HeapPressure serial = new HeapPressure(1000, 700);
  private final HeapPressure g1 = new HeapPressure(1000, 1000);

  @Test
  void garbageIsNoShortage() {
    assertThat(g1.collected(880, false)).isEqualTo(NOTHING);
    assertThat(g1.sampled(990, true)).isEqualTo(NOTHING);
    assertThat(g1.collected(950, false)).isEqualTo(COLLECT);
    assertThat(g1.verified(700)).isEqualTo(NOTHING);
    assertThat(g1.wantsSamples()).isFalse();
  }

  @Test
  void aFullOldGenerationIsSampledUntilItIsCollected() {
    assertThat(serial.collected(690, false)).isEqualTo(NOTHING);
    assertThat(serial.wantsSamples()).isTrue();
    assertThat(serial.sampled(890, true)).isEqualTo(NOTHING);
    assertThat(serial.sampled(900, true)).isEqualTo(COLLECT);
    assertThat(serial.verified(300)).isEqualTo(NOTHING);
    assertThat(serial.wantsSamples()).isFalse();
  }

  @Test
  void aShortageLastsUntilACollectionFindsRoom() {
    assertThat(serial.collected(850, true)).isEqualTo(RELIEVE);
    assertThat(serial.collected(860, true)).isEqualTo(NOTHING);
    assertThat(serial.sampled(870, false)).isEqualTo(NOTHING);
    assertThat(serial.sampled(870, true)).isEqualTo(COLLECT);
    assertThat(serial.verified(855)).isEqualTo(RELIEVE);
    assertThat(serial.verified(400)).isEqualTo(SERVE);
    assertThat(serial.verified(400)).isEqualTo(NOTHING);
  }

  @Test
  void aHeapThatKeepsFillingDoesNotWaitForThoseWhoEnd() {
    g1.collected(880, true);
    assertThat(g1.sampled(919, false)).isEqualTo(NOTHING);
    assertThat(g1.sampled(920, false)).isEqualTo(COLLECT);
  }

  @Test
  void whatTheNodeItselfNeedsIsNoShortageUntilItGrows() {
    serial.collected(880, true);
    assertThat(serial.nothingToEnd()).isEqualTo(SERVE);
    assertThat(serial.collected(900, true)).isEqualTo(NOTHING);
    assertThat(serial.collected(930, true)).isEqualTo(RELIEVE);
    assertThat(serial.verified(500)).isEqualTo(SERVE);
    assertThat(serial.collected(860, true)).isEqualTo(RELIEVE);
  }
}
