// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.set.TemporaryDirectory;
import io.tapdb.shell.demo.MarketData;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long one client waits for queries, in turns on a node and on PostgreSQL. */
@Command(
    name = "queries",
    description = "Measures queries on one node, next to PostgreSQL with JSONB if it is installed.",
    mixinStandardHelpOptions = true)
public final class QueryBenchmark implements Callable<Integer> {
  private static final int MINUTES = 242;
  private static final double INDEX_GOAL = 1;

  @Option(names = "--parts", split = ",", description = "${COMPLETION-CANDIDATES} (default: all)")
  private Set<Question> parts = EnumSet.allOf(Question.class);

  @Option(names = "--securities", description = "with 242 documents each (default: 5000)")
  private int securities = 5000;

  @Option(names = "--warm-up", description = "seconds of each query that do not count (default: 6)")
  private double warmUp = 6;

  @Option(names = "--pairs", description = "pairs of intervals that are compared (default: 10)")
  private int pairs = 10;

  @Option(names = "--seconds", description = "least length of an interval (default: 0.5)")
  private double seconds = 0.5;

  @Option(names = "--builds", description = "of the index after the queries (default: 3)")
  private int builds = 3;

  @Option(
      names = "--postgres",
      description = "directory with initdb and pg_ctl (default: Debian's)")
  private Path postgres;

  @Option(names = "--alone", description = "leaves PostgreSQL out")
  private boolean alone;

  @Mixin private final ReportOptions options = new ReportOptions();

  private final SplittableRandom random = new SplittableRandom(1);
  private Report report;

  @Override
  public Integer call() throws IOException, SQLException {
    report = options.report("queries");
    Path programs = postgres != null ? postgres : PostgresServer.installed().orElse(null);
    try (TemporaryDirectory directory = TemporaryDirectory.of("queries");
        NodeUnderTest node = NodeUnderTest.start(directory.path())) {
      Database ours = new NodeDatabase(node.client());
      if (programs == null || alone) {
        report.line(PostgresServer.MISSING);
        measure(List.of(ours));
      } else {
        withPostgres(ours, programs);
      }
    }
    return report.conclude();
  }

  private void withPostgres(Database ours, Path programs) throws IOException, SQLException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("postgres");
        PostgresServer server = new PostgresServer(programs, directory.path());
        Connection connection = server.connect()) {
      report.line("next to PostgreSQL " + connection.getMetaData().getDatabaseProductVersion());
      measure(List.of(ours, new PostgresDatabase(connection)));
    }
  }

  private void measure(List<Database> sides) {
    double[][] building = new double[sides.size()][1];
    for (int side = 0; side < sides.size(); side++) {
      load(sides.get(side));
      building[side][0] = millisToIndex(sides.get(side));
    }
    note("build the first index", building, OptionalDouble.empty());
    parts.forEach(question -> measure(question, sides));
    if (builds > 0) {
      rebuild(sides);
    }
  }

  private void rebuild(List<Database> sides) {
    double[][] millis = new double[sides.size()][builds];
    for (int build = 0; build < builds; build++) {
      for (int side = 0; side < sides.size(); side++) {
        sides.get(side).dropIndex();
        millis[side][build] = millisToIndex(sides.get(side));
      }
    }
    note("build an index", millis, OptionalDouble.of(INDEX_GOAL));
  }

  private static double millisToIndex(Database side) {
    long from = System.nanoTime();
    side.index();
    double millis = (System.nanoTime() - from) / 1e6;
    side.settle();
    return millis;
  }

  private void measure(Question question, List<Database> sides) {
    List<Long> answers = sides.stream().map(side -> side.ask(question, 1)).distinct().toList();
    if (answers.size() != 1 || answers.getFirst() == 0) {
      throw new IllegalStateException(question.text() + " has the answers " + answers);
    }
    double[][] millis = new double[sides.size()][pairs];
    for (int side = 0; side < sides.size(); side++) {
      // PostgreSQL has caches to fill, but nothing to compile
      var unused = millis(sides.get(side), question, side == 0 ? warmUp : seconds);
    }
    for (int pair = 0; pair < pairs; pair++) {
      for (int side = 0; side < sides.size(); side++) {
        millis[side][pair] = millis(sides.get(side), question, seconds);
      }
    }
    note(question.text(), millis, question.goal());
  }

  private void load(Database side) {
    MarketData prices = new MarketData(securities * MINUTES);
    List<BsonDocument> all = new ArrayList<>();
    while (prices.hasNext()) {
      List<BsonDocument> day = Stream.generate(prices::next).limit(MINUTES).toList();
      all.add(
          new BsonDocument("id", day.getFirst().get("SecurityID"))
              .append("sector", new BsonInt32(all.size() % Question.SECTORS)));
      side.insert("prices", day);
    }
    side.insert("securities", all);
  }

  /** The mean time of a query that is repeated for so long, about random securities. */
  private double millis(Database side, Question question, double forSeconds) {
    long from = System.nanoTime();
    int asked = 0;
    long nanos;
    do {
      var unused = side.ask(question, random.nextInt(securities));
      asked++;
      nanos = System.nanoTime() - from;
    } while (nanos < forSeconds * 1e9);
    return nanos / 1e6 / asked;
  }

  private void note(String name, double[][] millis, OptionalDouble goal) {
    Document finding = new Document("name", name).append("millis", median(millis[0]));
    String line = String.format(Locale.ROOT, "%-46s %9.2f ms", name, median(millis[0]));
    String target = name + ", speed to PostgreSQL";
    if (millis.length > 1) {
      PairedRatio speed = new PairedRatio();
      for (int pair = 0; pair < millis[0].length; pair++) {
        speed.add(millis[1][pair], millis[0][pair]);
      }
      finding.append("postgresMillis", median(millis[1])).append("speed", speed.median());
      line +=
          String.format(Locale.ROOT, ", PostgreSQL %9.2f ms, speed %s", median(millis[1]), speed);
      goal.ifPresent(min -> speed.judgeAtLeast(report.targets(), target, min));
    } else if (goal.isPresent() && !alone) {
      report.targets().inconclusive(target, "at least " + goal.getAsDouble(), "no PostgreSQL");
    }
    report.line(line);
    report.add(finding);
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }
}
