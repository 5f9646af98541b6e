// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures TapDB and MongoDB in turns, through the same driver and with the same memory. */
@Command(
    name = "mongodb",
    description =
        "Measures reads, writes, loads, memory and failover, next to the mongod that TAPDB_MONGOD names.",
    mixinStandardHelpOptions = true)
public final class MongoDbBenchmark implements Callable<Integer> {
  private enum Choice {
    TAPDB,
    MONGODB
  }

  @Option(
      names = "--rows",
      paramLabel = "REGEX",
      description = "only the rows whose name contains a match (default: all)")
  private Pattern rows = Pattern.compile("");

  @Option(
      names = "--list",
      description = "prints the rows with their goals instead of running them")
  private boolean list;

  @Option(names = "--sides", split = ",", description = "${COMPLETION-CANDIDATES} (default: both)")
  private Set<Choice> choices = EnumSet.allOf(Choice.class);

  @Option(names = "--memory", description = "megabytes of each member (default: 3072)")
  private int memory = 3072;

  @Mixin private final Settings settings = new Settings();
  @Mixin private final ReportOptions options = new ReportOptions();

  static List<Group> groups(Settings settings) {
    return List.of(
        YoungRows.node(settings),
        YoungRows.set(settings),
        DocumentRows.small(settings),
        DocumentRows.large(settings),
        PriceRows.group(settings),
        OrderRows.group(settings),
        QueueRows.group(settings),
        DocumentRows.big(settings),
        CacheRows.growing(settings),
        CacheRows.large(settings),
        SharedRows.group(settings),
        PriceRows.growing(settings),
        ScanRows.group(settings),
        ScriptRows.group(settings),
        SetRows.group(settings),
        FailureRows.group(settings),
        LifeRows.group(settings),
        // last, since it turns off the optimising compiler of this process
        NeighbourRows.group(settings));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("mongodb");
    List<Group> groups =
        groups(settings).stream().filter(group -> !group.rows(rows).isEmpty()).toList();
    if (groups.isEmpty()) {
      report.targets().condition("--rows matches a row of --list", false, rows.pattern());
    } else if (list) {
      groups.forEach(group -> group.rows(rows).forEach(row -> report.line(Lines.goal(row))));
    } else if (choices.contains(Choice.MONGODB) && MongoDb.installed().isEmpty()) {
      report.targets().inconclusive(Side.THEIRS, "a comparison", MongoDb.MISSING);
    } else {
      report.fact("memoryMegabytes", memory);
      report.line(Lines.heading());
      for (Group group : groups) {
        measure(group, report);
      }
    }
    return report.conclude();
  }

  /** A failure ends only its group, since a whole run takes long. */
  private void measure(Group group, Report report) throws IOException, InterruptedException {
    List<Side> sides = choices.stream().sorted().map(choice -> side(choice, group)).toList();
    Comparison comparison = new Comparison(sides, settings, report);
    try {
      for (Row row : group.rows(rows)) {
        comparison.run(row);
      }
      group.meanP99Goal().ifPresent(goal -> comparison.judgeMeanP99(group, goal));
    } catch (IOException | RuntimeException failed) {
      failed.printStackTrace(System.err);
      report.targets().condition(group.name() + ": all rows run", false, failed.toString());
    } finally {
      for (Side side : sides) {
        side.close();
      }
    }
  }

  private Side side(Choice choice, Group group) {
    int megabytes = group.memory().orElse(memory);
    return switch (choice) {
      case TAPDB ->
          new Side(
              Side.OURS,
              Product.TAPDB,
              group.members(),
              megabytes,
              group.runsJavaScript() ? new String[] {"--javascript"} : new String[0]);
      case MONGODB ->
          new Side(Side.THEIRS, MongoDb.installed().orElseThrow(), group.members(), megabytes);
    };
  }
}
