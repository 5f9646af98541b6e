// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.load.Targets;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.bson.Document;

/**
 * A primary left alone with an arbiter, under {@code w: 1} writes. Nothing is committed any more,
 * so it has to keep all newer versions. Its heap is small, so that a short run writes more than
 * fits.
 */
record LonePrimary(Report report, double warmUp, double aloneSeconds) {
  private static final int WRITERS = 64;
  private static final int HEAP_MEGABYTES = 384;
  private static final int CACHE_MEGABYTES = 64;
  private static final int DOCUMENT_KILOBYTES = 1;
  private static final int PARTS = 4;
  private static final double MAX_REFERENCE_SECONDS = 15;
  private static final double MIN_PERCENT = 90;
  private static final double MAX_GROWTH_PERCENT = 20;
  private static final String NAME = "arbiter set without its secondary: ";

  /** One sample per second; memory in megabytes. */
  private record Second(double writes, long resident, long heap) {}

  void run() throws IOException {
    SetShape shape = SetShape.of(3).withArbiter().withMemory(HEAP_MEGABYTES, CACHE_MEGABYTES);
    try (TemporaryDirectory directory = TemporaryDirectory.of("flow");
        TestCluster set = TestCluster.start(directory.path(), shape);
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      InsertLoad load = new InsertLoad(client, TapWriteConcern.W1, "flow");
      try (BusyClients clients = new BusyClients(WRITERS, () -> load.insert().join())) {
        measure(set, clients);
      }
    }
  }

  private void measure(TestCluster set, BusyClients clients) throws IOException {
    int primary = set.primary();
    clients.runFor(warmUp);
    double whole = clients.rate(referenceSeconds());
    // the arbiter is the last member; the other two have data
    set.process(1 - primary).kill();
    double before = withoutFlowControl(set, clients);
    List<Second> seconds = new ArrayList<>();
    for (int i = 0; i < Math.max(PARTS, aloneSeconds); i++) {
      double writes = clients.rate(1);
      long resident = set.process(primary).residentBytes() >> 20;
      Document memory =
          set.admin(primary, new Document("serverStatus", 1)).get("mem", Document.class);
      seconds.add(new Second(writes, resident, memory.getInteger("heapUsed")));
    }
    double after = withoutFlowControl(set, clients);
    conclude(whole, (before + after) / 2, seconds);
  }

  private double referenceSeconds() {
    return Math.min(MAX_REFERENCE_SECONDS, aloneSeconds / PARTS);
  }

  private double withoutFlowControl(TestCluster set, BusyClients clients) {
    set.parameter("enableFlowControl", false);
    double rate = clients.rate(referenceSeconds() / 2);
    set.parameter("enableFlowControl", true);
    return rate;
  }

  private void conclude(double whole, double free, List<Second> seconds) {
    double alone = later(seconds).stream().mapToDouble(Second::writes).average().orElseThrow();
    report.line(
        String.format(
            Locale.ROOT,
            "arbiter set, w: 1: %,.0f writes/s; without its secondary %,.0f/s, and %,.0f/s with"
                + " flow control off",
            whole,
            alone,
            free));
    List<List<Second>> quarters = quarters(seconds);
    List<Double> resident =
        quarters.stream()
            .map(each -> each.stream().mapToLong(Second::resident).average().orElseThrow())
            .toList();
    // the minimum is reached after a garbage collection
    List<Long> heap =
        quarters.stream()
            .map(each -> each.stream().mapToLong(Second::heap).min().orElseThrow())
            .toList();
    report.line("    resident, MB, by quarters of that time: " + rounded(resident));
    report.line("    heap in use, MB, at least:              " + rounded(heap));
    report.add(
        new Document("name", "arbiter set, w: 1")
            .append("perSecond", Math.round(whole))
            .append("perSecondWithoutSecondary", Math.round(alone))
            .append("perSecondWithoutFlowControl", Math.round(free))
            .append("residentMegabytes", resident)
            .append("heapMegabytes", heap));
    Targets targets = report.targets();
    targets.atLeast(NAME + "of its rate", MIN_PERCENT, 100 * alone / whole, " %");
    targets.atLeast(NAME + "of that without flow control", MIN_PERCENT, 100 * alone / free, " %");
    judgeMemory(resident, seconds.stream().mapToDouble(Second::writes).sum() * DOCUMENT_KILOBYTES);
  }

  private void judgeMemory(List<Double> resident, double writtenKilobytes) {
    String target = NAME + "growth of memory";
    long written = Math.round(writtenKilobytes / 1024);
    report.line("    written meanwhile: " + written + " MB, with a heap of " + HEAP_MEGABYTES);
    double growth = 100 * (resident.getLast() / resident.get(1) - 1);
    if (written < HEAP_MEGABYTES && growth <= MAX_GROWTH_PERCENT) {
      String found = "only " + written + " MB written, which fit into the heap";
      report.targets().inconclusive(target, "at most 20 %", found);
    } else {
      report.targets().atMost(target, MAX_GROWTH_PERCENT, growth, " %");
    }
  }

  private static String rounded(List<? extends Number> figures) {
    return figures.stream()
        .map(each -> String.valueOf(Math.round(each.doubleValue())))
        .collect(Collectors.joining(", "));
  }

  /** Only the second half, because flow control needs time to react. */
  private static List<Second> later(List<Second> seconds) {
    return seconds.subList(seconds.size() / 2, seconds.size());
  }

  private static List<List<Second>> quarters(List<Second> seconds) {
    List<List<Second>> quarters = new ArrayList<>();
    for (int part = 0; part < PARTS; part++) {
      int from = part * seconds.size() / PARTS;
      quarters.add(seconds.subList(from, (part + 1) * seconds.size() / PARTS));
    }
    return quarters;
  }
}
