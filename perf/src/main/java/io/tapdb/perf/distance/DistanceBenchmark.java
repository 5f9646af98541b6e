// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.distance;

import io.tapdb.harness.lab.Crossing;
import io.tapdb.harness.lab.Crossings;
import io.tapdb.harness.lab.Installation;
import io.tapdb.harness.lab.Lab;
import io.tapdb.harness.lab.LabNodes;
import io.tapdb.harness.lab.Line;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.TemporaryDirectory;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures TapDB and MongoDB, with TLS and authentication, on the lines of a {@link Lab}. */
@Command(
    name = "distance",
    description = "Measures transfers and majority writes on narrow, lossy and long lines.",
    mixinStandardHelpOptions = true)
@SuppressWarnings("NullAway.Init") // call() sets the fields
public final class DistanceBenchmark implements Callable<Integer> {
  private static final Path CONGESTION = Path.of("/proc/sys/net/ipv4/tcp_congestion_control");

  @Option(names = "--rows", description = "runs the rows in whose names this is found")
  private Pattern rows = Pattern.compile("");

  @Option(names = "--list", description = "only prints the names of the rows")
  private boolean lists;

  @Option(names = "--launcher", description = "measures that build's tapdb instead of this one")
  private @Nullable Path launcher;

  @Option(names = "--without-mongodb", description = "leaves out the MongoDB in TAPDB_MONGOD")
  private boolean isAlone;

  @Option(names = "--wait", description = "seconds after which a row is given up (default: 180)")
  private int wait = 180;

  @Option(
      names = "--stagger",
      description = "seconds between the starts of narrow rows and those of bytes (default: 6)")
  private int stagger = 6;

  @Option(names = "--scale", description = "factor for the size of all data (default: 1)")
  private double scale = 1;

  @Option(names = "--megabytes", description = "that cross in a long row (default: 300)")
  private int megabytes = 300;

  @Option(names = "--megabits", description = "rate of the long line (default: 200)")
  private double megabits = 200;

  @Option(names = "--trip", description = "round trip of the long line in ms (default: 80)")
  private int trip = 80;

  @Option(names = "--write-megabits", description = "rate of the line of writes (default: 100)")
  private double writeMegabits = 100;

  @Option(names = "--write-trip", description = "its round trip in ms (default: 30)")
  private int writeTrip = 30;

  @Mixin private final ReportOptions options = new ReportOptions();

  private final List<Installation> products = new ArrayList<>();
  private Verdicts verdicts;
  private Path ca;
  private Path certificate;

  private record Run(Row row, Installation product) {}

  private interface InLab<T> {
    T measure(LabNodes nodes) throws IOException;
  }

  @Override
  public Integer call() throws IOException {
    Line longLine = new Line(megabits, trip, 0);
    long longBytes = (long) (megabytes * 1e6 * scale);
    List<Row> waiting = chosen(Row.waiting(scale));
    List<Row> filling = chosen(Row.filling(longLine, longBytes));
    List<String> writes =
        Stream.of(Verdicts.ALONE, Verdicts.BESIDE_SYNC).filter(rows.asPredicate()).toList();
    List<String> names = new ArrayList<>();
    Stream.concat(waiting.stream(), filling.stream()).map(Row::name).forEach(names::add);
    names.addAll(writes);
    if (lists) {
      names.forEach(System.out::println);
      return 0;
    }
    if (names.isEmpty()) {
      System.err.println("bench: no row has such a name; see --list");
      return 1;
    }
    Report report = options.report("distance");
    Optional<String> obstacle = Lab.obstacle();
    if (obstacle.isPresent()) {
      report.targets().inconclusive("distance", "a run", obstacle.get());
      return report.conclude();
    }
    begin(report);
    try (TemporaryDirectory directory = TemporaryDirectory.of("distance")) {
      TestCa authority = TestCa.create(directory.path(), "ca");
      ca = authority.file();
      certificate =
          authority.request("CN=member,O=Lab").hosts(LabNodes.addresses()).issue("member").file();
      measureTogether(waiting);
      if (!filling.isEmpty()) {
        report.line("the long line: " + megabits + " Mbit/s, " + trip + " ms");
        measureInTurn(filling, longLine, longBytes);
      }
      if (!writes.isEmpty()) {
        report.line("the line of writes: " + writeMegabits + " Mbit/s, " + writeTrip + " ms");
        products.forEach(this::measureWrites);
      }
    }
    return report.conclude();
  }

  private List<Row> chosen(List<Row> all) {
    return all.stream().filter(row -> rows.matcher(row.name()).find()).toList();
  }

  private void begin(Report report) throws IOException {
    verdicts = new Verdicts(report);
    String build =
        launcher == null ? NodeUnderTest.launcher() : launcher.toAbsolutePath().toString();
    products.add(new Installation.OfTapDb(build));
    if (!isAlone) {
      MongoDb.installed()
          .ifPresentOrElse(
              found -> products.add(new Installation.OfMongoDb(found)),
              () -> report.line("MongoDB: " + MongoDb.MISSING));
    }
    String congestion = Files.readString(CONGESTION).strip();
    report.fact("congestionControl", congestion);
    report.line("TCP with " + congestion + ", queues of " + Line.QUEUE_MILLIS + " ms");
  }

  private List<Run> runsOf(Row row) {
    return products.stream().limit(row.isForBoth() ? 2 : 1).map(it -> new Run(row, it)).toList();
  }

  private void measureTogether(List<Row> waiting) {
    Map<Run, Crossing> results = new ConcurrentHashMap<>();
    List<Consumer<Runnable>> jobs = new ArrayList<>();
    for (Run run : waiting.stream().flatMap(row -> runsOf(row).stream()).toList()) {
      jobs.add(ready -> measure(run, ready).ifPresent(it -> results.put(run, it)));
    }
    Together.run(jobs, Duration.ofSeconds(stagger));
    for (Row row : waiting) {
      List<Run> runs = runsOf(row);
      runs.forEach(run -> Optional.ofNullable(results.get(run)).ifPresent(it -> show(run, it)));
      Crossing ours = results.get(runs.getFirst());
      if (ours != null) {
        verdicts.judge(row, ours, runs.size() == 1 ? null : results.get(runs.getLast()));
      }
    }
  }

  private void measureInTurn(List<Row> filling, Line line, long bytes) {
    Row plain = new Row(Row.Kind.LONG, "plain TCP", line, false, it -> it.plainTcp(bytes));
    Crossing tcp = measure(new Run(plain, products.getFirst()), () -> {}).orElseThrow();
    verdicts.show(plain.name(), "", line, tcp);
    verdicts.showRate(tcp, tcp);
    for (Run run : filling.stream().flatMap(row -> runsOf(row).stream()).toList()) {
      Optional<Crossing> crossing = measure(run, () -> {});
      if (crossing.isPresent()) {
        show(run, crossing.get());
        verdicts.showRate(crossing.get(), tcp);
        if (run.product() instanceof Installation.OfTapDb) {
          verdicts.judge(run.row(), crossing.get(), tcp.hasEnded() ? tcp : null);
        }
      }
    }
  }

  private void show(Run run, Crossing crossing) {
    verdicts.show(run.row().name(), run.product().name(), run.row().line(), crossing);
  }

  private Optional<Crossing> measure(Run run, Runnable ready) {
    Row row = run.row();
    return inLab(
        row.name(),
        run.product(),
        nodes -> row.work().run(new Crossings(nodes, row.line(), Duration.ofSeconds(wait), ready)));
  }

  private void measureWrites(Installation product) {
    Line line = new Line(writeMegabits, writeTrip, 0);
    long bytes = (long) (8 * line.bytesPerSecond() * scale);
    Optional<DistantWrites.Result> result =
        inLab(
            "write",
            product,
            it -> new DistantWrites(it, Duration.ofSeconds(wait)).measure(line, bytes));
    if (result.isPresent()) {
      verdicts.showWrites(product.name(), line, result.get());
      if (product instanceof Installation.OfTapDb) {
        verdicts.judgeWrites(line, result.get());
      }
    }
  }

  /** A failure is reported, and does not end the other rows. */
  private <T> Optional<T> inLab(String name, Installation product, InLab<T> work) {
    try (TemporaryDirectory directory = TemporaryDirectory.of("distance");
        LabNodes nodes = new LabNodes(product, directory.path(), ca, certificate)) {
      return Optional.of(work.measure(nodes));
    } catch (IOException | RuntimeException failure) {
      verdicts.failed(name, product.name(), failure);
      return Optional.empty();
    }
  }
}
