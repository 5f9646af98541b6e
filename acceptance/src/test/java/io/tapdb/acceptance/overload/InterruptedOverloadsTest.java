// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.harness.set.NodeCpu;
import io.tapdb.harness.set.NodeCpu.Times;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: a request that would run for long ends within 100 ms of CPU time of the node's own threads,
 * after {@code killOp}, after its connection is closed, and after {@code maxTimeMS}.
 */
@Tag("soak")
class InterruptedOverloadsTest {
  private static final int MAX_MILLIS = 100;
  private static final int RUNNING_MILLIS = 700;

  @TempDir private Path directory;
  private Operator node;
  private NodeCpu cpu;
  private Doc command;

  static Stream<Overload> endless() {
    return Stream.concat(Overload.DEADLY.stream(), Overload.SLOW.stream())
        .filter(Overload::isEndless);
  }

  @ParameterizedTest
  @MethodSource("endless")
  void everySignalIsObeyedSoon(Overload overload) throws IOException {
    try (TestCluster set =
        TestCluster.start(directory, NodeCpu.withSteadyThreads(SetShape.of(1)))) {
      node = new Operator(set, 0);
      cpu = new NodeCpu(set.process(0).pid());
      node.prepare(overload.preparation());
      command = overload.clients().getFirst().recipe().commands().getFirst().without("maxTimeMS");
      List<Long> late = List.of(afterKill(), afterClose(), afterLimit());
      System.out.printf("%s: killOp, close and maxTimeMS took %s ms%n", overload, late);
      assertThat(late).allMatch(millis -> millis <= MAX_MILLIS);
    }
  }

  private Visit begin(Doc fields) {
    return Visit.begin(node.port(), Manner.PLAIN, List.of(command), fields);
  }

  private List<Doc> awaitRunning(Visit visit) {
    Times before = cpu.now();
    Eventually.until("work", () -> cpu.now().since(before).working() >= RUNNING_MILLIS);
    List<Doc> running = node.operations(visit.comment());
    assertThat(running).hasSize(1);
    return running;
  }

  private long untilAnswer(Visit visit, int code, Times signal) {
    assertThat(visit.awaitEnd(Visit.TIMEOUT)).isTrue();
    long millis = cpu.now().since(signal).working();
    assertThat(visit.answers()).extracting(Answer::code).containsExactly(code);
    return millis;
  }

  private long afterKill() {
    try (Visit visit = begin(Doc.EMPTY)) {
      node.kill(awaitRunning(visit).getFirst());
      return untilAnswer(visit, 11601, cpu.now());
    }
  }

  private long afterClose() {
    List<Doc> running;
    try (Visit visit = begin(Doc.EMPTY)) {
      running = awaitRunning(visit);
    }
    Times signal = cpu.now();
    node.awaitEnd(running);
    return cpu.now().since(signal).working();
  }

  /** One thread uses at most as much CPU time as the limit lets pass. */
  private long afterLimit() {
    try (Visit visit = begin(new DocWriter().put("maxTimeMS", RUNNING_MILLIS).build())) {
      return Math.max(0, untilAnswer(visit, 50, cpu.now()) - RUNNING_MILLIS);
    }
  }
}
