// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.product.Product;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Compares the first runs of reports with those of another build. In its turn, a build gets a new
 * node and runs each report once. Then it gets the collections anew, so that the first runs are
 * repeated with compiled code.
 */
final class FirstRuns {
  private static final String THIS = "this";
  private static final String OTHER = "other";
  private static final String MEAN = "geometric mean";
  private static final List<String> AGES = List.of("new node", "warm node");

  private final Map<String, Table> tables;
  private final List<DashboardQuery> queries;
  private final int memory;

  /** The seconds of both builds, by the name of the row. */
  private final Map<String, Alternation> rows = new LinkedHashMap<>();

  private record OtherBuild(Path launcher) implements Product {
    @Override
    public ChildProcess start(List<String> options) throws IOException {
      return NodeUnderTest.process(launcher.toAbsolutePath().toString(), options, List.of());
    }

    @Override
    public String memoryOption(int megabytes) {
      return TAPDB.memoryOption(megabytes);
    }
  }

  FirstRuns(Map<String, Table> tables, List<DashboardQuery> queries, int memory) {
    this.tables = tables;
    this.queries = queries;
    this.memory = memory;
  }

  void compare(Path launcher, int pairs, Report report) throws IOException, InterruptedException {
    new Alternation()
        .with(THIS, () -> turn(THIS, Product.TAPDB))
        .with(OTHER, () -> turn(OTHER, new OtherBuild(launcher)))
        .run(pairs);
    rows.forEach(
        (name, seconds) -> {
          PairedRatio speed = seconds.ratio(OTHER, THIS);
          report.line(
              String.format(
                  Locale.ROOT,
                  "%-62s %,6.0f ms, the other build %,6.0f ms, speed %s",
                  name,
                  seconds.median(THIS) * 1e3,
                  seconds.median(OTHER) * 1e3,
                  speed));
          report.add(speed.toDocument(name));
          if (name.endsWith(MEAN)) {
            speed.judgeAtLeast(report.targets(), name + ", speed to the other build", 1);
          }
        });
  }

  /** Returns the seconds of all its reports. */
  private double turn(String build, Product product) throws IOException {
    double total = 0;
    try (Side side = new Side(build, product, 1, memory)) {
      for (String age : AGES) {
        for (String name : queries.stream().map(DashboardQuery::collection).distinct().toList()) {
          side.recreate(tables.get(name));
        }
        double[] seconds = new double[queries.size()];
        for (int i = 0; i < seconds.length; i++) {
          seconds[i] = run(side, queries.get(i));
          note(age + ": " + queries.get(i).name(), build, seconds[i]);
          total += seconds[i];
        }
        note(age + ": " + MEAN, build, Comparison.geometricMean(seconds));
      }
    }
    return total;
  }

  private double run(Side side, DashboardQuery report) throws IOException {
    Table table = tables.get(report.collection());
    return Meter.time(
            side, () -> report.query().run(side.collection(table), new SplittableRandom(0)))
        .cost();
  }

  private void note(String row, String build, double seconds) {
    rows.computeIfAbsent(row, _ -> new Alternation()).add(build, seconds);
  }
}
