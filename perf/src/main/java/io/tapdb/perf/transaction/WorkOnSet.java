// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.harness.load.ThreadLoop;
import io.tapdb.harness.set.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Work whose cost is the CPU time of members of a set.
 *
 * @param members indexes of those that count
 */
public record WorkOnSet(TestCluster set, List<Integer> members, ThreadLoop.Operation operation)
    implements Work {

  /** Work that all members of a set share. */
  public static WorkOnSet of(TestCluster set, ThreadLoop.Operation operation) {
    return new WorkOnSet(set, IntStream.range(0, set.size()).boxed().toList(), operation);
  }

  /** Work that counts only the members other than the primary. */
  public static WorkOnSet ofSecondaries(TestCluster set, ThreadLoop.Operation operation) {
    int primary = set.primary();
    List<Integer> others =
        IntStream.range(0, set.size()).filter(member -> member != primary).boxed().toList();
    return new WorkOnSet(set, others, operation);
  }

  @Override
  public void run() throws Exception {
    operation.run();
  }

  @Override
  public Duration cpuTime() {
    return members.stream()
        .map(member -> set.process(member).cpuTime())
        .reduce(Duration.ZERO, Duration::plus);
  }
}
