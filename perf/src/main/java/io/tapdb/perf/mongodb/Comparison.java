// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.product.Answer;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Runs the rows of a group on its sides, reports them and judges their goals. */
final class Comparison {
  private final List<Side> sides;
  private final Settings settings;
  private final Report report;
  private final Map<Row, Outcome> outcomes = new HashMap<>();
  private boolean hasWarmedUp;

  /** The sides begin with TapDB, if it takes part. */
  Comparison(List<Side> sides, Settings settings, Report report) {
    this.sides = sides;
    this.settings = settings;
    this.report = report;
  }

  void run(Row row) throws IOException, InterruptedException {
    for (Side side : sides) {
      for (Data data : row.needs()) {
        side.provide(data);
      }
    }
    row.answers().ifPresent(answers -> compareAnswers(row, answers));
    if (row.pace().warmUp() > 0) {
      // TapDB last, so that it gets no rest between a long warm-up and its first turn
      for (Side side : sides.reversed()) {
        row.measure().turn(side, settings.warmUp(side, row.pace(), !hasWarmedUp));
      }
      hasWarmedUp = true;
    }
    Outcome outcome = Outcome.of(row, sides);
    outcomes.put(row, outcome);
    report.line(Lines.result(row, outcome));
    outcome.notes().forEach(note -> report.line("    " + note));
    report.add(Lines.finding(row, outcome));
    outcome.speed().ifPresent(speed -> judge(row, speed, outcome));
    if (outcome.costs().has(Side.OURS)) {
      row.baseline().ifPresent(baseline -> judgeShare(row, baseline));
    }
  }

  /** Reports the mean of the rows that both sides have run, and judges it if those are all. */
  void judgeMeanP99(Group group, double goal) {
    List<Row> rows = group.rowsWithP99Goal();
    double[] ratios =
        rows.stream()
            .map(outcomes::get)
            .filter(outcome -> outcome != null && outcome.speed().isPresent())
            .mapToDouble(outcome -> outcome.p99s().ratio(Side.OURS, Side.THEIRS).median())
            .toArray();
    if (ratios.length == 0) {
      return;
    }
    double mean = geometricMean(ratios);
    String name = group.name() + ": p99 to MongoDB's, geometric mean";
    report.line(String.format(Locale.ROOT, "%s of %d rows: %.3f", name, ratios.length, mean));
    if (ratios.length == rows.size()) {
      report.targets().atMost(name, goal, mean, "");
    }
  }

  /** The same for the speeds of some rows. */
  void judgeMeanSpeed(String name, List<Row> rows, double goal) {
    List<Outcome> ran = rows.stream().map(outcomes::get).filter(Objects::nonNull).toList();
    for (Side side : ran.isEmpty() ? List.<Side>of() : sides) {
      double[] costs = ran.stream().mapToDouble(each -> each.costs().median(side.name())).toArray();
      report.line(
          String.format(
              Locale.ROOT,
              "%s: geometric mean of %s %.1f ms",
              name,
              side.name(),
              geometricMean(costs) * 1e3));
    }
    double[] speeds =
        ran.stream()
            .flatMap(each -> each.speed().stream())
            .mapToDouble(PairedRatio::median)
            .toArray();
    if (speeds.length == rows.size()) {
      report.targets().atLeast(name + ": speed, geometric mean", goal, geometricMean(speeds), "");
    }
  }

  static double geometricMean(double[] values) {
    return Math.exp(Arrays.stream(values).map(Math::log).sum() / values.length);
  }

  private void compareAnswers(Row row, Function<Side, List<Answer>> asked) {
    List<List<Answer>> answers = sides.stream().map(asked).distinct().toList();
    long found = answers.getFirst().stream().mapToLong(Answer::rows).sum();
    boolean agree = answers.size() == 1;
    report
        .targets()
        .condition(
            row.name() + ", the same answer",
            agree && found > 0,
            agree ? "rows: " + found : answers.toString());
  }

  private void judge(Row row, PairedRatio speed, Outcome outcome) {
    speed.judgeAtLeast(report.targets(), row.name(), row.goal());
    if (row.judgesP99()) {
      outcome
          .p99s()
          .ratio(Side.OURS, Side.THEIRS)
          .judgeAtMost(report.targets(), row.name() + ", p99 to MongoDB's", 1);
    }
  }

  private void judgeShare(Row row, Row.Baseline baseline) {
    PairedRatio share =
        outcomes.get(baseline.row()).costs().ratioTo(outcomes.get(row).costs(), Side.OURS);
    String name = row.name() + ", as a share of TapDB's in [" + baseline.row().name() + "]";
    report.line(name + ": " + share);
    report.add(share.toDocument(name));
    baseline.share().ifPresent(min -> share.judgeAtLeast(report.targets(), name, min));
  }
}
