// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.product.Product;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Watches the collector and the memory of one member while clients write as fast as they can. */
@Command(
    name = "steady",
    description = "Measures garbage collections and resident memory under minutes of mixed writes.",
    mixinStandardHelpOptions = true)
public final class SteadyBenchmark implements Callable<Integer> {
  private static final int THREADS = 4;
  private static final int SPANS = 4;

  @Option(names = "--minutes", description = "of writing with each size of memory (default: 10)")
  private double minutes = 10;

  @Option(
      names = "--memory",
      split = ",",
      description = "megabytes of the member (default: 2048,8192)")
  private List<Integer> memories = List.of(2048, 8192);

  @Option(
      names = "--data",
      description = "the most data that is kept, as a share of the memory (default: 1)")
  private double dataShare = 1;

  @Mixin private final ReportOptions options = new ReportOptions();

  private record LoggingNode(Path log) implements Product {
    @Override
    public ChildProcess start(List<String> options) throws IOException {
      return NodeUnderTest.process(
          options, List.of("-Xlog:gc,gc+heap:file=" + log + "::filecount=0"));
    }

    @Override
    public String memoryOption(int megabytes) {
      return TAPDB.memoryOption(megabytes);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("steady");
    for (int megabytes : memories) {
      try (TemporaryDirectory directory = TemporaryDirectory.of("steady")) {
        Path log = directory.path().resolve("gc.log");
        try (Side side = new Side(Side.OURS, new LoggingNode(log), 1, megabytes)) {
          write(side, megabytes, log, report);
          judge(
              megabytes,
              GcLog.parse(Files.readString(log)),
              side.servers().process(0).peakResidentBytes() >> 20,
              report);
        }
      }
    }
    return report.conclude();
  }

  private void write(Side side, int megabytes, Path log, Report report)
      throws IOException, InterruptedException {
    Table table = Documents.table(0, "{key: 1}");
    side.provide(table);
    long kept = (long) Math.ceil(megabytes * 1000 * dataShare / THREADS);
    Queue<MixedWriter> idle = new ConcurrentLinkedQueue<>();
    for (int number = 0; number < THREADS; number++) {
      idle.add(new MixedWriter(side.servers().client(), side.collection(table), number, kept));
    }
    for (int span = 1; span <= SPANS; span++) {
      int logged = Files.readString(log).length();
      AtomicLong written = new AtomicLong();
      Meter.repeat(
          side,
          THREADS,
          minutes * 60 / SPANS,
          () -> {
            MixedWriter writer = idle.remove();
            written.addAndGet(writer.round());
            idle.add(writer);
          });
      report.line(
          String.format(
              Locale.ROOT,
              "%d MB, quarter %d: %,d documents written; %s",
              megabytes,
              span,
              written.get(),
              GcLog.parse(Files.readString(log).substring(logged))));
    }
  }

  private static void judge(int megabytes, GcLog log, long residentMegabytes, Report report) {
    String name = megabytes + " MB";
    report.line(name + ", since the start: " + log);
    report.add(
        new Document("name", name)
            .append("fullCollections", log.fullCollections())
            .append("longestPauseMillis", log.longestMillis())
            .append("promotedMegabytes", log.promotedMegabytes())
            .append("peakResidentMegabytes", residentMegabytes));
    report.targets().atMost(name + ": full collections", 0, log.fullCollections(), "");
    report
        .targets()
        .atMost(name + ": peak resident memory", megabytes, (double) residentMegabytes, " MB");
  }
}
