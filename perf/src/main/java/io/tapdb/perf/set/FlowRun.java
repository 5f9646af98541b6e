// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.load.Targets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/** The samples of one run, evaluated after the writes have settled. */
final class FlowRun {
  static final String OFF = "off";
  private static final int REPORT_EVERY_SECONDS = 5;
  private static final double MIN_USED_PERCENT = 90;

  /**
   * One sample.
   *
   * @param lag majority lag in seconds, computed from the members' own status
   * @param reported the lag that flow control reports
   * @param written number of writes so far
   */
  record Sample(double second, double lag, double reported, long written) {}

  /**
   * The final results of writers and secondaries.
   *
   * @param slots writes in each tenth of a second, from the beginning
   * @param latencies latencies of the evaluated writes
   * @param applied writes per second that a secondary applied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Result(int[] slots, Histogram latencies, double applied) {}

  private final String strategy;
  private final int targetSeconds;
  private final int settleSeconds;
  private final List<Sample> looks = new ArrayList<>();
  private Result result = new Result(new int[0], new Histogram(3), 0);

  /** A run with that strategy; without one, the target is 0. */
  FlowRun(String strategy, int targetSeconds, int settleSeconds) {
    this.strategy = strategy;
    this.targetSeconds = targetSeconds;
    this.settleSeconds = settleSeconds;
  }

  synchronized void add(Sample look) {
    looks.add(look);
  }

  void ended(Result all) {
    result = all;
  }

  String strategy() {
    return strategy;
  }

  int targetSeconds() {
    return targetSeconds;
  }

  int settleSeconds() {
    return settleSeconds;
  }

  String name() {
    return targetSeconds == 0 ? strategy : strategy + ", target " + targetSeconds + " s";
  }

  synchronized List<Sample> looks() {
    return List.copyOf(looks);
  }

  /** Writes per second, for each tenth of a second from the beginning. */
  double[] pace() {
    return Arrays.stream(result.slots())
        .asDoubleStream()
        .map(each -> each * BusyClients.SLOTS_PER_SECOND)
        .toArray();
  }

  private double[] judgedPace() {
    double[] all = pace();
    int from = Math.min(settleSeconds * BusyClients.SLOTS_PER_SECOND, all.length);
    return Arrays.copyOfRange(all, from, all.length);
  }

  double perSecond() {
    return Arrays.stream(judgedPace()).average().orElse(0);
  }

  /** Standard deviation of the throughput in tenths of a second. */
  double deviation() {
    double mean = perSecond();
    double squares = Arrays.stream(judgedPace()).map(each -> (each - mean) * (each - mean)).sum();
    return Math.sqrt(squares / Math.max(1, judgedPace().length));
  }

  /** The maximum over the evaluated samples; NaN, which misses every target, if there are none. */
  double max(ToDoubleFunction<Sample> figure) {
    return looks().stream()
        .filter(each -> each.second() >= settleSeconds)
        .mapToDouble(figure)
        .max()
        .orElse(Double.NaN);
  }

  /**
   * Compares a run of the smooth strategy with its targets.
   *
   * @param classic the same run with the classic strategy
   * @param apply maximum rate at which a secondary may apply entries
   */
  void judge(Targets targets, FlowRun classic, int apply) {
    targets.below(name() + ": most lag of a majority", targetSeconds, max(Sample::lag), " s");
    double used = 100 * result.applied() / apply;
    targets.atLeast(name() + ": of what secondaries can apply", MIN_USED_PERCENT, used, " %");
    double others = classic.deviation();
    targets.below(name() + ": deviation compared with classic", others, deviation(), "/s");
  }

  Document toDocument() {
    return new Document("name", name())
        .append("perSecond", Math.round(perSecond()))
        .append("appliedPerSecond", Math.round(result.applied()))
        .append("deviationPer100ms", Math.round(deviation()))
        .append("mostLagSeconds", max(Sample::lag))
        .append("mostLagToldSeconds", max(Sample::reported))
        .append("writeP99Millis", p99Millis())
        .append(
            "looks",
            looks().stream()
                .map(
                    each ->
                        new Document("second", each.second())
                            .append("lag", each.lag())
                            .append("written", each.written()))
                .toList());
  }

  private double p99Millis() {
    return result.latencies().getValueAtPercentile(99) / 1e6;
  }

  /** The results in one line, and their course in two more. */
  List<String> lines() {
    String figures =
        String.format(
            Locale.ROOT,
            "%-22s %6.0f writes/s, deviation of 100 ms %5.0f/s, applied %5.0f/s; lag most %5.2f s"
                + " (reported %5.2f s); write p99 %7.1f ms",
            name(),
            perSecond(),
            deviation(),
            result.applied(),
            max(Sample::lag),
            max(Sample::reported),
            p99Millis());
    StringBuilder lags = new StringBuilder("    lag, s, every 5 s:     ");
    StringBuilder paces = new StringBuilder("    writes/s, every 5 s:   ");
    Sample before = new Sample(0, 0, 0, 0);
    for (Sample look : looks()) {
      double span = look.second() - before.second();
      if (span >= REPORT_EVERY_SECONDS - 0.1) {
        lags.append(String.format(Locale.ROOT, "%7.1f", look.lag()));
        double pace = (look.written() - before.written()) / span;
        paces.append(String.format(Locale.ROOT, "%7.0f", pace));
        before = look;
      }
    }
    return List.of(figures, lags.toString(), paces.toString());
  }
}
