// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Report;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * A set whose secondaries apply entries at a limited rate, under unthrottled writers: one run
 * without flow control, then one for each strategy and target lag.
 */
final class ThrottledSet {
  private static final int WRITERS = 32;
  private static final int MAJORITY = 2;

  /**
   * If the writers reach less than this fraction of the apply rate, they put no pressure on the
   * secondaries.
   */
  private static final double PRESSED = 1.5;

  /**
   * The duration of the runs.
   *
   * @param apply entries per second that secondaries apply
   * @param seconds duration of a run
   * @param settle seconds at its start that are not evaluated
   * @param warmUp seconds before the first run
   */
  record Plan(int apply, int seconds, int settle, double warmUp) {}

  private final TestCluster set;
  private final int primary;
  private final TapCollection<Document> collection;
  private final Report report;
  private final Plan plan;

  ThrottledSet(TestCluster set, TapClient client, Report report, Plan plan) {
    this.set = set;
    this.primary = set.primary();
    this.collection = client.database("test").collection("flow");
    this.report = report;
    this.plan = plan;
  }

  /** All runs, each reported and evaluated as soon as possible. */
  List<FlowRun> run(List<Integer> targets) {
    set.parameter("enableFlowControl", false);
    try (BusyClients clients = writers()) {
      clients.runFor(plan.warmUp());
    }
    List<FlowRun> runs = new ArrayList<>();
    // a short run is enough to see how fast the lag grows
    FlowRun off = run(new FlowRun(FlowRun.OFF, 0, plan.settle() / 3), plan.settle());
    runs.add(off);
    if (off.perSecond() < PRESSED * plan.apply()) {
      String found = Math.round(off.perSecond()) + "/s without flow control";
      report.targets().inconclusive("flow control has something to do", "many more writes", found);
    }
    for (int target : targets) {
      FlowRun classic = run(new FlowRun("classic", target, plan.settle()), plan.seconds());
      FlowRun smooth = run(new FlowRun("smooth", target, plan.settle()), plan.seconds());
      smooth.judge(report.targets(), classic, plan.apply());
      runs.add(classic);
      runs.add(smooth);
    }
    return runs;
  }

  private BusyClients writers() {
    String pad = "x".repeat(100);
    return new BusyClients(WRITERS, () -> collection.insertOne(new Document("pad", pad)));
  }

  private FlowRun run(FlowRun run, int seconds) {
    set.awaitEqual();
    if (!run.strategy().equals(FlowRun.OFF)) {
      set.parameter("flowControlStrategy", run.strategy());
      set.parameter("flowControlTargetLagSeconds", run.targetSeconds());
      set.parameter("enableFlowControl", true);
    }
    throttle(
        new Document("mode", "alwaysOn")
            .append("data", new Document("opsPerSecond", plan.apply())));
    try (BusyClients clients = writers()) {
      watch(run, seconds, clients);
    }
    if (set.primary() != primary) {
      throw new IllegalStateException("the primary has changed, so the run is inconclusive");
    }
    // resets what flow control has learnt, and lets the secondaries catch up
    set.parameter("enableFlowControl", false);
    throttle(new Document("mode", "off"));
    report.add(run.toDocument());
    run.lines().forEach(report::line);
    return run;
  }

  private void watch(FlowRun run, int seconds, BusyClients clients) {
    LagSampler watch =
        new LagSampler(
            set,
            (second, others, own) -> {
              double lag = LagSeries.ofMajority(MAJORITY, others, own);
              run.add(new FlowRun.Sample(second, lag, reportedLag(), clients.done()));
            });
    try {
      clients.runFor(run.settleSeconds());
      long before = applied();
      clients.newLatencies();
      double judged = seconds - run.settleSeconds();
      clients.runFor(judged);
      double perSecond = (applied() - before) / judged / (set.size() - 1);
      run.ended(new FlowRun.Result(clients.slots(), clients.newLatencies(), perSecond));
    } finally {
      watch.close();
    }
    watch.failures().forEach(report::line);
    watch.judge(report.targets(), run.name());
  }

  private void throttle(Document how) {
    for (int i = 0; i < set.size(); i++) {
      if (i != primary) {
        Document command = new Document("configureFailPoint", "throttleOplogApplication");
        command.putAll(how);
        set.admin(i, command);
      }
    }
  }

  /** Number of inserts applied by all secondaries together. */
  private long applied() {
    long sum = 0;
    for (int i = 0; i < set.size(); i++) {
      if (i != primary) {
        sum += section(i, "opcountersRepl").getLong("insert");
      }
    }
    return sum;
  }

  private double reportedLag() {
    return section(primary, "flowControl").getLong("lagMillis") / 1000.0;
  }

  private Document section(int member, String name) {
    Document only = new Document("serverStatus", 1).append("none", 1).append(name, 1);
    return set.admin(member, only).get(name, Document.class);
  }
}
