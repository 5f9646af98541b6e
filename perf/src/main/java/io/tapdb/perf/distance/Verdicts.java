// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.distance;

import io.tapdb.harness.lab.Crossing;
import io.tapdb.harness.lab.Line;
import io.tapdb.harness.load.Targets;
import io.tapdb.perf.load.Report;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/** Prints the measurements of each row, and judges those of TapDB. */
final class Verdicts {
  static final String ALONE = "write: alone";
  static final String BESIDE_SYNC = "write: beside an initial sync";

  private static final double MAX_COST = 1.2;
  private static final double MAX_SHARE_OF_BYTES = 0.8;
  private static final double MIN_SHARE_OF_TCP = 0.8;
  private static final double MAX_TRIPS = 1.2;

  private final Report report;

  Verdicts(Report report) {
    this.report = report;
  }

  /** Prints a row of one product. */
  void show(String name, String product, Line line, Crossing it) {
    String ideal =
        line.megabits() == 0
            ? ""
            : text("; the line needs %.1f s", it.needed() / line.bytesPerSecond());
    report.line(
        text("%-62s %-8s", name, product)
            + text("%s%.1f s", it.hasEnded() ? "" : "NOT ENDED after ", it.seconds())
            + text(", %.1f MB, %.2f of the bytes needed%s", it.received() / 1e6, it.cost(), ideal));
    report.add(
        new Document("name", name)
            .append("product", product)
            .append("ended", it.hasEnded())
            .append("seconds", it.seconds())
            .append("flowingSeconds", it.flowingSeconds())
            .append("receivedBytes", it.received())
            .append("neededBytes", it.needed())
            .append("cores", new Document(it.cores())));
  }

  /** Prints the rate of a crossing, and who has used the processors. */
  void showRate(Crossing it, Crossing tcp) {
    String cores =
        it.cores().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(each -> text("%s %.2f", each.getKey(), each.getValue()))
            .collect(Collectors.joining(", "));
    String speed =
        it.hasEnded()
            ? text(": %.0f Mbit/s, %.2f of plain TCP", rate(it) * 8e-6, rate(it) / rate(tcp))
            : "";
    report.line(text("    flowing for %.1f s%s; cores: %s", it.flowingSeconds(), speed, cores));
  }

  private static double rate(Crossing it) {
    return it.needed() / it.flowingSeconds();
  }

  /**
   * Judges a row of TapDB.
   *
   * @param yardstick plain TCP for a long row, else MongoDB; null if it was not measured
   */
  void judge(Row row, Crossing ours, @Nullable Crossing yardstick) {
    Targets targets = report.targets();
    String name = row.name();
    if (!ours.hasEnded()) {
      targets.condition(name + ": ends", false, text("not after %.0f s", ours.seconds()));
      return;
    }
    if (row.kind() == Row.Kind.NARROW) {
      targets.atMost(name + ": bytes", MAX_COST, ours.cost(), " of those needed");
    }
    if (yardstick == null) {
      if (row.isForBoth()) {
        targets.inconclusive(name, "a comparison", "nothing to compare with was measured");
      }
      return;
    }
    switch (row.kind()) {
      case NARROW -> targets.atMost(name + ": time", yardstick.seconds(), ours.seconds(), " s");
      case BYTES ->
          targets.atMost(name, MAX_SHARE_OF_BYTES, ours.cost() / yardstick.cost(), " of MongoDB's");
      case LONG ->
          targets.atLeast(name, MIN_SHARE_OF_TCP, rate(ours) / rate(yardstick), " of plain TCP");
    }
  }

  void showWrites(String product, Line line, DistantWrites.Result it) {
    report.line(text("%-62s %-8s%.1f ms", "write: without delay", product, it.near().median()));
    showWrite(ALONE, product, line, it.alone(), it.near());
    showWrite("write: beside plain TCP", product, line, it.besideTcp(), it.near());
    showWrite(BESIDE_SYNC, product, line, it.besideSync(), it.near());
    show("write: that initial sync", product, line, it.sync());
  }

  private void showWrite(
      String name,
      String product,
      Line line,
      DistantWrites.Latency it,
      DistantWrites.Latency near) {
    double trips = trips(line, it, near);
    report.line(
        text("%-62s %-8s%.1f ms, %.2f round trips more", name, product, it.median(), trips)
            + text("; p99 %.1f ms of %d writes", it.p99(), it.writes()));
    report.add(
        new Document("name", name)
            .append("product", product)
            .append("medianMillis", it.median())
            .append("p99Millis", it.p99())
            .append("roundTrips", trips));
  }

  void judgeWrites(Line line, DistantWrites.Result it) {
    String unit = " round trips more";
    report.targets().atMost(ALONE, MAX_TRIPS, trips(line, it.alone(), it.near()), unit);
    report.targets().atMost(BESIDE_SYNC, MAX_TRIPS, trips(line, it.besideSync(), it.near()), unit);
    report
        .targets()
        .condition(
            BESIDE_SYNC + ": that ends", it.sync().hasEnded(), text("%.1f s", it.sync().seconds()));
  }

  private static double trips(Line line, DistantWrites.Latency it, DistantWrites.Latency near) {
    return (it.median() - near.median()) / line.roundTripMillis();
  }

  /** Notes a row that could not be measured. */
  synchronized void failed(String name, String product, Exception why) {
    report.line(text("%-62s %-8sFAILED: %s", name, product, why));
    if (why.getCause() != null) {
      report.line("    because of " + why.getCause());
    }
    report
        .targets()
        .condition(name + ": runs on " + product, false, why.getClass().getSimpleName());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on this class path
  private static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
