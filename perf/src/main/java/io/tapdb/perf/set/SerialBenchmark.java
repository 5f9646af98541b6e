// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures the CPU time of a write in each {@link SerialStage} of a primary and of a secondary. The
 * stages run side by side, so with enough processors the longest one limits the rate.
 */
@Command(
    name = "serial",
    description = "Calculates where more processors stop helping a primary and a secondary.",
    mixinStandardHelpOptions = true)
public final class SerialBenchmark implements Callable<Integer> {
  private static final int BATCH = 1000;
  private static final Document INCREMENT = new Document("$inc", new Document("n", 1));

  @Option(names = "--warm-up", description = "seconds of each work that do not count (default: 30)")
  private double warmUp = 30;

  @Option(names = "--seconds", description = "for which each work is sampled (default: 20)")
  private double seconds = 20;

  @Option(names = "--documents", description = "that are updated (default: 100000)")
  private int documents = 100_000;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;
  private TestCluster set;
  private Path samples;

  /** Commands that each write so many documents. */
  private record Work(
      String name, int inFlight, int writes, Supplier<CompletableFuture<?>> command) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("serial");
    try (TemporaryDirectory directory = TemporaryDirectory.of("serial");
        TestCluster started = TestCluster.start(directory.path(), SetShape.of(2));
        TapClient client = started.connect("&w=majority")) {
      set = started;
      samples = directory.path().resolve("samples.jfr");
      InsertLoad inserts = new InsertLoad(client, TapWriteConcern.MAJORITY, "inserts");
      measure(new Work("inserts of 1 KiB", 256, 1, inserts::insert));
      measure(updates(client));
      measure(new Work("inserts in batches", 4, BATCH, () -> inserts.insert(BATCH)));
    }
    return report.conclude();
  }

  private Work updates(TapClient client) {
    InsertLoad load = new InsertLoad(client, TapWriteConcern.MAJORITY, "updated");
    for (int left = documents; left > 0; left -= BATCH) {
      load.insert(Math.min(left, BATCH)).join();
    }
    var updated = client.database("test").async().collection("updated");
    return new Work(
        "$inc in 1 KiB",
        256,
        1,
        () ->
            updated.updateOne(
                new Document("_id", 1 + ThreadLocalRandom.current().nextLong(documents)),
                INCREMENT));
  }

  private void measure(Work work) throws IOException, InterruptedException {
    ClosedLoop.of(work.inFlight(), warmUp).run(work.name(), work.command());
    int primary = set.awaitPrimary();
    CpuSamples first = new CpuSamples(set.process(primary).pid(), samples);
    CpuSamples second = new CpuSamples(set.process(1 - primary).pid(), samples);
    first.start();
    second.start();
    long writes =
        ClosedLoop.of(work.inFlight(), seconds).run(work.name(), work.command()).operations()
            * work.writes();
    set.awaitEqual();
    CpuSamples.Times ofPrimary = first.stop();
    CpuSamples.Times ofSecondary = second.stop();
    show(work.name() + ", primary", ofPrimary, writes);
    show(work.name() + ", secondary", ofSecondary, writes);
    // flushing is the same work on both, and would compare only noise
    double share = ofSecondary.longest(SerialStage.FLUSHER) / ofPrimary.longest();
    report.targets().atMost(work.name() + ", longest stage of a secondary", 1, share, " primary's");
  }

  /** Reports the stages, and the writes a second that the longest allows. */
  private void show(String name, CpuSamples.Times times, long writes) {
    double longest = times.longest();
    double perSecond = 1e6 * writes / longest;
    Document finding = new Document("name", name).append("limitPerSecond", perSecond);
    report.line(
        String.format(
            Locale.ROOT,
            "%s: %.1f us a write; calculated limit %,.0f/s, on %.1f processors",
            name,
            times.all() / writes,
            perSecond,
            times.all() / longest));
    times
        .stages()
        .forEach(
            (stage, micros) -> {
              finding.append(stage.toString(), micros / writes);
              report.line(String.format(Locale.ROOT, "  %-32s %6.2f us", stage, micros / writes));
            });
    report.add(finding);
  }
}
