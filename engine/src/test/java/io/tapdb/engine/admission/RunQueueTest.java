// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunQueueTest {
  private static final long MILLI = 1_000_000;

  @Test
  void aTaskThatTurnsOutLongLeavesItsPlaceToTheNext() {
    RunQueue<String> queue = new RunQueue<>(1, 8);
    List.of("scan", "report", "read").forEach(task -> queue.add(task, Demand.READS, 0, 0));
    assertThat(granted(queue)).containsExactly("scan");
    queue.add("scan", Demand.READS, 2 * MILLI, 0);
    assertThat(granted(queue)).containsExactly("scan", "report");
    queue.add("report", Demand.READS, 2 * MILLI, 0);
    assertThat(granted(queue)).containsExactly("read");
    queue.add("scan", Demand.READS, 7 * MILLI, 0);
    assertThat(granted(queue)).containsExactly("report");
    queue.add("report", Demand.NONE, 7 * MILLI, 0);
    assertThat(granted(queue)).as("without demand all run").containsExactly("scan");
    assertThat(queue.runningFresh()).containsExactlyInAnyOrder("read", "report");
  }

  @Test
  void everyTaskEndsWhileNewOnesKeepArriving() {
    RandomGenerator random = Seeds.random();
    int maxThreads = random.nextInt(2, 12);
    RunQueue<Integer> queue = new RunQueue<>(2, maxThreads);
    Map<Integer, Integer> turnsLeft = new HashMap<>();
    List<Integer> running = new ArrayList<>();
    for (int step = 0; step < 20_000; step++) {
      if (turnsLeft.size() < 30) {
        turnsLeft.put(step, random.nextBoolean() ? 1 : random.nextInt(1, 20));
        queue.add(step, Demand.READS, random.nextInt(2) * 500L * MILLI, step * MILLI);
      }
      running.addAll(granted(queue));
      assertThat(running.size()).isBetween(1, 4);
      assertThat(queue.begun().size()).isLessThanOrEqualTo(maxThreads);
      int task = running.remove(/* index */ random.nextInt(running.size()));
      if (turnsLeft.merge(task, -1, Integer::sum) == 0) {
        turnsLeft.remove(task);
        queue.ended(task);
      } else {
        queue.add(task, Demand.READS, (2 + step - task) * MILLI, step * MILLI);
      }
    }
    assertThat(turnsLeft.keySet()).allMatch(arrival -> arrival > 15_000);
  }

  private static <T> List<T> granted(RunQueue<T> queue) {
    return Stream.generate(queue::next).takeWhile(Objects::nonNull).toList();
  }
}
