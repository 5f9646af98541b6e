// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.product.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures links, each figure as a ratio to another one of the same run. */
@Command(
    name = "links",
    description = "Measures mirrors and replication between sets.",
    mixinStandardHelpOptions = true)
public final class LinkBenchmark implements Callable<Integer> {
  private static final int MEMBERS = 3;
  private static final String TEST = "test";
  private static final String KLINES = "klines";

  /** The length of the last turn with a mirror: a lag that grows needs time to show. */
  private static final int LAG_TURNS = 10;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--documents", description = "of a bulk load (default: ${DEFAULT-VALUE})")
  private int documents = 1_210_000;

  @Option(names = "--loads", description = "bulk loads after one to warm up (default: 2)")
  private int loads = 2;

  @Option(names = "--warm-up-documents", description = "of that one (default: as many)")
  private int warmUpDocuments = Integer.MAX_VALUE;

  @Option(names = "--warm-up", description = "seconds before measuring inserts (default: 100)")
  private double warmUp = 100;

  @Option(names = "--pairs", description = "turns of inserts with and without (default: 30)")
  private int pairs = 30;

  @Option(names = "--seconds", description = "seconds of each turn of inserts (default: 1)")
  private double seconds = 1;

  @Option(names = "--rounds", description = "failovers, and comparisons (default: 5)")
  private int rounds = 5;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** A bulk load until a replica is equal, compared with one set and with PostgreSQL. */
    BULK,
    /** Inserts into a collection with a mirror in its set, compared with one without. */
    MIRROR,
    /** The time from killing the origin's primary until a new document is in the other set. */
    FAILOVER,
    /** Comparing a mirror with its equal origin, as a share of copying it. */
    COMPARE
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("links");
    for (Part part : parts) {
      try (TemporaryDirectory directory = TemporaryDirectory.of("links")) {
        switch (part) {
          case BULK -> bulk(directory.path());
          case MIRROR -> mirror(directory.path());
          case FAILOVER -> failover(directory.path());
          case COMPARE -> compare(directory.path());
        }
      }
    }
    return report.conclude();
  }

  private double found(String name, double value, String unit) {
    report.line(String.format(Locale.ROOT, "%-58s %,12.2f %s", name, value, unit));
    report.add(new Document("name", name).append("value", value).append("unit", unit));
    return value;
  }

  private void bulk(Path directory) throws IOException, InterruptedException {
    Optional<Path> programs = PostgresServer.installed();
    try (BulkTarget alone = SetBulkTarget.start(newDirectory(directory, "alone"), MEMBERS);
        var three = new ReplicatedBulkTarget(newDirectory(directory, "three"), MEMBERS, MEMBERS);
        var one = new ReplicatedBulkTarget(newDirectory(directory, "one"), MEMBERS, 1);
        BulkTarget postgres = programs.isEmpty() ? null : new PostgresBulkTarget(programs.get())) {
      BulkTurns turns =
          loaded(Stream.of(three, alone, one, postgres).filter(Objects::nonNull).toList());
      found("bulk load, one set", turns.seconds(alone), "s");
      found("bulk load, with a replica of three", turns.seconds(three), "s");
      found("bulk load, with a replica of one", turns.seconds(one), "s");
      turns.ratio(three, alone).judgeAtMost(report.targets(), "replica of three, to one set", 2.2);
      turns.ratio(one, alone).judgeAtMost(report.targets(), "replica of one, to one set", 1.5);
      requireEqual("replicas", three.wereEqual() && one.wereEqual());
      if (postgres == null) {
        report.line("PostgreSQL is not installed");
        return;
      }
      found("bulk load, PostgreSQL with two standbys", turns.seconds(postgres), "s");
      turns
          .ratio(three, postgres)
          .judgeAtMost(report.targets(), "replica of three, to PostgreSQL", 4.3);
      turns.ratio(one, postgres).judgeAtMost(report.targets(), "replica of one, to PostgreSQL", 3);
    }
  }

  private static Path newDirectory(Path in, String name) throws IOException {
    return Files.createDirectory(in.resolve(name));
  }

  private BulkTurns loaded(List<BulkTarget> targets) throws InterruptedException {
    BulkTurns turns = new BulkTurns(targets);
    turns.load(Math.min(documents, warmUpDocuments));
    turns.forget();
    for (int load = 0; load < loads; load++) {
      report.line("bulk load " + (load + 1) + " of " + loads);
      turns.load(documents);
    }
    return turns;
  }

  private void requireEqual(String what, boolean equal) {
    report.targets().condition(what + ": equal hashes", equal, equal ? "equal" : "different");
  }

  private void mirror(Path directory) throws IOException, InterruptedException {
    try (TestCluster set = TestCluster.start(directory, SetShape.of(MEMBERS));
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      MirroredInserts inserts = new MirroredInserts(client);
      for (double spent = 0; spent < warmUp; spent += 4 * seconds) {
        inserts.rateWithout(seconds);
        inserts.rateWith(3 * seconds);
      }
      double[] without = new double[pairs];
      double[] with = new double[pairs];
      PairedRatio ratio = new PairedRatio();
      try (MirrorLag lag = new MirrorLag(inserts.origin, inserts.mirror)) {
        for (int pair = 0; pair < pairs; pair++) {
          without[pair] = inserts.rateWithout(seconds);
          with[pair] = inserts.rateWith(seconds);
          ratio.add(with[pair], without[pair]);
        }
        found("inserts, w: majority, without a mirror", median(without), "/s");
        found("inserts, w: majority, with a mirror in the set", median(with), "/s");
        ratio.judgeAtLeast(report.targets(), "inserts with a mirror, to without", 0.5);
        inserts.rateWith(LAG_TURNS * seconds);
        report.targets().atMost("longest lag of the mirror", 1, lag.longestSeconds(), " s");
      }
    }
  }

  private void failover(Path directory) throws IOException {
    try (LinkedSets sets = new LinkedSets(directory, MEMBERS, 1, false)) {
      TapCollection<Document> origin = sets.toOrigin.database(TEST).collection("pulse");
      TapCollection<Document> mirror = sets.toTarget.database(TEST).collection("pulse");
      origin.insertOne(new Document("_id", 0));
      sets.mirror(TEST, "pulse");
      double[] written = new double[rounds];
      double[] moved = new double[rounds];
      for (int round = 0; round < rounds; round++) {
        sets.awaitHealthy();
        sets.origin.awaitEqual();
        sets.awaitCount(TEST, "pulse", round + 1L);
        int primary = sets.origin.primary();
        Document next = new Document("_id", round + 1);
        long killed = System.nanoTime();
        sets.origin.process(primary).kill();
        origin.insertOne(next);
        written[round] = (System.nanoTime() - killed) / 1e9;
        TestCluster.await("the link", () -> mirror.findOne(next) != null);
        moved[round] = (System.nanoTime() - killed) / 1e9;
        sets.origin.startMember(primary);
      }
      found("primary killed, until the origin takes a write, median", median(written), "s");
      found("primary killed, until the mirror has that write, median", median(moved), "s");
      report.targets().atMost("primary killed, until the link moves", 1, median(moved), " s");
    }
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }

  /** The origin has one member, so that the bytes it sends are those of the link. */
  private void compare(Path directory) throws IOException, InterruptedException {
    try (LinkedSets sets = new LinkedSets(directory, 1, 1, false)) {
      new BulkLoad(sets.origin.uri(""), KLINES, 2).run(documents);
      List<Pass> copies = new ArrayList<>();
      List<Pass> comparisons = new ArrayList<>();
      PairedRatio time = new PairedRatio();
      for (int round = 0; round < rounds; round++) {
        sets.toTarget.database(BulkLoad.DATABASE).collection(KLINES).drop();
        copies.add(Pass.of(sets, () -> copy(sets)));
        comparisons.add(Pass.of(sets, () -> sets.compare(BulkLoad.DATABASE, KLINES)));
        time.add(comparisons.getLast().seconds(), copies.getLast().seconds());
      }
      found("copying", median(copies.stream().mapToDouble(Pass::seconds).toArray()), "s");
      found("comparing", median(comparisons.stream().mapToDouble(Pass::seconds).toArray()), "s");
      double copied = found("copying, sent", copies.getLast().megabytes(), "MB");
      double compared = found("comparing, sent", comparisons.getLast().megabytes(), "MB");
      time.judgeAtMost(report.targets(), "comparing, time to copying", 0.2);
      report.targets().atMost("comparing, bytes to copying", 1, 100 * compared / copied, " %");
      requireEqual("mirror", sets.areEqual(BulkLoad.DATABASE));
    }
  }

  private void copy(LinkedSets sets) {
    sets.mirror(BulkLoad.DATABASE, KLINES);
    sets.awaitCount(BulkLoad.DATABASE, KLINES, documents);
  }

  /** The time of a pass over a collection, and what the origin has sent for it. */
  private record Pass(double seconds, double megabytes) {
    static Pass of(LinkedSets sets, Runnable pass) {
      long before = sets.bytesSent();
      long begun = System.nanoTime();
      pass.run();
      return new Pass((System.nanoTime() - begun) / 1e9, (sets.bytesSent() - before) / 1e6);
    }
  }
}
