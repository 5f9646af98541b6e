// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.backup;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.perf.load.BusyClients;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.query.PostgresServer;
import io.tapdb.perf.set.SetShape;
import io.tapdb.perf.set.TemporaryFolder;
import io.tapdb.perf.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.bson.Document;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures backups and restores of one large collection in a set of three members. */
@CommandLine.Command(
    name = "backup",
    description = "Measures backups and restores of 813 MiB, next to pg_basebackup and NATS.",
    mixinStandardHelpOptions = true)
public final class BackupBenchmark implements Callable<Integer> {
  /** Seconds that NATS JetStream has taken for 813 MiB on two cores; it is not run here. */
  private static final double NATS_BACKUP = 2.4;

  private static final double NATS_REPETITIVE_BACKUP = 0.33;
  private static final double NATS_RESTORE = 3.1;
  private static final int CLIENTS = 16;
  private static final String NS = Orders.DATABASE + "." + Orders.COLLECTION;

  @Option(names = "--documents", description = "of 4,096 bytes each (default: 208128)")
  private int documents = 208_128;

  @Option(names = "--rounds", description = "of each measurement; the median counts (default: 3)")
  private int rounds = 3;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Documents that hardly compress: a backup, a second one, and a restore into a folder. */
    RANDOM,
    /** The same for documents that are all the same. */
    REPETITIVE,
    /** With either: a restore into a running set, and the online and the offline way. */
    RUNNING,
    /** With the random documents: inserts during a backup. */
    INSERTS
  }

  /** One run of something that is timed. */
  private interface Timed {
    double seconds() throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, SQLException {
    report = options.report("backup");
    for (Part data : List.of(Part.RANDOM, Part.REPETITIVE)) {
      if (parts.contains(data)) {
        measure(data, data == Part.RANDOM ? postgres() : NATS_REPETITIVE_BACKUP);
      }
    }
    return report.conclude();
  }

  private double median(String name, Timed timed) throws IOException, InterruptedException {
    double[] all = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      all[round] = timed.seconds();
    }
    Arrays.sort(all);
    return note(name, all[rounds / 2]);
  }

  private double note(String name, double seconds) {
    report.line(String.format(Locale.ROOT, "%-66s %7.2f s", name, seconds));
    report.add(new Document("name", name).append("seconds", seconds));
    return seconds;
  }

  /** The faster of its two forms, or the figure of NATS if PostgreSQL is not installed. */
  private double postgres() throws IOException, InterruptedException, SQLException {
    Optional<Path> programs = PostgresServer.installed();
    if (programs.isEmpty()) {
      return note("PostgreSQL is not installed; NATS has taken", NATS_BACKUP);
    }
    try (TemporaryFolder folder = TemporaryFolder.of("postgres");
        PostgresServer server = new PostgresServer(programs.get(), folder.path());
        Connection connection = server.connect()) {
      new Orders(false).insert(connection, documents);
      return Math.min(
          median("random: pg_basebackup", () -> baseBackup(server, "--format=plain")),
          median(
              "random: pg_basebackup with lz4",
              () -> baseBackup(server, "--format=tar", "--compress=client-lz4")));
    }
  }

  private static double baseBackup(PostgresServer server, String... form) throws IOException {
    try (TemporaryFolder into = TemporaryFolder.of("basebackup")) {
      long begun = System.nanoTime();
      server.baseBackup(into.path(), form);
      return (System.nanoTime() - begun) / 1e9;
    }
  }

  private void measure(Part data, double anchor) throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.of("backup");
        TestCluster set = TestCluster.start(folder.path().resolve("set"), SetShape.of(3));
        TapClient client = set.connect("&w=majority")) {
      set.awaitHealthy();
      Orders orders = new Orders(data == Part.REPETITIVE);
      orders.insert(client, documents);
      set.awaitEqual();
      Run run = new Run(data.name().toLowerCase(Locale.ROOT) + ": ", folder.path(), set);
      double first = run.backups(anchor, data == Part.REPETITIVE);
      run.intoFolder();
      if (parts.contains(Part.RUNNING)) {
        run.intoSet();
      }
      orders.insert(client, documents / 100);
      set.awaitEqual();
      run.second(first);
      if (parts.contains(Part.INSERTS) && data == Part.RANDOM) {
        run.inserts(client);
      }
    }
  }

  /** The measurements on one set. */
  private final class Run {
    private final String data;
    private final Path folder;
    private final Path dir;
    private final TestCluster set;
    private double wholeSeconds;

    Run(String data, Path folder, TestCluster set) {
      this.data = data;
      this.folder = folder;
      this.dir = folder.resolve("backup");
      this.set = set;
    }

    private BackupTool backup() throws IOException, InterruptedException {
      return BackupTool.run("backup", set.uri(""), "--dir", dir);
    }

    double backups(double anchor, boolean repetitive) throws IOException, InterruptedException {
      report.line("  " + backup().lines().getLast());
      List<Double> whole = new ArrayList<>();
      Timed fresh =
          () -> {
            NodeUnderTest.delete(dir);
            BackupTool tool = backup();
            whole.add(tool.seconds());
            return tool.reportedSeconds();
          };
      double seconds = median(data + "backup", fresh);
      Collections.sort(whole);
      wholeSeconds = note(data + "backup, with the start of the tool", whole.get(rounds / 2));
      String peer = repetitive ? "NATS" : "the faster peer";
      report.targets().atMost(data + "backup / " + peer, 1, seconds / anchor, "");
      if (repetitive) {
        report.targets().atMost(data + "the same with the start", 2.5, wholeSeconds / anchor, "");
      }
      return seconds;
    }

    void second(double first) throws IOException, InterruptedException {
      long before = bytes(dir);
      double seconds =
          note(data + "second backup, after 1 % of inserts", backup().reportedSeconds());
      double added = (double) (bytes(dir) - before) / before;
      report.targets().atMost(data + "second backup / first: time", 0.3, seconds / first, "");
      report.targets().atMost(data + "second backup / first: bytes", 0.05, added, "");
    }

    void intoFolder() throws IOException, InterruptedException {
      double seconds = median(data + "restore into a folder, until a node serves", this::restored);
      report
          .targets()
          .atMost(data + "restore into a folder / NATS", 0.7, seconds / NATS_RESTORE, "");
    }

    private double restored() throws IOException, InterruptedException {
      Path dbpath = folder.resolve("restored");
      double seconds = BackupTool.run("restore", "--dir", dir, "--dbpath", dbpath).seconds();
      try (NodeUnderTest node = NodeUnderTest.start(dbpath)) {
        seconds += node.readyAfter().toNanos() / 1e9;
        requireEqual(
            node.client()
                .database(Orders.DATABASE)
                .runCommand(new Document("dbHash", 1))
                .getString("md5"));
      }
      NodeUnderTest.delete(dbpath);
      return seconds;
    }

    /** Also the figures that compare the online and the offline way. */
    void intoSet() throws IOException, InterruptedException {
      try (TestCluster other = TestCluster.start(folder.resolve("other"), SetShape.of(3))) {
        other.awaitHealthy();
        double seconds = note(data + "restore into a running set", copy(other, "--dir", dir));
        report
            .targets()
            .atMost(data + "restore into a running set / NATS", 4, seconds / NATS_RESTORE, "");
        note(data + "online: restore --from", copy(other, "--from", set.uri("")));
        note(data + "offline: whole backup and restore", wholeSeconds + seconds);
        report.line(data + "offline: the folder has " + (bytes(dir) >> 20) + " MiB");
        Path part = folder.resolve("part");
        double partial = BackupTool.run("backup", set.uri(""), "--dir", part, "--ns", NS).seconds();
        note(data + "offline: a backup with --ns, instead of a whole one", partial);
        NodeUnderTest.delete(part);
      }
      NodeUnderTest.delete(folder.resolve("other"));
    }

    /** Seconds until all members have the collection. */
    private double copy(TestCluster to, String option, Object source)
        throws IOException, InterruptedException {
      long begun = System.nanoTime();
      BackupTool.run("restore", to.uri(""), option, source, "--ns", NS, "--drop");
      to.awaitEqual();
      double seconds = (System.nanoTime() - begun) / 1e9;
      requireEqual(to.hash(to.primary(), Orders.DATABASE));
      return seconds;
    }

    private void requireEqual(String hash) {
      if (!hash.equals(set.hash(set.primary(), Orders.DATABASE))) {
        throw new IllegalStateException("the restored data differ from those of the set");
      }
    }

    void inserts(TapClient client) throws IOException, InterruptedException {
      TapCollection<Document> small = client.database("test").collection("small");
      double with = 0;
      double without = 0;
      try (BusyClients busy =
          new BusyClients(CLIENTS, () -> small.insertOne(new Document("n", 1)))) {
        busy.runFor(3 * rounds);
        for (int round = 0; round < rounds; round++) {
          NodeUnderTest.delete(dir);
          long before = busy.done();
          double seconds = backup().seconds();
          with += (busy.done() - before) / seconds;
          without += busy.rate(seconds);
        }
      }
      report.line(
          String.format(
              Locale.ROOT,
              "majority inserts: %,.0f/s during a backup, %,.0f/s without",
              with / rounds,
              without / rounds));
      report
          .targets()
          .atLeast("majority inserts during a backup / without", 0.8, with / without, "");
    }
  }

  private static long bytes(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
