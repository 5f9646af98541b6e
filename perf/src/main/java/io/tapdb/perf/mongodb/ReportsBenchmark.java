// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Updates;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.bson.RawBsonDocument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the reports of dashboards on one member, in turns with MongoDB, and on DuckDB. */
@Command(
    name = "reports",
    description =
        "Measures reports next to the mongod that TAPDB_MONGOD names, and the DuckDB shell that TAPDB_DUCKDB names.",
    mixinStandardHelpOptions = true)
public final class ReportsBenchmark implements Callable<Integer> {
  private static final double GOAL = 10;
  private static final int UPDATES_PER_SECOND = 400;

  @Option(names = "--alone", description = "without MongoDB")
  private boolean alone;

  @Option(names = "--rows", description = "only the rows with a match of this regular expression")
  private Pattern wanted = Pattern.compile("");

  @Option(names = "--memory", description = "megabytes of the member (default: 6144)")
  private int memory = 6144;

  @Option(
      names = "--launcher",
      description = "another build's tapdb: compares only first runs, with those of that build")
  private Path launcher;

  @Mixin private final Settings settings = new Settings();
  @Mixin private final ReportOptions options = new ReportOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("reports");
    if (launcher == null && !alone && MongoDb.installed().isEmpty()) {
      report.targets().inconclusive(Side.THEIRS, "a comparison", MongoDb.MISSING);
      return report.conclude();
    }
    Map<String, Table> tables =
        Map.of("views", ReportData.views(settings), "orders", ReportData.orders(settings));
    List<DashboardQuery> queries = DashboardQuery.all();
    report.fact("memoryMegabytes", memory);
    if (launcher != null) {
      List<DashboardQuery> chosen =
          queries.stream().filter(query -> wanted.matcher(query.name()).find()).toList();
      new FirstRuns(tables, chosen, memory).compare(launcher, settings.steady().turns(), report);
      return report.conclude();
    }
    report.line(Lines.heading());
    List<Side> sides = new ArrayList<>(List.of(new Side(Side.OURS, Product.TAPDB, 1, memory)));
    if (!alone) {
      sides.add(new Side(Side.THEIRS, MongoDb.installed().orElseThrow(), 1, memory));
    }
    try {
      compare(new Comparison(sides, settings, report), tables, queries);
      for (Side side : sides) {
        report.line(
            String.format(
                Locale.ROOT, "%s: %,.0f MB resident", side.name(), Meter.memory(side).cost()));
      }
    } finally {
      for (Side side : sides) {
        side.close();
      }
    }
    if (DuckDb.installed().isPresent()) {
      showCeiling(
          DuckDb.installed().orElseThrow().seconds(tables.values(), queries), queries, report);
    }
    return report.conclude();
  }

  /** Updates come last, since the sides do not make the same ones. */
  private void compare(
      Comparison comparison, Map<String, Table> tables, List<DashboardQuery> queries)
      throws IOException, InterruptedException {
    Group quiet = new Group("reports", 1, settings);
    Group live = new Group("live", 1, settings);
    List<Row> repeated = new ArrayList<>();
    for (DashboardQuery each : queries) {
      Table table = tables.get(each.collection());
      Measure measure = Measure.repeating(table, 1, each.query()::run);
      quiet
          .add(each.name() + ", first run", Row.Unit.SECONDS, settings.once(), measure)
          .needing(table)
          .withGoal(0);
      repeated.add(
          quiet
              .add(each.name(), Row.Unit.SECONDS, settings.steady(), measure)
              .needing(table)
              .answering(
                  side ->
                      List.of(
                          each.query().answer(side.collection(table), new SplittableRandom(0)))));
      live.add(each.name(), Row.Unit.SECONDS, settings.steady(), besideUpdates(table, measure))
          .needing(table);
    }
    for (Row row : quiet.rows(wanted)) {
      comparison.run(row);
    }
    comparison.judgeMeanSpeed("reports", repeated, GOAL);
    for (Row row : live.rows(wanted)) {
      comparison.run(row);
    }
    comparison.judgeMeanSpeed("live", live.rows(Pattern.compile("")), GOAL / 2);
  }

  private static Measure besideUpdates(Table table, Measure measure) {
    return (side, seconds) -> {
      MongoCollection<RawBsonDocument> collection = side.collection(table);
      Runnable update =
          () ->
              collection.updateOne(
                  table.any(ThreadLocalRandom.current()), Updates.inc("millis", 1));
      OpenLoop updates =
          new OpenLoop(
              UPDATES_PER_SECOND, List.of(new OpenLoop.Request("update", update)), new Latencies());
      try (updates) {
        return measure.turn(side, seconds);
      }
    };
  }

  private static void showCeiling(double[] seconds, List<DashboardQuery> queries, Report report) {
    for (int i = 0; i < seconds.length; i++) {
      report.line(
          String.format(
              Locale.ROOT, "%-62s %7.0f ms", "DuckDB: " + queries.get(i).name(), seconds[i] * 1e3));
    }
    report.line(
        String.format(
            Locale.ROOT,
            "DuckDB: geometric mean %.1f ms",
            Comparison.geometricMean(seconds) * 1e3));
  }
}
