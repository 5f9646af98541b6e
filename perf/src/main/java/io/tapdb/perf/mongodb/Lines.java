// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.load.PairedRatio;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;

/** How rows and their outcomes are written down. */
final class Lines {
  private static final String COLUMNS = "%-62s %10s %10s %21s %21s  %s";

  private Lines() {}

  static String threads(int count) {
    return count == 1 ? "1 thread" : count + " threads";
  }

  static String goal(Row row) {
    return String.format(Locale.ROOT, "%-62s %.1f", row.name(), row.goal());
  }

  static String heading() {
    return String.format(
        Locale.ROOT, COLUMNS, "", Side.OURS, Side.THEIRS, "CPU an operation", "p99", "speed");
  }

  static String result(Row row, Outcome outcome) {
    Function<Sample, String> cost = sample -> cost(row.unit(), sample.cost());
    return String.format(
            Locale.ROOT,
            COLUMNS,
            row.name(),
            outcome.median(Side.OURS).map(cost).orElse(""),
            outcome.median(Side.THEIRS).map(cost).orElse(""),
            times(outcome, Sample::cpuSeconds),
            row.unit() == Row.Unit.PER_SECOND || row.judgesP99()
                ? times(outcome, Sample::p99Seconds)
                : "",
            outcome.speed().map(PairedRatio::toString).orElse(""))
        .stripTrailing();
  }

  static Document finding(Row row, Outcome outcome) {
    Document finding =
        outcome
            .speed()
            .map(speed -> speed.toDocument(row.name()))
            .orElseGet(() -> new Document("name", row.name()))
            .append("goal", row.goal());
    for (String side : outcome.costs().sides()) {
      finding.append(side, figures(row.unit(), outcome.median(side).orElseThrow()));
    }
    return finding;
  }

  private static Document figures(Row.Unit unit, Sample sample) {
    return switch (unit) {
      case PER_SECOND ->
          new Document("perSecond", 1 / sample.cost())
              .append("cpuSeconds", sample.cpuSeconds())
              .append("p99Seconds", sample.p99Seconds());
      case SECONDS ->
          new Document("seconds", sample.cost())
              .append("cpuSeconds", sample.cpuSeconds())
              .append("p99Seconds", sample.p99Seconds());
      case MEGABYTES -> new Document("megabytes", sample.cost());
    };
  }

  private static String cost(Row.Unit unit, double cost) {
    return switch (unit) {
      case PER_SECOND -> String.format(Locale.ROOT, "%,.0f/s", 1 / cost);
      case SECONDS -> time(cost);
      case MEGABYTES -> String.format(Locale.ROOT, "%,.0f MB", cost);
    };
  }

  private static String times(Outcome outcome, ToDoubleFunction<Sample> figure) {
    return Stream.of(Side.OURS, Side.THEIRS)
        .filter(outcome.costs()::has)
        .mapToDouble(side -> figure.applyAsDouble(outcome.median(side).orElseThrow()))
        .filter(Double::isFinite)
        .mapToObj(Lines::time)
        .collect(Collectors.joining(" / "));
  }

  private static String time(double seconds) {
    if (seconds < 1e-3) {
      return String.format(Locale.ROOT, "%.0f us", seconds * 1e6);
    }
    return seconds < 1
        ? String.format(Locale.ROOT, "%.2f ms", seconds * 1e3)
        : String.format(Locale.ROOT, "%.2f s", seconds);
  }
}
