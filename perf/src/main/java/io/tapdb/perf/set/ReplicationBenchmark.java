// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.LoadResult;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Compares a three-member set with a single node on the same machine as the client: inserts
 * acknowledged by a majority, the lag of the members under a load that does not wait for them, and
 * a bulk load until all members are equal.
 */
@Command(
    name = "replication",
    description = "Measures the throughput of a three-member set, compared with a single node.",
    mixinStandardHelpOptions = true)
public final class ReplicationBenchmark implements Callable<Integer> {
  private static final int MEMBERS = 3;
  private static final int MAX_OPLOG_MEGABYTES = 4096;

  /** Target of majority-acknowledged inserts per second, by concurrency. */
  private static final Map<Integer, Integer> MAJORITY_TARGETS = Map.of(64, 15_000, 256, 20_000);

  private static final int BULK_TARGET = 60_000;
  private static final double MIN_WITHOUT_SECONDARY = 90;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--in-flight", split = ",", description = "concurrent inserts (default: 64,256)")
  private List<Integer> inFlight = List.of(64, 256);

  @Option(names = "--warm-up", description = "seconds before measuring inserts (default: 12)")
  private double warmUp = 12;

  @Option(names = "--seconds", description = "seconds to measure inserts (default: 10)")
  private double seconds = 10;

  @Option(names = "--lag-seconds", description = "seconds to measure the lag (default: 120)")
  private double lagSeconds = 120;

  @Option(
      names = "--documents",
      description = "documents of the bulk load (default: ${DEFAULT-VALUE})")
  private int documents = 1_210_000;

  @Option(
      names = "--loads",
      description =
          "repetitions, each into a new collection; the last one counts, because the"
              + " JVMs have compiled the code by then (default: 3)")
  private int loads = 3;

  @Mixin private final ReportOptions options = new ReportOptions();

  /** The throughput of a single node, by concurrency. */
  private final Map<Integer, Double> journaled = new HashMap<>();

  private double unjournaled;
  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Inserts into a single node, acknowledged from its disk. */
    NODE,
    /** Inserts into a set, acknowledged by a majority. */
    MAJORITY,
    /** The lag of members under full load with {@code w: 1}. */
    LAG,
    /** A bulk load until all members are equal. */
    BULK,
    /** Inserts with {@code w: 1} into a set with an arbiter, with its secondary and without. */
    ARBITER
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("replication");
    if (parts.contains(Part.NODE) || parts.contains(Part.LAG)) {
      inTemporary(this::node);
    }
    if (parts.contains(Part.MAJORITY) || parts.contains(Part.LAG) || parts.contains(Part.BULK)) {
      inTemporary(this::set);
    }
    if (parts.contains(Part.ARBITER)) {
      inTemporary(this::arbiter);
    }
    return report.conclude();
  }

  private interface Measurement {
    void run(Path directory) throws IOException, InterruptedException;
  }

  private static void inTemporary(Measurement measurement)
      throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("replication")) {
      measurement.run(directory.path());
    }
  }

  private void node(Path directory) throws IOException, InterruptedException {
    try (NodeUnderTest node = NodeUnderTest.start(directory)) {
      CpuCost bill = new CpuCost().add("node", node::cpuTime);
      if (parts.contains(Part.NODE)) {
        InsertLoad load =
            new InsertLoad(node.client(), TapWriteConcern.W1.withJournal(true), "inserts");
        for (int each : inFlight) {
          LoadResult measured = inserts("single node, j: true, " + each, each, bill, load::insert);
          journaled.put(each, measured.perSecond());
        }
      }
      if (parts.contains(Part.LAG)) {
        int lanes = inFlight.getFirst();
        InsertLoad load = new InsertLoad(node.client(), TapWriteConcern.W1, "lag");
        unjournaled = inserts("single node, w: 1, " + lanes, lanes, bill, load::insert).perSecond();
      }
    }
  }

  private LoadResult inserts(
      String name, int inFlightNow, CpuCost bill, Supplier<CompletableFuture<?>> insert)
      throws IOException, InterruptedException {
    ClosedLoop.Seconds none = new ClosedLoop.Seconds(0);
    new ClosedLoop(inFlightNow, none, new ClosedLoop.Seconds(warmUp)).run(name, insert);
    bill.begin();
    LoadResult measured =
        new ClosedLoop(inFlightNow, none, new ClosedLoop.Seconds(seconds)).run(name, insert);
    Document costs = bill.end(measured.operations());
    report.line(measured.toString());
    report.line(CpuCost.line(costs));
    Document finding = measured.toDocument();
    finding.putAll(costs);
    report.add(finding);
    return measured;
  }

  private void set(Path directory) throws IOException, InterruptedException {
    SetShape shape = SetShape.of(MEMBERS).withOplog(oplogMegabytes());
    try (TestCluster set = TestCluster.start(directory, shape);
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      CpuCost bill = bill(set);
      if (parts.contains(Part.MAJORITY)) {
        majority(set, client, bill);
      }
      if (parts.contains(Part.LAG)) {
        double span = Math.max(1, lagSeconds);
        LoadResult measured =
            new LagUnderLoad(report, inFlight.getFirst(), span).run(set, client, bill);
        ratio("lagLoad", measured, unjournaled);
      }
      if (parts.contains(Part.BULK)) {
        for (int load = 1; load < loads; load++) {
          load(set, bill, load);
        }
        double perSecond = load(set, bill, loads);
        report.targets().atLeast("bulk load", BULK_TARGET, perSecond, "/s");
        boolean equal = hashesAreEqual(set, "bulk");
        report
            .targets()
            .condition(
                "bulk load: equal hashes on all members", equal, equal ? "equal" : "different");
      }
    }
  }

  /**
   * Large enough that a member that lags by half a minute stays in sync, so that the lag can be
   * measured.
   */
  private int oplogMegabytes() {
    return Math.clamp((long) (lagSeconds * 50), 990, MAX_OPLOG_MEGABYTES);
  }

  private static CpuCost bill(TestCluster set) {
    CpuCost bill = new CpuCost();
    int primary = set.primary();
    for (int i = 0; i < set.size(); i++) {
      bill.add(i == primary ? "primary" : "secondary" + i, set.process(i)::cpuTime);
    }
    return bill;
  }

  private void majority(TestCluster set, TapClient client, CpuCost bill)
      throws IOException, InterruptedException {
    InsertLoad load = new InsertLoad(client, TapWriteConcern.MAJORITY, "inserts");
    for (int each : inFlight) {
      LoadResult measured = inserts("set, w: majority, " + each, each, bill, load::insert);
      if (journaled.containsKey(each)) {
        ratio("majority" + each, measured, journaled.get(each));
      }
      if (MAJORITY_TARGETS.containsKey(each)) {
        int target = MAJORITY_TARGETS.get(each);
        String name = "inserts, w: majority, " + each + " in flight";
        report.targets().atLeast(name, target, measured.perSecond(), "/s");
      }
    }
    LagUnderLoad.awaitEqual(report, set, System.nanoTime());
  }

  private void ratio(String name, LoadResult measured, double alone) {
    double ratio = Math.round(1000 * measured.perSecond() / alone) / 1000.0;
    report.fact(name + "ToNode", ratio);
    report.line(String.format(Locale.ROOT, "    %.3f of the single node's %,.0f/s", ratio, alone));
  }

  /** Runs a bulk load; returns the documents per second until all members were equal. */
  private double load(TestCluster set, CpuCost bill, int number)
      throws IOException, InterruptedException {
    bill.begin();
    long begun = System.nanoTime();
    new BulkLoad(set.uri(""), "klines" + number, 2).run(documents);
    double loaded = (System.nanoTime() - begun) / 1e9;
    set.awaitEqual();
    double equal = (System.nanoTime() - begun) / 1e9;
    Document costs = bill.end(documents);
    String name = "set, bulk load " + number + " of " + documents;
    report.line(
        String.format(
            Locale.ROOT,
            "%-34s %,10.0f/s until all members are equal (%,.0f/s for the clients)",
            name,
            documents / equal,
            documents / loaded));
    report.line(CpuCost.line(costs));
    report.add(
        new Document("name", name)
            .append("documents", documents)
            .append("perSecond", Math.round(documents / equal))
            .append("perSecondForClients", Math.round(documents / loaded))
            .append("cpuMicrosEach", costs.get("cpuMicrosEach"))
            .append("idlePercent", costs.get("idlePercent")));
    return documents / equal;
  }

  private void arbiter(Path directory) throws IOException, InterruptedException {
    SetShape shape = SetShape.of(MEMBERS).withArbiter().withOplog(oplogMegabytes());
    int lanes = inFlight.getFirst();
    try (TestCluster set = TestCluster.start(directory, shape);
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      int primary = set.primary();
      CpuCost bill = new CpuCost().add("primary", set.process(primary)::cpuTime);
      InsertLoad load = new InsertLoad(client, TapWriteConcern.W1, "inserts");
      LoadResult whole = inserts("set with arbiter, w: 1, " + lanes, lanes, bill, load::insert);
      // the arbiter is the last member; the other two have data
      set.process(1 - primary).kill();
      LoadResult alone = inserts("without its secondary, " + lanes, lanes, bill, load::insert);
      double ratio = Math.round(1000 * alone.perSecond() / whole.perSecond()) / 1000.0;
      report.fact("withoutSecondaryToWhole", ratio);
      report.line("    " + ratio + " of the rate with the secondary");
      report
          .targets()
          .atLeast(
              "arbiter set, w: 1 without its secondary, of the rate with it",
              MIN_WITHOUT_SECONDARY,
              100 * ratio,
              " %");
    }
  }

  private static boolean hashesAreEqual(TestCluster set, String database) {
    String first = set.hash(0, database);
    for (int i = 1; i < set.size(); i++) {
      if (!first.equals(set.hash(i, database))) {
        return false;
      }
    }
    return true;
  }
}
