// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import io.tapdb.driver.TapAsyncCollection;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.ClosedLoop;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how much of the rate of point reads remains when a collection has grown. */
@Command(
    name = "growth",
    description = "Compares point reads on a node with many documents and on one with few.",
    mixinStandardHelpOptions = true)
public final class GrowthBenchmark implements Callable<Integer> {
  private static final double GOAL = 0.7;
  private static final int IN_FLIGHT = 64;
  private static final int BATCH = 5000;

  /** Hexadecimal digits that make a document 200 bytes long. */
  private static final int DIGITS = 174;

  private static final String COLLECTION = "points";
  private static final String MANY = "many";
  private static final String FEW = "few";

  @Option(names = "--many", description = "documents of 200 bytes on one node (default: 1000000)")
  private int many = 1_000_000;

  @Option(names = "--few", description = "documents on the other node (default: 100000)")
  private int few = 100_000;

  @Option(names = "--warm-up", description = "seconds of reads on each node (default: 20)")
  private double warmUp = 20;

  @Option(names = "--pairs", description = "pairs of turns that are compared (default: 10)")
  private int pairs = 10;

  @Option(names = "--seconds", description = "length of a turn (default: 1)")
  private double seconds = 1;

  @Option(names = "--alone", description = "leaves PostgreSQL out")
  private boolean alone;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  @Override
  public Integer call() throws IOException, InterruptedException, SQLException {
    report = options.report("growth");
    nodes().judgeAtLeast(report.targets(), "point reads, many documents to few", GOAL);
    Optional<Path> programs = PostgresServer.installed();
    if (programs.isEmpty() || alone) {
      report.line(PostgresServer.MISSING);
    } else {
      postgres(programs.get());
    }
    return report.conclude();
  }

  private PairedRatio nodes() throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("growth");
        NodeUnderTest large = NodeUnderTest.start(directory.path().resolve(MANY));
        NodeUnderTest small = NodeUnderTest.start(directory.path().resolve(FEW))) {
      load(large, many);
      load(small, few);
      rate(large, many, warmUp);
      rate(small, few, warmUp);
      return compare("TapDB", () -> rate(large, many, seconds), () -> rate(small, few, seconds));
    }
  }

  private static void load(NodeUnderTest node, int documents) {
    SplittableRandom random = new SplittableRandom(1);
    for (int from = 0; from < documents; from += BATCH) {
      List<Document> batch =
          IntStream.range(from, Math.min(documents, from + BATCH))
              .mapToObj(id -> new Document("_id", id).append("value", digits(random)))
              .toList();
      node.client().database().collection(COLLECTION).insertMany(batch);
    }
    new NodeDatabase(node.client()).settle();
  }

  private static String digits(SplittableRandom random) {
    byte[] bytes = new byte[DIGITS / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static int anyOf(int documents) {
    return ThreadLocalRandom.current().nextInt(documents);
  }

  private static double rate(NodeUnderTest node, int documents, double span)
      throws InterruptedException {
    TapAsyncCollection<Document> points = node.client().database().async().collection(COLLECTION);
    return ClosedLoop.of(IN_FLIGHT, span)
        .run(
            "point reads",
            () ->
                points
                    .findOne(new Document("_id", anyOf(documents)))
                    .thenApply(Objects::requireNonNull))
        .perSecond();
  }

  private void postgres(Path programs) throws IOException, InterruptedException, SQLException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("postgres");
        PostgresServer server = new PostgresServer(programs, directory.path());
        PostgresClients clients = new PostgresClients(server, IN_FLIGHT)) {
      load(server, MANY, many);
      load(server, FEW, few);
      // PostgreSQL has caches to fill, but nothing to compile
      rate(clients, MANY, many, warmUp / 4);
      compare(
          "PostgreSQL",
          () -> rate(clients, MANY, many, seconds),
          () -> rate(clients, FEW, few, seconds));
    }
  }

  private static void load(PostgresServer server, String table, int rows) throws SQLException {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(
          String.format(
              Locale.ROOT,
              "create table %s as select id,"
                  + " jsonb_build_object('value', rpad('', %d, md5(id::text))) as doc"
                  + " from generate_series(0, %d) id",
              table,
              DIGITS,
              rows - 1));
      statement.execute("alter table " + table + " add primary key (id)");
      statement.execute("vacuum analyze " + table);
      statement.execute("checkpoint");
    }
  }

  private static double rate(PostgresClients clients, String table, int rows, double span)
      throws InterruptedException {
    PostgresClients.Call read =
        statement -> {
          statement.setInt(1, anyOf(rows));
          try (ResultSet found = statement.executeQuery()) {
            if (!found.next() || found.getString(1).isEmpty()) {
              throw new SQLException("a row is missing");
            }
          }
        };
    return clients.rate("select doc from " + table + " where id = ?", read, span);
  }

  private PairedRatio compare(String name, Alternation.Turn large, Alternation.Turn small)
      throws IOException, InterruptedException {
    Alternation rates = new Alternation().with(MANY, large).with(FEW, small).run(pairs);
    PairedRatio ratio = rates.ratio(MANY, FEW);
    report.line(
        String.format(
            Locale.ROOT,
            "%-10s %,8.0f/s with %,d documents, %,8.0f/s with %,d: %s",
            name,
            rates.median(MANY),
            many,
            rates.median(FEW),
            few,
            ratio));
    report.add(
        ratio
            .toDocument(name)
            .append("perSecondWithMany", rates.median(MANY))
            .append("perSecondWithFew", rates.median(FEW)));
    return ratio;
  }
}
