// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.LoadResult;
import io.tapdb.harness.load.ThreadLoop;
import io.tapdb.harness.node.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/** The ways to take a sample. */
final class Meter {
  private Meter() {}

  /** Work that is done once. */
  @FunctionalInterface
  interface Task {
    void run() throws IOException;
  }

  static Sample time(Side side, Task task) throws IOException {
    Map<ChildProcess, Duration> before = cpuTimes(side);
    long from = System.nanoTime();
    task.run();
    double seconds = (System.nanoTime() - from) / 1e9;
    return new Sample(seconds, cpuSecondsSince(before, side), Double.NaN);
  }

  static Sample repeat(Side side, int threads, double seconds, ThreadLoop.Operation operation)
      throws InterruptedException {
    Map<ChildProcess, Duration> before = cpuTimes(side);
    LoadResult result =
        new ThreadLoop(threads, Thread.ofPlatform().daemon().factory())
            .atLeast(side.name(), new ClosedLoop.Seconds(seconds), operation);
    side.catchUp();
    return new Sample(
        1 / result.perSecond(),
        cpuSecondsSince(before, side) / result.operations(),
        result.p99Micros() / 1e6);
  }

  /** The resident memory of the largest member. */
  static Sample memory(Side side) throws IOException {
    long bytes = 0;
    for (ChildProcess process : side.processes()) {
      bytes = Math.max(bytes, process.residentBytes());
    }
    return new Sample(bytes / 1e6, Double.NaN, Double.NaN);
  }

  private static Map<ChildProcess, Duration> cpuTimes(Side side) {
    return side.processes().stream()
        .collect(Collectors.toMap(process -> process, ChildProcess::cpuTime));
  }

  /** Processes that have started since then count in full, and those that have ended not at all. */
  private static double cpuSecondsSince(Map<ChildProcess, Duration> before, Side side) {
    return side.processes().stream()
            .mapToLong(
                process ->
                    process.cpuTime().minus(before.getOrDefault(process, Duration.ZERO)).toNanos())
            .sum()
        / 1e9;
  }
}
