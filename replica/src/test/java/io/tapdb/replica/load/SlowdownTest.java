// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.data.SyncTimes;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.load.Slowdown.Cause;
import io.tapdb.replica.load.Traffic.Measurement;
import io.tapdb.replica.port.Machine.Figure;
import io.tapdb.replica.port.ProcessFacts.Usage;
import io.tapdb.replica.slow.Delayed;
import io.tapdb.replica.slow.TimeSpent;
import io.tapdb.replica.slow.TimeSpent.Stage;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When requests count as slow, and which cause is named. All cases span 10 s on two CPUs. */
final class SlowdownTest {
  private static final long MILLI = 1_000_000;
  private static final long WINDOW = 10_000 * MILLI;
  private static final MachineLoad UNKNOWN = machine("");

  /** A machine whose figures have grown so: {@code NAME=VALUE}, with times in milliseconds. */
  private static MachineLoad machine(String growth) {
    Map<Figure, Long> before = new EnumMap<>(Figure.class);
    Map<Figure, Long> after = new EnumMap<>(Figure.class);
    Map<String, Long> given = new HashMap<>();
    Pattern.compile("(\\w+)=(-?\\d+)")
        .matcher(growth)
        .results()
        .forEach(each -> given.put(each.group(1), Long.valueOf(each.group(2))));
    long usedNanos = MILLI * Objects.requireNonNullElse(given.remove("USED"), 0L);
    long pausedNanos = MILLI * Objects.requireNonNullElse(given.remove("GC"), 0L);
    given.forEach(
        (name, value) -> {
          boolean isTime = name.endsWith("_MS");
          Figure figure = Figure.valueOf(name.replace("_MS", "_NANOS"));
          before.put(figure, 0L);
          after.put(figure, isTime ? value * MILLI : value);
        });
    return new MachineLoad(
        reading(0, before, new Usage(0, 2, 0)),
        reading(WINDOW, after, new Usage(usedNanos, 2, pausedNanos)),
        0);
  }

  private static Reading reading(long nanos, Map<Figure, Long> figures, Usage usage) {
    return new Reading(nanos, figures, Optional.of(usage), new SyncTimes.Totals(0, 0));
  }

  /** Requests that have each spent that time in a stage, and a millisecond in the queue. */
  private static Delayed slow(long count, Stage stage, long millis) {
    TimeSpent time =
        TimeSpent.NONE.plus(stage, count * millis * MILLI).plus(Stage.QUEUE, count * MILLI);
    return new Delayed(count, time, Math.min(WINDOW, time.totalNanos()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the stage | ms each | what the machine says | the cause | a part of the text
          QUEUE        | 400  | ''                                   | QUEUE        | 100 % of that time in a queue
          EXECUTION    | 400  | ''                                   | EXECUTION    | slow query log
          DISK         | 400  | ''                                   | DISK_WRITES  | to sync or to flush. Look
          REPLICATION  | 400  | ''                                   | REPLICATION  | secondaries
          FLOW_CONTROL | 400  | ''                                   | FLOW_CONTROL | flow control
          CONFLICTS    | 400  | ''                                   | CONFLICTS    | transactions
          # a node without a CPU is slow in any step
          QUEUE        | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000    | CPU_CONTENDED | wait 3.0 s for one in every second, while it uses only 0 %
          REPLICATION  | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000    | CPU_CONTENDED | the other members too
          DISK         | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000 IO_STALL_MS=50 | CPU_CONTENDED | a CPU
          EXECUTION    | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000 USED=19000     | CPU_SATURATED | uses 95 %
          QUEUE        | 400  | THROTTLED_MS=8000 THROTTLED_PERIODS=90 QUOTA_PERIODS=100 QUOTA_MILLICPUS=250 | CPU_THROTTLED | 90 % of the scheduler's periods. Raise its CPU limit of 0.25
          QUEUE        | 400  | STOLEN_MS=16000 BUSY_MS=4000 IDLE_MS=0           | CPU_STOLEN    | withholds 80 %
          # a busy machine that does not explain the time
          REPLICATION  | 400  | CPU_WAIT_MS=900 TIMESLICES=100                   | REPLICATION  | secondaries
          REPLICATION  | 5000 | CPU_WAIT_MS=30000 TIMESLICES=30000               | REPLICATION  | secondaries
          REPLICATION  | 5000 | THROTTLED_MS=8000 THROTTLED_PERIODS=90           | REPLICATION  | secondaries
          QUEUE        | 400  | THROTTLED_MS=300 THROTTLED_PERIODS=5             | QUEUE        | queue
          QUEUE        | 400  | STOLEN_MS=6000 BUSY_MS=600000 IDLE_MS=0          | QUEUE        | queue
          DISK         | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000 IO_STALL_MS=9000 | DISK_WRITES | disk
          FLOW_CONTROL | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000                | FLOW_CONTROL | flow control
          CONFLICTS    | 400  | CPU_WAIT_MS=30000 TIMESLICES=1000                | CONFLICTS    | transactions
          QUEUE        | 400  | CPU_WAIT_MS=-30000 TIMESLICES=-1000              | QUEUE        | queue
          # reads from the disk, and memory
          EXECUTION    | 400  | IO_STALL_MS=8000                                 | DISK_READS   | disk for 80 %
          QUEUE        | 400  | IO_STALL_MS=8000                                 | QUEUE        | queue
          QUEUE        | 400  | GC=7000                                          | GARBAGE_COLLECTION | for 70 %
          QUEUE        | 400  | GC=200                                           | QUEUE        | queue
          EXECUTION    | 400  | SWAPPED_BYTES=9437184 SWAP_INS=5000 MAJOR_FAULTS=900 IO_STALL_MS=8000 | SWAPPING | 9 MiB of the node are in swap, and the machine reads 500 pages
          REPLICATION  | 400  | SWAPPED_BYTES=1 SWAP_INS=5000 MAJOR_FAULTS=900 MEMORY_STALL_MS=8000   | SWAPPING | swap
          REPLICATION  | 400  | SWAPPED_BYTES=1 SWAP_INS=5000 MAJOR_FAULTS=900   | REPLICATION  | secondaries
          EXECUTION    | 400  | SWAPPED_BYTES=1 SWAP_INS=5000 MAJOR_FAULTS=900 MEMORY_STALL_MS=90     | EXECUTION | executing
          # other processes swap, or the node did long ago
          EXECUTION    | 400  | SWAPPED_BYTES=0 SWAP_INS=5000 MAJOR_FAULTS=900   | EXECUTION    | executing
          EXECUTION    | 400  | SWAPPED_BYTES=1 SWAP_INS=5000 MAJOR_FAULTS=0     | EXECUTION    | executing
          """)
  void theCauseIsNamed(Stage stage, long millis, String machine, Cause cause, String text) {
    Traffic writes = new Traffic(300, slow(100, stage, millis), 5);

    Slowdown found = Slowdown.find(Traffic.NONE, writes, machine(machine)).orElseThrow();

    assertThat(found.cause()).isEqualTo(cause);
    Finding finding = SlowdownFinding.of(found, 100 * MILLI);
    assertThat(finding.text())
        .startsWith("100 of 300 writes in the last 10 s took longer than 100 ms, " + (millis + 1))
        .contains(text)
        .doesNotContain("NaN");
    assertThat(finding.numbers().toString()).doesNotContain("NaN", "Infinity");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, false",
    "1000, 0, 0, false",
    "2, 2, 5, false",
    "3, 3, 3, true",
    "1000, 49, 5, false",
    "1000, 50, 5, true",
    "1000, 1000, 2, false"
  })
  void requestsAreSlowIfManyAreForSomeTime(long all, long slow, int measurements, boolean found) {
    Traffic reads = new Traffic(all, slow(slow, Stage.QUEUE, 400), measurements);
    MachineLoad starved = machine("CPU_WAIT_MS=90000 TIMESLICES=1000 IO_STALL_MS=10000");

    assertThat(Slowdown.find(reads, Traffic.NONE, starved).isPresent()).isEqualTo(found);
  }

  @Test
  void slowWritesAreNotHiddenByManyReadsNorExplainedByTheFewSlowOnes() {
    Traffic reads = new Traffic(1_000_000, slow(500, Stage.QUEUE, 400), 5);
    Traffic writes = new Traffic(20, slow(20, Stage.DISK, 400), 5);

    Slowdown found = Slowdown.find(reads, writes, UNKNOWN).orElseThrow();

    assertThat(found.cause()).isEqualTo(Cause.DISK_WRITES);
    assertThat(found.kinds()).isEqualTo("writes");
    assertThat(found.requests()).isEqualTo(20);
  }

  @Test
  void aRequestThatWaitsThroughSeveralMeasurementsCountsOnce() {
    Delayed two = slow(2, Stage.CONFLICTS, 4000);
    Measurement waits = new Measurement(10, Delayed.NONE, two);

    Traffic traffic = Traffic.of(List.of(waits, waits, new Measurement(12, two, Delayed.NONE)));

    assertThat(traffic.slow().count()).isEqualTo(2);
    assertThat(traffic.requests()).isEqualTo(32);
    assertThat(traffic.slowMeasurements()).isEqualTo(3);
  }
}
