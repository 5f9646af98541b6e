// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SimLineTest {
  @Test
  void whatWaitsCrossesWithoutAQueueWhenTheLimitEnds() {
    Timeline timeline = new Timeline(new Random(3), new Trace());
    SimLine line =
        new SimLine(new SimNetwork(timeline, new Random(5), new Coverage(), MessageObserver.NONE));
    List<Long> waits = new ArrayList<>();
    SimLine.Transfer transfer =
        new SimLine.Transfer(10_000, () -> true, () -> {}, () -> waits.add(line.queueMicros()));
    line.limit(1000, 100_000);
    line.carry(transfer);
    line.carry(transfer);
    assertThat(line.queueMicros()).isEqualTo(100_000);

    line.limit(0, 0);

    assertThat(waits).containsExactly(0L, 0L);
  }
}
