// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.OnOffComparison;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures the effect of flow control with slow secondaries, and that it has none where it is not
 * needed: without lag, with a dead member, and without the only secondary.
 */
@Command(
    name = "flow",
    description = "Measures the effect of flow control on lag and throughput, and its cost.",
    mixinStandardHelpOptions = true)
public final class FlowBenchmark implements Callable<Integer> {
  private static final int WRITERS = 64;
  private static final double MAX_COST_PERCENT = 2;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(
      names = "--targets",
      split = ",",
      description = "throttled: target lags in seconds (default: 10,2)")
  private List<Integer> targets = List.of(10, 2);

  @Option(names = "--seconds", description = "throttled: duration of a run (default: 50)")
  private int seconds = 50;

  @Option(
      names = "--settle",
      description = "throttled: seconds before the result counts (default: 30)")
  private int settle = 30;

  @Option(
      names = "--apply",
      description = "throttled: entries per second that secondaries apply (default: 2000)")
  private int apply = 2000;

  @Option(
      names = "--pairs",
      description = "cost: pairs of seconds with and without flow control (default: 40)")
  private int pairs = 40;

  @Option(names = "--dead-seconds", description = "dead: how long the member is down (default: 15)")
  private double deadSeconds = 15;

  @Option(
      names = "--alone-seconds",
      description = "arbiter: how long the primary is without its secondary (default: 60)")
  private double aloneSeconds = 60;

  @Option(names = "--warm-up", description = "seconds before measuring (default: 12)")
  private double warmUp = 12;

  @Option(names = "--plot", description = "throttled: file for a picture (SVG)")
  private Path plot;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Lag and throughput with slow secondaries, for each strategy. */
    THROTTLED,
    /** The cost of flow control without lag. */
    COST,
    /** Five members, one of them dead. */
    DEAD,
    /** A set with an arbiter whose only secondary is down. */
    ARBITER
  }

  @Override
  public Integer call() throws IOException {
    report = options.report("flow");
    if (parts.contains(Part.THROTTLED)) {
      throttled();
    }
    if (parts.contains(Part.COST)) {
      cost();
    }
    if (parts.contains(Part.DEAD)) {
      dead();
    }
    if (parts.contains(Part.ARBITER)) {
      new LonePrimary(report, warmUp, aloneSeconds).run();
    }
    return report.conclude();
  }

  private void throttled() throws IOException {
    SetShape shape = SetShape.of(3).withParameter("enableTestCommands", 1);
    ThrottledSet.Plan plan = new ThrottledSet.Plan(apply, seconds, settle, warmUp);
    try (TemporaryDirectory directory = TemporaryDirectory.of("flow");
        TestCluster set = TestCluster.start(directory.path(), shape);
        TapClient client = set.connect("&w=1")) {
      set.awaitHealthy();
      List<FlowRun> runs = new ThrottledSet(set, client, report, plan).run(targets);
      if (plot != null) {
        Files.writeString(plot, new FlowPlot(runs, apply).svg());
        report.line("drawn in " + plot);
      }
    }
  }

  /** Writers that wait for a majority, so that no member can lag far behind. */
  private static BusyClients writers(TapClient client) {
    InsertLoad load = new InsertLoad(client, TapWriteConcern.MAJORITY, "flow");
    return new BusyClients(WRITERS, () -> load.insert().join());
  }

  private void cost() throws IOException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("flow");
        TestCluster set = TestCluster.start(directory.path(), SetShape.of(3));
        TapClient client = set.connect("");
        BusyClients clients = writers(client)) {
      clients.runFor(warmUp);
      OnOffComparison load = new OnOffComparison();
      load.measure(clients, pairs, 1, on -> set.parameter("enableFlowControl", on));
      report.line("flow control without lag: " + load);
      report.fact("costPercent", load.costPercent());
      load.judge(report.targets(), "flow control without lag: cost", MAX_COST_PERCENT);
    }
  }

  /**
   * The member is dead for longer than the target lag, so that a wrong lag calculation would
   * throttle writes.
   */
  private void dead() throws IOException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("flow");
        TestCluster set = TestCluster.start(directory.path(), SetShape.of(5));
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      int primary = set.primary();
      try (BusyClients clients = writers(client)) {
        clients.runFor(warmUp);
        double whole = clients.rate(deadSeconds / 2);
        set.process((primary + 1) % set.size()).kill();
        double waited = waitedMillis(set, primary);
        double with = clients.rate(deadSeconds);
        waited = waitedMillis(set, primary) - waited;
        report.line(
            String.format(
                Locale.ROOT,
                "five members: %,.0f writes/s; one of them dead: %,.0f writes/s, which waited for"
                    + " flow control for %.1f ms in all",
                whole,
                with,
                waited));
        report.add(
            new Document("name", "one of five dead")
                .append("perSecondBefore", Math.round(whole))
                .append("perSecond", Math.round(with))
                .append("waitedMillis", waited));
        report.targets().atMost("one of five dead: waiting for flow control", 0, waited, " ms");
      }
    }
  }

  private static double waitedMillis(TestCluster set, int primary) {
    Document flow =
        set.admin(primary, new Document("serverStatus", 1)).get("flowControl", Document.class);
    return flow.getLong("timeAcquiringMicros") / 1000.0;
  }
}
