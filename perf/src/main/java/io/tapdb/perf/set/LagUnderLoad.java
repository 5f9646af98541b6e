// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.LoadResult;
import io.tapdb.harness.load.Targets;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Report;
import java.io.IOException;
import java.util.Locale;
import org.bson.Document;

/**
 * Measures the lag of the members by stage, under the maximum load of inserts that do not wait for
 * them.
 */
record LagUnderLoad(Report report, int inFlight, double seconds) {
  private static final String NAME = "full load, w: 1: ";
  private static final double EQUAL_WITHIN_SECONDS = 5;

  /** With more idle time the load was too low to prove that the members keep up. */
  private static final double MAX_IDLE_PERCENT = 10;

  /** Measures and evaluates the lag; returns the insert rate of the primary. */
  LoadResult run(TestCluster set, TapClient client, CpuCost bill)
      throws IOException, InterruptedException {
    // without flow control, so that the members keep up on their own
    set.parameter("enableFlowControl", false);
    InsertLoad load = new InsertLoad(client, TapWriteConcern.W1, "lag");
    LagSeries series = new LagSeries();
    bill.begin();
    LoadResult measured;
    LagSampler watch = new LagSampler(set, series);
    try {
      measured =
          new ClosedLoop(inFlight, new ClosedLoop.Seconds(0), new ClosedLoop.Seconds(seconds))
              .run("set, w: 1, " + inFlight, load::insert);
    } finally {
      watch.close();
    }
    long ended = System.nanoTime();
    Document costs = bill.end(measured.operations());
    report.line(measured.toString());
    report.line(CpuCost.line(costs));
    series.lines().forEach(report::line);
    watch.failures().forEach(report::line);
    double equalAfter = awaitEqual(report, set, ended);
    set.parameter("enableFlowControl", true);
    Document finding = measured.toDocument();
    finding.putAll(costs);
    report.add(
        finding
            .append("grows", series.grows())
            .append("equalAfterSeconds", equalAfter)
            .append("lag", series.samples()));
    watch.judge(report.targets(), "full load, w: 1");
    judge(series.grows(), equalAfter, costs.getDouble("idlePercent"));
    return measured;
  }

  private void judge(boolean grows, double equalAfter, double idlePercent) {
    Targets targets = report.targets();
    String found = grows ? "grows" : "does not grow";
    targets.judge(NAME + "the lag of each stage", "does not grow", !grows, found);
    targets.atMost(NAME + "all members equal after", EQUAL_WITHIN_SECONDS, equalAfter, " s");
    targets.atMost(NAME + "idle share of the machine", MAX_IDLE_PERCENT, idlePercent, " %");
  }

  /** Waits until all members have the same data, and prints how long that took. */
  static double awaitEqual(Report report, TestCluster set, long sinceNanos) {
    set.awaitEqual();
    double took = (System.nanoTime() - sinceNanos) / 1e9;
    report.line(String.format(Locale.ROOT, "    all members equal %.2f s after the end", took));
    return took;
  }
}
