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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RunQueueTest {
  private static final long MILLI = 1_000_000;

  @Test
  void aTaskThatTurnsOutLongLeavesItsPlaceToTheNext() {
    RunQueue<String> queue = new RunQueue<>(1, 8);
    List.of("scan", "report", "read").forEach(task -> queue.add(task, Demand.READS, 0, 0, 0));
    assertThat(granted(queue)).containsExactly("scan");
    queue.add("scan", Demand.READS, 2 * MILLI, 0, 0);
    assertThat(granted(queue)).containsExactly("scan", "report");
    queue.add("report", Demand.READS, 2 * MILLI, 0, 0);
    assertThat(granted(queue)).containsExactly("read");
    queue.add("scan", Demand.READS, 7 * MILLI, 0, 0);
    assertThat(granted(queue)).containsExactly("report");
    queue.add("report", Demand.NONE, 7 * MILLI, 0, 0);
    assertThat(granted(queue)).as("without demand it is not long yet").containsExactly("scan");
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
        queue.add(step, Demand.READS, random.nextInt(2) * 500L * MILLI, 0, step * MILLI);
      }
      running.addAll(granted(queue));
      assertThat(running.size()).isBetween(1, 4);
      assertThat(queue.begun().size()).isLessThanOrEqualTo(maxThreads);
      int task = running.remove(/* index */ random.nextInt(running.size()));
      if (turnsLeft.merge(task, -1, Integer::sum) == 0) {
        turnsLeft.remove(task);
        queue.ended(task);
      } else {
        queue.add(task, Demand.READS, (2 + step - task) * MILLI, 0, step * MILLI);
      }
    }
    assertThat(turnsLeft.keySet()).allMatch(arrival -> arrival > 15_000);
  }

  /** A queue with one slot on each level and two threads, in which 200 reports take turns. */
  private static RunQueue<String> besideReports(Demand demand) {
    RunQueue<String> queue = new RunQueue<>(1, 2);
    for (int i = 0; i < 200; i++) {
      String report = "report " + i;
      queue.add(report, demand, 0, 0, 0);
      assertThat(granted(queue)).contains(report);
      queue.pays(report);
      queue.add(report, demand, 20 * MILLI, 2000 * MILLI, 0);
    }
    return queue;
  }

  @ParameterizedTest
  @EnumSource
  void aNewcomerBeginsAtOnceBesideAnyNumberOfLongTasks(Demand demand) {
    RunQueue<String> queue = besideReports(demand);
    queue.add("getMore", demand, 0, 0, 0);
    assertThat(granted(queue)).containsExactly("getMore");
  }

  @Test
  void aNewcomerOfSomeLengthGetsThreeOfFourTurns() {
    RunQueue<String> queue = besideReports(Demand.READS);
    queue.add("query", Demand.READS, 0, 0, 0);
    assertThat(granted(queue)).containsExactly("query");
    queue.pays("query");
    queue.add("query", Demand.READS, 100 * MILLI, 100 * MILLI, 0);
    List<String> turns = new ArrayList<>();
    String running = "report 0";
    while (turns.size() < 40) {
      boolean isNew = running.equals("query");
      queue.add(running, Demand.READS, (isNew ? 100 : 25) * MILLI, (isNew ? 200 : 2000) * MILLI, 0);
      running = granted(queue).getFirst();
      turns.add(running);
    }
    assertThat(turns).filteredOn("query"::equals).hasSize(30);
    assertThat(turns).filteredOn(task -> !task.equals("query")).doesNotHaveDuplicates();
  }

  @Test
  void aBacklogIsServedFromBothEnds() {
    RunQueue<Integer> queue = new RunQueue<>(8, 8);
    IntStream.range(0, 100).forEach(task -> queue.add(task, Demand.NONE, 0, 0, 0));
    assertThat(Stream.generate(() -> queue.next(99 * MILLI)).limit(2)).containsExactly(0, 1);
    assertThat(Stream.generate(() -> queue.next(100 * MILLI)).limit(4))
        .containsExactly(99, 2, 98, 3);
  }

  private static <T> List<T> granted(RunQueue<T> queue) {
    return Stream.generate(() -> queue.next(0)).takeWhile(Objects::nonNull).toList();
  }
}
