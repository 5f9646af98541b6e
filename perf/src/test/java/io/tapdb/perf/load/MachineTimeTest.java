// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class MachineTimeTest {
  @Test
  void waitingForADiskIsIdleAndWhatGuestsUseIsNotCountedTwice() {
    MachineTime before = MachineTime.parse("cpu  10 0 10 100 5 0 0 0 0 0");
    MachineTime after = MachineTime.parse("cpu  60 2 15 120 25 1 1 1 7 7");
    assertThat(before).isEqualTo(new MachineTime(105, 0, 125));
    assertThat(after.idleShareSince(before)).isEqualTo(0.4);
  }

  @Test
  void thisMachineCountsItsTime() throws IOException {
    MachineTime now = MachineTime.now();
    assertThat(now.all()).isPositive();
    assertThat(MachineTime.now().idleShareSince(now)).isBetween(0.0, 1.0);
  }
}
