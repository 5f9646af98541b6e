// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.OnOffComparison;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the cost of mirrored reads for the primary, and their benefit for the next one. */
@Command(
    name = "mirror",
    description = "Measures the cost of mirrored reads, and their benefit after a failover.",
    mixinStandardHelpOptions = true)
public final class MirrorBenchmark implements Callable<Integer> {
  private static final int READERS = 16;
  private static final int BATCH = 1000;
  private static final int DOCUMENTS = 20_000;
  private static final double MAX_COST_PERCENT = 1;

  /**
   * Mirrored reads are sent in batches, so some are still sent at the start of an interval without
   * them.
   */
  private static final double GATHER_SECONDS = 1.2;

  private static final double SPELL_SECONDS = 1;

  /** Number of pairs for measurements without a target. */
  private static final int FEW_PAIRS = 15;

  private static final double LONGEST_READ_MILLIS = 500;
  private static final double LATENCY_SECONDS = 5;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(
      names = "--pairs",
      description = "cost: pairs of seconds with and without mirrored reads (default: 100)")
  private int pairs = 100;

  @Option(
      names = "--frozen-seconds",
      description = "cost: how long a secondary is frozen (default: 8)")
  private double frozenSeconds = 8;

  @Option(names = "--warm-up", description = "cost: seconds before measuring (default: 40)")
  private double warmUp = 40;

  @Option(
      names = "--read-seconds",
      description = "failover: seconds of reads from the old primary (default: 20)")
  private double readSeconds = 20;

  @Option(
      names = "--new-seconds",
      description = "failover: seconds of reads from the new primary (default: 10)")
  private int newSeconds = 10;

  @Option(
      names = "--reads",
      description = "failover: reads per second from the new primary (default: 2000)")
  private int reads = 2000;

  @Option(
      names = "--times-cache",
      description = "failover: ratio of data size to cache size (default: 3)")
  private double timesCache = 3;

  @Option(
      names = "--rates",
      split = ",",
      description = "failover: sampling rates (default: 0,0.01,0.1)")
  private List<Double> rates = List.of(0.0, 0.01, 0.1);

  @Option(names = "--rounds", description = "failover: repetitions (default: 1)")
  private int rounds = 1;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Reads from a primary that mirrors none, some or all of them, also to a frozen secondary. */
    COST,
    /** Reads from a new primary, by the sampling rate before. */
    FAILOVER
  }

  @Override
  public Integer call() throws IOException {
    report = options.report("mirror");
    if (parts.contains(Part.COST)) {
      cost();
    }
    if (parts.contains(Part.FAILOVER)) {
      ColdFailover.Plan plan =
          new ColdFailover.Plan(timesCache, readSeconds, newSeconds, reads, rates, rounds);
      new ColdFailover(report, plan).run();
    }
    return report.conclude();
  }

  private void cost() throws IOException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("mirror");
        TestCluster set = TestCluster.start(directory.path(), SetShape.of(3));
        TapClient client = set.connect("")) {
      TapCollection<Document> collection = client.database("test").collection("mirror");
      fill(collection);
      int primary = set.primary();
      try (BusyClients clients = new BusyClients(READERS, () -> read(collection))) {
        clients.runFor(warmUp);
        // secondaries have to JIT-compile the read path as well, which takes long
        // with few mirrored reads
        sampling(set, 1);
        clients.runFor(warmUp);
        OnOffComparison.Switch switched = on -> sampling(set, on ? 0.01 : 0);
        // and the primary recompiles it once it has run in both modes
        measure(clients, Math.min(pairs, FEW_PAIRS), switched);
        OnOffComparison some = measure(clients, pairs, switched);
        report.line("mirrored reads, rate 0.01: " + some);
        report.fact("costPercent", some.costPercent());
        some.judge(report.targets(), "mirrored reads, rate 0.01: cost", MAX_COST_PERCENT);
        OnOffComparison all =
            measure(clients, Math.min(pairs, FEW_PAIRS), on -> sampling(set, on ? 1 : 0));
        report.line("mirrored reads, rate 1:    " + all);
        slowest(set, clients);
        sampling(set, 1);
        frozen(set, primary == 0 ? 1 : 0, clients);
      }
    }
  }

  private static OnOffComparison measure(
      BusyClients clients, int pairs, OnOffComparison.Switch what) {
    return new OnOffComparison(GATHER_SECONDS).measure(clients, pairs, SPELL_SECONDS, what);
  }

  /** The 99th percentile of the read latency, by sampling rate. */
  private void slowest(TestCluster set, BusyClients clients) {
    for (double rate : new double[] {0, 0.01, 1}) {
      sampling(set, rate);
      clients.runFor(1);
      clients.newLatencies();
      clients.runFor(LATENCY_SECONDS);
      double millis = clients.newLatencies().getValueAtPercentile(99) / 1e6;
      report.line(String.format(Locale.ROOT, "reads with %s mirrored: p99 %.2f ms", rate, millis));
      report.add(new Document("name", "copied: " + rate).append("p99Millis", millis));
    }
  }

  private void frozen(TestCluster set, int secondary, BusyClients clients) throws IOException {
    clients.runFor(1);
    clients.newLatencies();
    set.freeze(secondary, true);
    double perSecond;
    double longest;
    try {
      perSecond = clients.rate(frozenSeconds);
      longest = clients.newLatencies().getMaxValue() / 1e6;
    } finally {
      set.freeze(secondary, false);
    }
    report.line(
        String.format(
            Locale.ROOT,
            "mirrored reads, rate 1, to a frozen secondary as well: %,.0f/s, the longest %.1f ms",
            perSecond,
            longest));
    report.add(
        new Document("name", "rate 1, one secondary frozen")
            .append("perSecond", Math.round(perSecond))
            .append("longestMillis", longest));
    report
        .targets()
        .atMost("a frozen secondary: longest read", LONGEST_READ_MILLIS, longest, " ms");
  }

  static void sampling(TestCluster set, double rate) {
    set.parameter("mirrorReads", new Document("samplingRate", rate));
  }

  private static void fill(TapCollection<Document> collection) {
    for (int from = 0; from < DOCUMENTS; from += BATCH) {
      List<Document> batch = new ArrayList<>();
      for (int id = from; id < from + BATCH; id++) {
        batch.add(new Document("_id", id).append("pad", "x".repeat(200)));
      }
      collection.insertMany(batch);
    }
  }

  private static void read(TapCollection<Document> collection) {
    int id = ThreadLocalRandom.current().nextInt(DOCUMENTS);
    if (collection.findOne(new Document("_id", id)) == null) {
      throw new IllegalStateException("document " + id + " was not found");
    }
  }
}
