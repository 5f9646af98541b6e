// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.product.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures TapDB and MongoDB with more data than memory. They run one after the other, since in
 * turns each would find the system's cache filled by the other.
 */
@Command(
    name = "large",
    description =
        "Measures several times as much data as memory, next to the mongod that TAPDB_MONGOD names."
            + " A process holds the rest of the machine's memory.",
    mixinStandardHelpOptions = true)
public final class LargeBenchmark implements Callable<Integer> {
  private static final double GOAL = 1.5;
  private static final int THREADS = 16;
  private static final int ANSWERS = 10;
  private static final int LEAST_MEMORY = 768;
  private static final String ZSTD = "TapDB with zstd";
  private static final String SLOW_DISK = "20 by an index, 1 thread, reads of 1 ms";

  private enum Choice {
    TAPDB,
    MONGODB
  }

  @Option(
      names = "--memory",
      description = "megabytes for a server and the system's cache together (default: 2048)")
  private int memory = 2048;

  @Option(names = "--times", description = "the data as a multiple of that memory (default: 4)")
  private double times = 4;

  @Option(names = "--sides", split = ",", description = "${COMPLETION-CANDIDATES} (default: both)")
  private Set<Choice> choices = EnumSet.allOf(Choice.class);

  @Option(names = "--warm-up", description = "seconds of each row that do not count (default: 20)")
  private double warmUp = 20;

  @Option(
      names = "--their-warm-up",
      description = "at most so many of those seconds for MongoDB, which compiles nothing")
  private double theirWarmUp = Double.MAX_VALUE;

  @Option(names = "--intervals", description = "that are measured of each row (default: 5)")
  private int intervals = 5;

  @Option(names = "--seconds", description = "least length of an interval (default: 2)")
  private double seconds = 2;

  @Option(names = "--counts", description = "how often the documents are counted (default: 3)")
  private int counts = 3;

  @Option(
      names = "--zstd-share",
      description = "of the documents that are loaded again with zstd; 0 for none (default: 1)")
  private double zstdShare = 1;

  @Option(
      names = "--their-quick-load",
      description =
          "MongoDB loads with all memory and builds its indexes last; loads are not compared")
  private boolean theirQuickLoad;

  @Option(
      names = "--free-memory",
      description = "holds no memory, so that the system caches the files; speeds are not judged")
  private boolean freeMemory;

  @Mixin private final ReportOptions options = new ReportOptions();

  private final Map<String, LargeLoad> loads = new LinkedHashMap<>();
  private final Map<String, Result> results = new LinkedHashMap<>();

  /** A row with the samples and the answers of the sides so far. */
  private record Result(Row row, Outcome outcome, List<List<Answer>> answers) {
    void add(Side side, Sample sample) {
      outcome.costs().add(side.name(), sample.cost());
      outcome.cpuTimes().add(side.name(), sample.cpuSeconds());
      outcome.p99s().add(side.name(), sample.p99Seconds());
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("large");
    if (choices.contains(Choice.MONGODB) && MongoDb.installed().isEmpty()) {
      report.targets().inconclusive(Side.THEIRS, "a comparison", MongoDb.MISSING);
      return report.conclude();
    }
    int documents = (int) (times * memory * (1 << 20) / LargeRows.DOCUMENT_BYTES);
    report.fact("memoryMegabytes", memory);
    report.fact("documents", documents);
    report.line(String.format(Locale.ROOT, "%,d documents of 1 KiB in %d MB", documents, memory));
    try (HeldMemory held = new HeldMemory((long) memory << 20)) {
      // MongoDB first, since its quick load needs all memory
      if (choices.contains(Choice.MONGODB)) {
        Side side = new Side(Side.THEIRS, MongoDb.installed().orElseThrow(), 1, memory);
        measure(side, LargeRows.table(documents), held, report);
      }
      if (choices.contains(Choice.TAPDB)) {
        Side side = ours(Side.OURS, "--setParameter=enableTestCommands=true");
        measure(side, LargeRows.table(documents), held, report);
      }
      report.targets().condition("the memory stays held", held.isIntact(), memory + " MB left");
    }
    if (choices.contains(Choice.TAPDB) && zstdShare > 0) {
      try (Side side = ours("zstd", "--wiredTigerCollectionBlockCompressor=zstd")) {
        side.start();
        Table table = LargeRows.table((int) (zstdShare * documents));
        note(ZSTD, LargeLoad.of(side, table, false), report);
      }
    }
    judgeLoads(report);
    judgeRows(report);
    return report.conclude();
  }

  /** A node with three quarters of the machine, as the manual recommends. */
  private Side ours(String name, String option) {
    return new Side(name, Product.TAPDB, 1, Math.max(LEAST_MEMORY, memory / 4 * 3), option);
  }

  private void measure(Side started, Table table, HeldMemory held, Report report)
      throws IOException, InterruptedException {
    try (Side side = started) {
      side.start();
      boolean isQuick = theirQuickLoad && side.name().equals(Side.THEIRS);
      if (!isQuick) {
        hold(held, side);
      }
      note(side.name(), LargeLoad.of(side, table, isQuick), report);
      hold(held, side);
      read(side, "by _id", table, LargeRows.byId(table));
      read(side, "by a random key", table, LargeRows.byKey(table));
      read(side, "20 by an index", table, LargeRows.page(table));
      if (side.name().equals(Side.OURS)) {
        delayReads(side, 1000);
        Measure page = Measure.repeating(table, 1, LargeRows.page(table)::run);
        repeat(side, result(SLOW_DISK, Row.Unit.SECONDS), page, Math.min(warmUp, seconds));
        delayReads(side, 0);
      }
      count(side, table);
      Result updates = result("updates, " + Lines.threads(THREADS), Row.Unit.PER_SECOND);
      repeat(side, updates, Measure.repeating(table, THREADS, LargeRows.update(table)), warmUp);
    }
  }

  private void hold(HeldMemory held, Side side) throws IOException {
    if (!freeMemory) {
      held.leaveFor(side.servers().process(0).pid());
    }
  }

  private static void delayReads(Side side, int micros) {
    side.servers()
        .client()
        .getDatabase("admin")
        .runCommand(new Document("setParameter", 1).append("storeReadDelayMicros", micros));
  }

  private Result result(String name, Row.Unit unit) {
    return results.computeIfAbsent(
        name,
        unused ->
            new Result(
                new Row(name, unit, null, null).withGoal(GOAL),
                new Outcome(
                    new Alternation(), new Alternation(), new Alternation(), new ArrayList<>()),
                new ArrayList<>()));
  }

  private void read(Side side, String name, Table table, Query query)
      throws IOException, InterruptedException {
    Result result = result(name + ", " + Lines.threads(THREADS), Row.Unit.PER_SECOND);
    List<Answer> answers = new ArrayList<>();
    for (int seed = 0; seed < ANSWERS; seed++) {
      answers.add(query.answer(side.collection(table), new SplittableRandom(seed)));
    }
    result.answers().add(answers);
    repeat(side, result, Measure.repeating(table, THREADS, query::run), warmUp);
  }

  private void repeat(Side side, Result result, Measure measure, double warmUpSeconds)
      throws IOException, InterruptedException {
    boolean isTheirs = side.name().equals(Side.THEIRS);
    measure.turn(side, isTheirs ? Math.min(theirWarmUp, warmUpSeconds) : warmUpSeconds);
    long before = side.servers().process(0).diskReadBytes();
    for (int interval = 0; interval < intervals; interval++) {
      result.add(side, measure.turn(side, seconds));
    }
    double read = (side.servers().process(0).diskReadBytes() - before) / (intervals * seconds);
    result
        .outcome()
        .notes()
        .add(String.format(Locale.ROOT, "%s read %,.0f MB/s from disk", side.name(), read / 1e6));
  }

  private void count(Side side, Table table) throws IOException {
    Result result = result("count with a filter", Row.Unit.SECONDS);
    List<Answer> answers = new ArrayList<>();
    for (int round = 0; round < counts; round++) {
      result.add(
          side,
          Meter.time(
              side, () -> answers.add(LargeRows.COUNT.answer(side.collection(table), null))));
    }
    result.answers().add(answers);
  }

  private void note(String side, LargeLoad load, Report report) {
    loads.put(side, load);
    report.line(
        String.format(
            Locale.ROOT,
            "%s: loaded in %.1f s with %.1f s of CPU; for each byte, %.2f written and %.3f stored",
            side,
            load.sample().cost(),
            load.sample().cpuSeconds(),
            load.written(),
            load.stored()));
    report.add(
        new Document("name", side + ": load")
            .append("seconds", load.sample().cost())
            .append("cpuSeconds", load.sample().cpuSeconds())
            .append("writtenPerByte", load.written())
            .append("storedPerByte", load.stored()));
  }

  private void judgeLoads(Report report) {
    LargeLoad ours = loads.get(Side.OURS);
    LargeLoad theirs = loads.get(Side.THEIRS);
    if (ours != null) {
      report.targets().atMost("bytes written for each byte loaded", 4, ours.written(), "");
    }
    if (ours != null && theirs != null && !theirQuickLoad && !freeMemory) {
      double speed = theirs.sample().cost() / ours.sample().cost();
      report.targets().atLeast("load", GOAL, speed, " times MongoDB");
    }
    if (theirs != null && loads.containsKey(ZSTD)) {
      double share = loads.get(ZSTD).stored() / theirs.stored();
      report.targets().atMost("size on disk with zstd", 0.6, share, " of MongoDB's default");
    }
  }

  private void judgeRows(Report report) throws IOException {
    boolean isHeld = !freeMemory && !HeldMemory.hasSwap();
    if (!isHeld) {
      report.targets().inconclusive("speeds", "no cached files", "--free-memory, or swap is on");
    }
    report.line(Lines.heading());
    for (Result result : results.values()) {
      String name = result.row().name();
      Outcome outcome = result.outcome();
      report.line(Lines.result(result.row(), outcome));
      outcome.notes().forEach(note -> report.line("    " + note));
      report.add(Lines.finding(result.row(), outcome));
      if (result.answers().size() > 1) {
        boolean agree = result.answers().getFirst().equals(result.answers().getLast());
        report.targets().condition(name + ", the same answer", agree, agree ? "equal" : "differs");
      }
      if (isHeld && name.equals(SLOW_DISK)) {
        report.targets().atMost(name, 5, outcome.costs().median(Side.OURS) * 1e3, " ms");
      } else if (isHeld) {
        outcome.speed().ifPresent(speed -> speed.judgeAtLeast(report.targets(), name, GOAL));
      }
    }
  }
}
