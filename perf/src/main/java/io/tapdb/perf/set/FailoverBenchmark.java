// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.PrimaryLoss;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.SteadyWriter;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.set.WriteInterruptions;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Repeatedly removes the primary of a three-member set under a loop of {@code w: majority} writes,
 * and measures the time until the next acknowledged write, and whether a write was lost.
 */
@Command(
    name = "failover",
    description =
        "Measures how long writes are interrupted when the primary is killed or steps down.",
    mixinStandardHelpOptions = true)
public final class FailoverBenchmark implements Callable<Integer> {
  private static final Duration LONGEST = Duration.ofSeconds(60);
  private static final Duration QUIET = Duration.ofMillis(1500);

  @Option(names = "--rounds", description = "repetitions of each case (default: 10)")
  private int rounds = 10;

  @Option(names = "--only", description = "runs the cases whose names contain this (default: all)")
  private String only = "";

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  @Override
  public Integer call() throws IOException {
    report = options.report("failover");
    SetShape three = SetShape.of(3);
    run("kill -9, default settings", three, PrimaryLoss.KILL);
    run("step-down", three, PrimaryLoss.STEP_DOWN);
    run("kill -9, arbiter set, w: 1", three.withArbiter(), PrimaryLoss.KILL);
    run("frozen (SIGSTOP)", three, PrimaryLoss.FREEZE);
    SetShape timerOnly = three.withParameter("enableElectionOnEvidence", false);
    run("kill -9, by the timer alone", timerOnly, PrimaryLoss.KILL);
    SetShape quick = timerOnly.withSetting("electionTimeoutMillis", 2000);
    run("kill -9, timer of 2 s", quick, PrimaryLoss.KILL);
    run("frozen (SIGSTOP), timer of 2 s", quick, PrimaryLoss.FREEZE);
    return report.conclude();
  }

  private void run(String name, SetShape shape, PrimaryLoss loss) throws IOException {
    if (!name.contains(only)) {
      return;
    }
    Path directory = Files.createTempDirectory("tapdb-failover");
    double[] seconds = new double[rounds];
    int lost;
    int writes;
    try (TestCluster set = TestCluster.start(directory, shape);
        TapClient client = set.connect("");
        SteadyWriter writer = new SteadyWriter(client, "w", concern(shape))) {
      for (int round = 0; round < rounds; round++) {
        settle(set, writer);
        seconds[round] = loss.inflict(set, writer);
      }
      settle(set, writer);
      writer.stop();
      lost = writer.lost(client);
      writes = writer.count();
    } catch (RuntimeException failed) {
      report.line(name + " failed; the data and logs of its members are in " + directory);
      throw failed;
    }
    NodeUnderTest.delete(directory);
    WriteInterruptions outages = new WriteInterruptions(seconds);
    Document finding = new Document("name", name);
    finding.putAll(outages.toDocument());
    report.add(finding.append("writes", writes).append("lost", lost));
    report.line(
        String.format(Locale.ROOT, "%-32s %s; %d writes, %d lost", name, outages, writes, lost));
    outages.judge(report.targets(), name, loss, shape);
    if (!shape.hasArbiter()) {
      // writes acknowledged by one member alone may be lost with it
      report.targets().condition(name + ": no acknowledged write lost", lost == 0, lost + " lost");
    }
  }

  /**
   * The strongest write concern possible while a member is down: with two data-bearing members, the
   * remaining one is no majority.
   */
  private static TapWriteConcern concern(SetShape shape) {
    return shape.hasArbiter() ? TapWriteConcern.W1 : TapWriteConcern.MAJORITY;
  }

  /** Waits until all members are up and writes have succeeded for a while. */
  public static void settle(TestCluster set, SteadyWriter writer) {
    set.awaitHealthy();
    int before = writer.count();
    TestCluster.await("writes to continue", LONGEST, () -> writer.count() > before + 50);
    LockSupport.parkNanos(QUIET.toNanos());
  }
}
