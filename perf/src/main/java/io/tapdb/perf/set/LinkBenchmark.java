// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.perf.load.ClosedLoop;
import io.tapdb.perf.load.LoadResult;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.query.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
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
  private static final int IN_FLIGHT = 64;
  private static final String BULK = "bulk";
  private static final String TEST = "test";

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--documents", description = "of a bulk load (default: ${DEFAULT-VALUE})")
  private int documents = 1_210_000;

  @Option(names = "--loads", description = "repetitions, of which the last counts (default: 2)")
  private int loads = 2;

  @Option(names = "--warm-up", description = "seconds before measuring inserts (default: 12)")
  private double warmUp = 12;

  @Option(names = "--seconds", description = "seconds of each round of inserts (default: 4)")
  private double seconds = 4;

  @Option(names = "--rounds", description = "rounds of inserts, and failovers (default: 5)")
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
      try (TemporaryFolder folder = TemporaryFolder.of("links")) {
        switch (part) {
          case BULK -> bulk();
          case MIRROR -> mirror(folder.path());
          case FAILOVER -> failover(folder.path());
          case COMPARE -> compare(folder.path());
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

  private void bulk() throws IOException, InterruptedException {
    double alone = found("bulk load, one set", loadAlone(), "s");
    double three = found("bulk load, with a replica of three", loadReplicated(MEMBERS), "s");
    double one = found("bulk load, with a replica of one", loadReplicated(1), "s");
    report.targets().atMost("replica of three, to one set", 2.2, three / alone, " x");
    report.targets().atMost("replica of one, to one set", 1.5, one / alone, " x");
    Optional<Path> programs = PostgresServer.installed();
    if (programs.isEmpty()) {
      report.line("PostgreSQL is not installed");
      return;
    }
    double postgres = PostgresBulkLoad.seconds(programs.get(), documents, loads);
    found("bulk load, PostgreSQL with two standbys", postgres, "s");
    report.targets().atMost("replica of three, to PostgreSQL", 4.3, three / postgres, " x");
    report.targets().atMost("replica of one, to PostgreSQL", 3, one / postgres, " x");
  }

  private double loadAlone() throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.of("links");
        TestCluster set = TestCluster.start(folder.path(), SetShape.of(MEMBERS))) {
      set.awaitHealthy();
      return load(set, collection -> {});
    }
  }

  private double loadReplicated(int replicas) throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.of("links");
        LinkedSets sets = new LinkedSets(folder.path(), MEMBERS, replicas, true)) {
      sets.awaitHealthy();
      sets.toOrigin.database(BULK).collection("first").insertOne(new Document());
      Document enable = new Document("setClusterReplication", BULK).append("enabled", true);
      sets.origin.admin(sets.origin.primary(), enable);
      sets.awaitCount(BULK, "first", 1);
      double taken = load(sets.origin, collection -> sets.awaitCount(BULK, collection, documents));
      requireEqual("replica of " + replicas, sets, BULK);
      return taken;
    }
  }

  /** Returns the seconds of the last load, until all members and the replica have it. */
  private double load(TestCluster set, Consumer<String> awaitReplica) throws InterruptedException {
    long nanos = 0;
    for (int load = 1; load <= loads; load++) {
      long begun = System.nanoTime();
      new BulkLoad(set.uri(""), "klines" + load, 2).run(documents);
      set.awaitEqual();
      awaitReplica.accept("klines" + load);
      nanos = System.nanoTime() - begun;
    }
    return nanos / 1e9;
  }

  private void requireEqual(String what, LinkedSets sets, String database) {
    boolean equal = sets.areEqual(database);
    report.targets().condition(what + ": equal hashes", equal, equal ? "equal" : "different");
  }

  private void mirror(Path folder) throws IOException, InterruptedException {
    try (TestCluster set = TestCluster.start(folder, SetShape.of(MEMBERS));
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      TapDatabase test = client.database(TEST);
      test.createCollection("origin");
      test.createCollection("mirror", new Document("mirror", "origin"));
      InsertLoad plain = new InsertLoad(client, TapWriteConcern.MAJORITY, "plain");
      InsertLoad mirrored = new InsertLoad(client, TapWriteConcern.MAJORITY, "origin");
      rate(test, mirrored, warmUp);
      try (MirrorLag lag = new MirrorLag(test.collection("origin"), test.collection("mirror"))) {
        double without = 0;
        double with = 0;
        for (int round = 0; round < rounds; round++) {
          without += rate(test, plain, seconds) / rounds;
          with += rate(test, mirrored, seconds) / rounds;
        }
        found("inserts, w: majority, without a mirror", without, "/s");
        found("inserts, w: majority, with a mirror in the set", with, "/s");
        report.targets().atLeast("inserts with a mirror, to without", 0.5, with / without, " x");
        report.targets().atMost("longest lag of the mirror", 1, lag.longestSeconds(), " s");
      }
    }
  }

  /** Inserts per second; the time includes what the mirror needs to catch up. */
  private static double rate(TapDatabase test, InsertLoad load, double span)
      throws InterruptedException {
    long begun = System.nanoTime();
    LoadResult result =
        new ClosedLoop(IN_FLIGHT, new ClosedLoop.Seconds(0), new ClosedLoop.Seconds(span))
            .run("inserts", load::insert);
    long inserted = test.collection("origin").estimatedDocumentCount();
    TestCluster.await(
        "the mirror", () -> test.collection("mirror").estimatedDocumentCount() == inserted);
    return result.operations() * 1e9 / (System.nanoTime() - begun);
  }

  private void failover(Path folder) throws IOException {
    try (LinkedSets sets = new LinkedSets(folder, MEMBERS, 1, false)) {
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
  private void compare(Path folder) throws IOException, InterruptedException {
    try (LinkedSets sets = new LinkedSets(folder, 1, 1, false)) {
      new BulkLoad(sets.origin.uri(""), "klines", 2).run(documents);
      long before = sets.bytesSent();
      long begun = System.nanoTime();
      sets.mirror(BULK, "klines");
      sets.awaitCount(BULK, "klines", documents);
      double copying = found("copying", (System.nanoTime() - begun) / 1e9, "s");
      long between = sets.bytesSent();
      begun = System.nanoTime();
      Document compare = new Document("startReplication", "bulk.klines").append("compare", true);
      sets.target.admin(sets.target.primary(), compare);
      double comparing = found("comparing", (System.nanoTime() - begun) / 1e9, "s");
      double copied = found("copying, sent", (between - before) / 1e6, "MB");
      double compared = found("comparing, sent", (sets.bytesSent() - between) / 1e6, "MB");
      report.targets().atMost("comparing, time to copying", 20, 100 * comparing / copying, " %");
      report.targets().atMost("comparing, bytes to copying", 1, 100 * compared / copied, " %");
      requireEqual("mirror", sets, BULK);
    }
  }
}
