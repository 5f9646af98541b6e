// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.against;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.PrimaryLoss;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.SteadyWriter;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.FailoverBenchmark;
import io.tapdb.perf.set.MajorityInserts;
import io.tapdb.perf.set.TemporaryDirectory;
import io.tapdb.perf.ycsb.CoreMix;
import io.tapdb.perf.ycsb.YcsbTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Checks that this build is not slower than another one. Both run at once and take turns, with this
 * build's driver.
 */
@Command(
    name = "against",
    description = "Compares this build with another one: YCSB, queries, inserts, failover, copies.",
    mixinStandardHelpOptions = true)
public final class AgainstBenchmark implements Callable<Integer> {
  private static final String THIS = "this";
  private static final String OTHER = "other";

  /** This build verifies its copies, and earlier releases do not. */
  private static final double MIN_SPEED_OF_COPIES = 0.85;

  /** This build remembers the records of a cursor, and releases before 0.9.0 do not. */
  private static final double MIN_SPEED_OF_BATCHES = 0.9;

  /** With more threads, a turn would be too short for cursors of many batches. */
  private static final int CURSOR_THREADS = 2;

  @Option(names = "--launcher", required = true, description = "the other build's tapdb")
  private Path launcher;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Option(names = "--workloads", split = ",", description = "some of A,B,C,D,E,F (default: all)")
  private List<CoreMix> workloads = List.of(CoreMix.values());

  @Option(names = "--threads", split = ",", description = "of YCSB and NEWEST (default: 16,64)")
  private List<Integer> threads = List.of(16, 64);

  @Option(names = "--records", description = "of YCSB (default: 100000)")
  private long records = 100_000;

  @Option(names = "--in-flight", split = ",", description = "concurrent inserts (default: 64,256)")
  private List<Integer> inFlight = List.of(64, 256);

  @Option(
      names = "--warm-up",
      description =
          "seconds of each build before the first workload and before the inserts; later"
              + " workloads get a fifth (default: 20)")
  private double warmUp = 20;

  @Option(names = "--pairs", description = "pairs of turns for each figure (default: 10)")
  private int pairs = 10;

  @Option(names = "--seconds", description = "length of a turn (default: 0.5)")
  private double seconds = 0.5;

  @Option(names = "--rounds", description = "failovers and copies of each build (default: 5)")
  private int rounds = 5;

  @Option(names = "--documents", description = "of 4,096 bytes, to be copied (default: 208128)")
  private int documents = 208_128;

  @Option(names = "--noise", description = "share of the speed that may be lost (default: 0.05)")
  private double noise = 0.05;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;
  private int lost;

  /** The parts of the benchmark. */
  enum Part {
    /** YCSB's workloads, one after another on one node of each build. */
    YCSB,
    /** A user's newest ten orders, on one node of each build. */
    NEWEST,
    /** Cursors of one batch and of many over an index, on one node of each build. */
    CURSORS,
    /** Inserts with {@code w: majority} into a set of three. */
    INSERTS,
    /** The time without acknowledged writes when the primary is killed. */
    FAILOVER,
    /** A backup and an initial sync of documents that hardly compress. */
    COPIES
  }

  /** A measurement on a node of each build. */
  private interface OnNodes {
    void run(NodeUnderTest ours, NodeUnderTest theirs) throws IOException, InterruptedException;
  }

  /** A measurement on a set of each build. */
  private interface OnSets {
    void run(TestCluster ours, TestCluster theirs) throws IOException, InterruptedException;
  }

  /** The load of one build, and the CPU time that its nodes have used so far. */
  private record Side(Alternation.Turn rate, Supplier<Duration> cpu) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!Files.isRegularFile(launcher) || !Files.isExecutable(launcher)) {
      System.err.println("bench: " + launcher + " is no launcher that can be run");
      return 1;
    }
    report = options.report("against");
    report.fact("launcher", other());
    if (parts.contains(Part.YCSB)) {
      onNodes(this::ycsb);
    }
    if (parts.contains(Part.NEWEST)) {
      onNodes(this::newest);
    }
    if (parts.contains(Part.CURSORS)) {
      onNodes(this::cursors);
    }
    if (parts.contains(Part.INSERTS)) {
      onSets(this::inserts);
    }
    if (parts.contains(Part.FAILOVER)) {
      onSets(this::failover);
    }
    if (parts.contains(Part.COPIES)) {
      copies();
    }
    return report.conclude();
  }

  private String other() {
    return launcher.toAbsolutePath().toString();
  }

  private void onNodes(OnNodes measurement) throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("against");
        NodeUnderTest ours = NodeUnderTest.start(directory.path().resolve(THIS));
        NodeUnderTest theirs = NodeUnderTest.start(other(), directory.path().resolve(OTHER))) {
      measurement.run(ours, theirs);
    }
  }

  private void ycsb(NodeUnderTest thisNode, NodeUnderTest otherNode)
      throws IOException, InterruptedException {
    YcsbTable ours = new YcsbTable(thisNode.client(), records);
    YcsbTable theirs = new YcsbTable(otherNode.client(), records);
    for (CoreMix mix : workloads) {
      ours.switchTo(mix);
      theirs.switchTo(mix);
      warm(
          mix == workloads.getFirst() ? warmUp : warmUp / 5,
          () -> ours.rate(threads.getLast(), seconds),
          () -> theirs.rate(threads.getLast(), seconds));
      for (int each : threads) {
        compareRates(
            "YCSB " + mix + ", " + each + " threads",
            new Side(() -> ours.rate(each, seconds), thisNode::cpuTime),
            new Side(() -> theirs.rate(each, seconds), otherNode::cpuTime));
      }
    }
  }

  private void newest(NodeUnderTest thisNode, NodeUnderTest otherNode)
      throws IOException, InterruptedException {
    NewestOrders ours = new NewestOrders(thisNode.client());
    NewestOrders theirs = new NewestOrders(otherNode.client());
    int most = threads.getLast();
    warm(warmUp, () -> ours.rate(most, seconds), () -> theirs.rate(most, seconds));
    for (int each : threads) {
      compareRates(
          "a user's newest 10, " + each + " threads",
          new Side(() -> ours.rate(each, seconds), thisNode::cpuTime),
          new Side(() -> theirs.rate(each, seconds), otherNode::cpuTime));
    }
  }

  private void cursors(NodeUnderTest thisNode, NodeUnderTest otherNode)
      throws IOException, InterruptedException {
    IndexCursors ours = new IndexCursors(thisNode.client());
    IndexCursors theirs = new IndexCursors(otherNode.client());
    for (IndexCursors.Kind kind : IndexCursors.Kind.values()) {
      boolean isOneBatch = kind == IndexCursors.Kind.ONE_BATCH;
      Side one = new Side(() -> ours.rate(kind, CURSOR_THREADS, seconds), thisNode::cpuTime);
      Side other = new Side(() -> theirs.rate(kind, CURSOR_THREADS, seconds), otherNode::cpuTime);
      warm(isOneBatch ? warmUp : warmUp / 5, one.rate(), other.rate());
      compareRates(kind.title, one, other, isOneBatch ? 1 - noise : MIN_SPEED_OF_BATCHES);
    }
  }

  private void onSets(OnSets measurement) throws IOException, InterruptedException {
    SetShape three = SetShape.of(3);
    try (TemporaryDirectory directory = TemporaryDirectory.of("against");
        TestCluster ours = TestCluster.start(directory.path().resolve(THIS), three);
        TestCluster theirs = TestCluster.start(directory.path().resolve(OTHER), three, other())) {
      measurement.run(ours, theirs);
    }
  }

  private void inserts(TestCluster thisSet, TestCluster otherSet)
      throws IOException, InterruptedException {
    try (MajorityInserts ours = new MajorityInserts(thisSet);
        MajorityInserts theirs = new MajorityInserts(otherSet)) {
      int first = inFlight.getFirst();
      warm(warmUp, () -> ours.rate(first, seconds), () -> theirs.rate(first, seconds));
      for (int each : inFlight) {
        compareRates(
            "majority inserts, " + each + " in flight",
            new Side(() -> ours.rate(each, seconds), () -> cpuTime(thisSet)),
            new Side(() -> theirs.rate(each, seconds), () -> cpuTime(otherSet)));
      }
    }
  }

  private static Duration cpuTime(TestCluster set) {
    return IntStream.range(0, set.size())
        .mapToObj(member -> set.process(member).cpuTime())
        .reduce(Duration.ZERO, Duration::plus);
  }

  private void failover(TestCluster ours, TestCluster theirs)
      throws IOException, InterruptedException {
    Alternation millis = both(() -> interruption(ours), () -> interruption(theirs)).run(rounds);
    judge("failover after kill -9", millis, " ms", millis.ratio(OTHER, THIS));
    report.targets().condition("failover: no acknowledged write lost", lost == 0, lost + " lost");
  }

  /** Milliseconds without an acknowledged write. The set is idle and healthy again afterwards. */
  private double interruption(TestCluster set) throws IOException {
    try (TapClient client = set.connect("&timeoutMS=60000");
        SteadyWriter writer = new SteadyWriter(client, "w" + UUID.randomUUID())) {
      FailoverBenchmark.settle(set, writer);
      double interrupted = PrimaryLoss.KILL.inflict(set, writer);
      writer.stop();
      set.awaitHealthy();
      lost += writer.lost(client);
      return 1e3 * interrupted;
    }
  }

  private void copies() throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("against");
        CopiedSet ours = new CopiedSet(directory.path().resolve(THIS), NodeUnderTest.launcher());
        CopiedSet theirs = new CopiedSet(directory.path().resolve(OTHER), other())) {
      ours.load(documents);
      theirs.load(documents);
      compareCopies("backup", ours::backup, theirs::backup);
      compareCopies("initial sync", ours::initialSync, theirs::initialSync);
    }
  }

  /** The first round only warms up the sources. */
  private void compareCopies(String name, Alternation.Turn ours, Alternation.Turn theirs)
      throws IOException, InterruptedException {
    both(ours, theirs).run(1);
    Alternation millis = both(ours, theirs).run(rounds);
    judge(name, millis, " ms", millis.ratio(OTHER, THIS), MIN_SPEED_OF_COPIES);
  }

  /** In turns as well, so that neither build has had more idle time in which to compile. */
  private void warm(double span, Alternation.Turn ours, Alternation.Turn theirs)
      throws IOException, InterruptedException {
    both(ours, theirs).run((int) Math.ceil(span / seconds));
  }

  private static Alternation both(Alternation.Turn ours, Alternation.Turn theirs) {
    return new Alternation().with(THIS, ours).with(OTHER, theirs);
  }

  private void compareRates(String name, Side ours, Side theirs)
      throws IOException, InterruptedException {
    compareRates(name, ours, theirs, 1 - noise);
  }

  private void compareRates(String name, Side ours, Side theirs, double min)
      throws IOException, InterruptedException {
    Alternation perCpu = new Alternation();
    Alternation rates =
        both(metered(THIS, ours, perCpu), metered(OTHER, theirs, perCpu)).run(pairs);
    judge(name, rates, "/s", rates.ratio(THIS, OTHER), min);
    judge(name + ", by CPU time", perCpu, "/s", perCpu.ratio(THIS, OTHER), min);
  }

  /**
   * Also notes the operations per second of the nodes' CPU time, which varies less than the rate.
   * What they do between their turns, such as flushing, counts in the next one.
   */
  private Alternation.Turn metered(String build, Side side, Alternation perCpu) {
    Duration[] before = {side.cpu().get()};
    return () -> {
      double rate = side.rate().measure();
      Duration now = side.cpu().get();
      perCpu.add(build, rate * seconds / (now.minus(before[0]).toNanos() / 1e9));
      before[0] = now;
      return rate;
    };
  }

  private void judge(String name, Alternation values, String unit, PairedRatio speed) {
    judge(name, values, unit, speed, 1 - noise);
  }

  private void judge(String name, Alternation values, String unit, PairedRatio speed, double min) {
    report.line(
        String.format(
            Locale.ROOT,
            "%-45s %,8.0f%s, the other build %,8.0f%s, speed %s",
            name,
            values.median(THIS),
            unit,
            values.median(OTHER),
            unit,
            speed));
    report.add(
        speed
            .toDocument(name)
            .append("value", values.median(THIS))
            .append("otherValue", values.median(OTHER))
            .append("unit", unit.strip()));
    speed.judgeAtLeast(report.targets(), name + ", speed to the other build", min);
  }
}
