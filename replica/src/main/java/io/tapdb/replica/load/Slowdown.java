// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import io.tapdb.replica.port.Machine.Figure;
import io.tapdb.replica.slow.Delayed;
import io.tapdb.replica.slow.TimeSpent.Stage;
import java.util.Optional;

/**
 * That requests are slow, and why. The step in which they spend the most time is the bottleneck,
 * unless the machine explains that time: a node without a CPU is slow in every step.
 *
 * <p>The machine explains it only if it has held the node up for a good part of the time in which
 * requests were slow. So a busy machine is not blamed for a secondary that is seconds behind.
 *
 * @param kinds what is slow: reads, writes, or both
 * @param requests how many of those kinds there were
 */
record Slowdown(Cause cause, String kinds, long requests, Delayed slow, MachineLoad machine) {
  /** For which part of the time with slow requests the machine must have held the node up. */
  private static final double EXPLAINS = 0.5;

  /** A request needs some ten wake-ups, and the slow ones meet waits far above the mean. */
  private static final int CPU_WAITS_OF_REQUEST = 200;

  /** These waits are all about as long, and a request meets one at each wake-up at most. */
  private static final int THROTTLINGS_OF_REQUEST = 20;

  /** A large machine loses much time to its hypervisor without being slow. */
  private static final double MIN_STOLEN_OF_BUSY = 0.5;

  private static final int MIN_SWAP_INS_PER_SECOND = 10;

  /** From this use of its processors on, the node's threads wait for each other. */
  private static final int SATURATED_PERCENT = 75;

  /** A bottleneck, with what decides about the remedy. */
  enum Cause {
    QUEUE(Bottleneck.QUEUE),
    CPU_THROTTLED(Bottleneck.CPU),
    CPU_STOLEN(Bottleneck.CPU),
    CPU_SATURATED(Bottleneck.CPU),
    CPU_CONTENDED(Bottleneck.CPU),
    SWAPPING(Bottleneck.MEMORY),
    GARBAGE_COLLECTION(Bottleneck.MEMORY),
    EXECUTION(Bottleneck.EXECUTION),
    DISK_READS(Bottleneck.DISK),
    DISK_WRITES(Bottleneck.DISK),
    REPLICATION(Bottleneck.REPLICATION),
    FLOW_CONTROL(Bottleneck.FLOW_CONTROL),
    CONFLICTS(Bottleneck.CONFLICTS);

    final Bottleneck bottleneck;

    Cause(Bottleneck bottleneck) {
      this.bottleneck = bottleneck;
    }
  }

  /** Empty unless requests are slow, whatever the machine does. */
  static Optional<Slowdown> find(Traffic reads, Traffic writes, MachineLoad machine) {
    if (!reads.isSlow() && !writes.isSlow()) {
      return Optional.empty();
    }
    Traffic ofReads = reads.isSlow() ? reads : Traffic.NONE;
    Traffic ofWrites = writes.isSlow() ? writes : Traffic.NONE;
    String kinds = !writes.isSlow() ? "reads" : reads.isSlow() ? "reads and writes" : "writes";
    Delayed slow = ofReads.slow().beside(ofWrites.slow());
    long requests = ofReads.requests() + ofWrites.requests();
    return Optional.of(new Slowdown(cause(slow, machine), kinds, requests, slow, machine));
  }

  private static Cause cause(Delayed slow, MachineLoad machine) {
    double enough = EXPLAINS * (double) Math.min(slow.wallNanos(), machine.nanos());
    boolean waitsForDisk = machine.growth(Figure.IO_STALL_NANOS) >= enough;
    Stage stage = slow.time().longest();
    Optional<Cause> memory = ofMemory(stage, machine, enough);
    Optional<Cause> ofMachine = memory.or(() -> ofCpu(slow, machine, enough));
    return switch (stage) {
      case FLOW_CONTROL -> Cause.FLOW_CONTROL;
      case CONFLICTS -> Cause.CONFLICTS;
      case QUEUE -> ofMachine.orElse(Cause.QUEUE);
      case REPLICATION -> ofMachine.orElse(Cause.REPLICATION);
      case EXECUTION -> ofMachine.orElse(waitsForDisk ? Cause.DISK_READS : Cause.EXECUTION);
      // a sync also seems slow if its thread gets no CPU, but then nothing waits for the disk
      case DISK -> (waitsForDisk ? memory : ofMachine).orElse(Cause.DISK_WRITES);
    };
  }

  private static Optional<Cause> ofMemory(Stage stage, MachineLoad machine, double enough) {
    boolean swaps =
        machine.present(Figure.SWAPPED_BYTES) > 0
            && machine.perSecond(Figure.SWAP_INS) >= MIN_SWAP_INS_PER_SECOND
            && machine.perSecond(Figure.MAJOR_FAULTS) >= MIN_SWAP_INS_PER_SECOND;
    double stalled = machine.growth(Figure.MEMORY_STALL_NANOS);
    boolean explains =
        Double.isNaN(stalled)
            ? stage == Stage.QUEUE || stage == Stage.EXECUTION
            : stalled >= enough;
    if (swaps && explains) {
      return Optional.of(Cause.SWAPPING);
    }
    return machine.gcPausedNanos() >= enough
        ? Optional.of(Cause.GARBAGE_COLLECTION)
        : Optional.empty();
  }

  private static Optional<Cause> ofCpu(Delayed slow, MachineLoad machine, double enough) {
    double mean = (double) slow.meanNanos();
    double throttled = machine.growth(Figure.THROTTLED_NANOS);
    if (throttled >= enough
        && THROTTLINGS_OF_REQUEST * throttled / machine.growth(Figure.THROTTLED_PERIODS) >= mean) {
      return Optional.of(Cause.CPU_THROTTLED);
    }
    double stolen = machine.growth(Figure.STOLEN_NANOS);
    if (stolen >= enough && stolen >= MIN_STOLEN_OF_BUSY * machine.growth(Figure.BUSY_NANOS)) {
      return Optional.of(Cause.CPU_STOLEN);
    }
    double waited = machine.growth(Figure.CPU_WAIT_NANOS);
    if (waited >= enough
        && CPU_WAITS_OF_REQUEST * waited / machine.growth(Figure.TIMESLICES) >= mean) {
      boolean isItself = machine.cpuUsedPercent() >= SATURATED_PERCENT;
      return Optional.of(isItself ? Cause.CPU_SATURATED : Cause.CPU_CONTENDED);
    }
    return Optional.empty();
  }
}
