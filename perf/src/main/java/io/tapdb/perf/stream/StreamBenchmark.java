// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.stream;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.CommandStream;
import io.tapdb.harness.stream.StreamReaders;
import io.tapdb.harness.stream.StreamTarget;
import io.tapdb.harness.stream.TurnedLog;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.TemporaryDirectory;
import io.tapdb.perf.transaction.Turns;
import io.tapdb.perf.transaction.WorkOnSet;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how soon change streams show a change, and what they cost those who write. */
@Command(
    name = "streams",
    description = "Measures change streams of a set of three members, and writes next to them.",
    mixinStandardHelpOptions = true)
public final class StreamBenchmark implements Callable<Integer> {
  private static final int CLIENTS = 64;
  private static final int HEAP_MEGABYTES = 1024;
  private static final int OPLOG_MEGABYTES = 4096;
  private static final int DOCUMENTS = 10_000;
  private static final int MANY = 1000;
  private static final int CURSORS = 200;
  private static final int WAIT_MILLIS = 1000;
  private static final int LONG_WAIT_MILLIS = 600_000;
  private static final int SLOW_RATE = 200;
  private static final int KIBIBYTE = 1024;

  /** Bytes that are the same but for what the set logs by itself. */
  private static final double SAME = 1.01;

  /** Like {@link #SAME}, with room for the headers of batches, whose number depends on the load. */
  private static final double SAME_IN_BATCHES = 1.05;

  private static final double MILLI = 1e6;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Option(names = "--short", description = "measures for five minutes in all")
  private boolean isShort;

  @Option(names = "--warm-up", description = "seconds before measuring (default: 12)")
  private double warmUp = 12;

  @Option(names = "--pairs", description = "pairs of intervals that are compared (default: 30)")
  private int pairs = 30;

  @Option(names = "--seconds", description = "length of an interval (default: 2)")
  private double seconds = 2;

  @Option(names = "--delay-seconds", description = "delay, many: seconds of writes (default: 60)")
  private int delaySeconds = 60;

  @Option(names = "--entries", description = "resumed: entries to read (default: 10000000)")
  private int entries = 10_000_000;

  @Option(names = "--updates", description = "turned: updates with images (default: 1000000)")
  private int updates = 1_000_000;

  @Option(
      names = "--before",
      description =
          "unwatched: launcher of an earlier version to compare with, such as ../before/tapdb"
              + " (default: a set of this version that has never had a stream)")
  private String before = "";

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Writes while 1,000 streams wait for changes of another collection. */
    IDLE,
    /** Writes while a stream shows all of them. */
    FOLLOWED,
    /** How soon one stream shows a write. */
    DELAY,
    /** How soon 1,000 streams of one collection show a write. */
    MANY,
    /** Updates of documents whose images are stored. */
    IMAGES,
    /** Tailable cursors that wait. */
    WAITING,
    /** Streams that continue on another member, or after a long time. */
    RESUMED,
    /** What is left when the oplog has dropped the past. */
    TURNED,
    /** Writes while nobody watches, compared with an earlier version. */
    UNWATCHED
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("streams");
    if (isShort) {
      shorten();
    }
    if (!EnumSet.of(Part.TURNED, Part.UNWATCHED).containsAll(parts)) {
      try (TemporaryDirectory directory = TemporaryDirectory.of("streams");
          TestCluster set = TestCluster.start(directory.path(), shape());
          TapClient client = set.connect("&w=majority")) {
        set.awaitHealthy();
        onSet(set, client);
      }
    }
    if (parts.contains(Part.TURNED)) {
      turned();
    }
    if (parts.contains(Part.UNWATCHED)) {
      unwatched();
    }
    return report.conclude();
  }

  private void shorten() {
    warmUp = Math.min(warmUp, 5);
    pairs = Math.min(pairs, 10);
    seconds = Math.min(seconds, 1);
    delaySeconds = Math.min(delaySeconds, 10);
    entries = Math.min(entries, 500_000);
    updates = Math.min(updates, 20_000);
  }

  private static SetShape shape() {
    return SetShape.of(3).withHeap(HEAP_MEGABYTES).withOplog(OPLOG_MEGABYTES);
  }

  private void onSet(TestCluster set, TapClient client) throws InterruptedException {
    DocumentUpdates updated = new DocumentUpdates(client, "updated", DOCUMENTS, 100);
    if (parts.contains(Part.IDLE)) {
      idle(set, updated);
    }
    if (parts.contains(Part.FOLLOWED)) {
      followed(set, updated);
    }
    if (parts.contains(Part.DELAY)) {
      delay(set, client, updated);
    }
    if (parts.contains(Part.MANY)) {
      EventDelay delay = new EventDelay(set, client, "filtered", MANY);
      Histogram nanos = delay.measure(SLOW_RATE, delaySeconds);
      judge("event of a write, 1,000 streams with filters: median", 10, nanos, 50);
    }
    if (parts.contains(Part.IMAGES)) {
      images(set, client);
    }
    if (parts.contains(Part.WAITING)) {
      waiting(set, client);
    }
    if (parts.contains(Part.RESUMED)) {
      resumed(new Resumption(set, client));
    }
  }

  private Turns turns() {
    return new Turns(warmUp, pairs, seconds);
  }

  private void note(String name, PairedRatio ratio) {
    report.line(String.format(Locale.ROOT, "%-62s %s", name, ratio));
    report.add(ratio.toDocument(name));
  }

  private void idle(TestCluster set, DocumentUpdates updated) {
    TapClient primary = set.direct(set.primary());
    StreamTarget silent = StreamTarget.collection("test", "silent");
    WorkOnSet plain = WorkOnSet.of(set, updated::update);
    NextToStreams next =
        new NextToStreams(
            plain,
            () ->
                new StreamReaders(
                    MANY,
                    WAIT_MILLIS,
                    i -> CommandStream.open(primary, silent),
                    (stream, event) -> {}));
    PairedRatio cost = turns().compare(CLIENTS, next, plain).processor();
    note("an update, with 1,000 idle streams / without: CPU time", cost);
    cost.judgeAtMost(report.targets(), "CPU time with 1,000 idle streams", 1 / 0.95);
  }

  private void followed(TestCluster set, DocumentUpdates updated) {
    TapClient primary = set.direct(set.primary());
    StreamTarget all = StreamTarget.collection("test", "updated");
    AtomicLong behind = new AtomicLong();
    AtomicLong events = new AtomicLong();
    StreamReaders.Receiver receiver =
        (stream, event) -> {
          long millis =
              System.currentTimeMillis() - event.getDate("wallTime").toInstant().toEpochMilli();
          behind.accumulateAndGet(millis, Math::max);
          events.incrementAndGet();
        };
    WorkOnSet plain = WorkOnSet.of(set, updated::update);
    NextToStreams next =
        new NextToStreams(
            plain,
            () ->
                new StreamReaders(1, WAIT_MILLIS, i -> CommandStream.open(primary, all), receiver));
    Turns.Outcome cost = turns().compare(CLIENTS, next, plain);
    note("an update that a stream shows / without: CPU time", cost.processor());
    note("the same: time", cost.clock());
    report.line(String.format(Locale.ROOT, "  the stream has shown %,d updates", events.get()));
    cost.clock().judgeAtMost(report.targets(), "time of updates that a stream shows", 1 / 0.9);
    report.targets().atMost("it is behind them by at most", 1, behind.get() / 1e3, " s");
  }

  private void delay(TestCluster set, TapClient client, DocumentUpdates updated)
      throws InterruptedException {
    double rate;
    try (BusyClients busy = new BusyClients(CLIENTS, updated::update)) {
      busy.runFor(warmUp);
      rate = busy.rate(warmUp);
    }
    Histogram nanos =
        new EventDelay(set, client, "events", 1).measure((int) (rate / 2), delaySeconds);
    report.line(String.format(Locale.ROOT, "half load: %,.0f writes/s", rate / 2));
    judge("event of a write, half load: median", 2, nanos, 50);
    judge("event of a write, half load: 99th percentile", 10, nanos, 99);
  }

  private void judge(String target, double maxMillis, Histogram nanos, double percentile) {
    double millis = nanos.getValueAtPercentile(percentile) / MILLI;
    report.add(new Document("name", target).append("millis", millis));
    report.targets().atMost(target, maxMillis, millis, " ms");
  }

  private void images(TestCluster set, TapClient client) {
    Document images = new Document("changeStreamPreAndPostImages", new Document("enabled", true));
    client.database().createCollection("pictured", images);
    DocumentUpdates stored = new DocumentUpdates(client, "pictured", DOCUMENTS, KIBIBYTE);
    DocumentUpdates plain = new DocumentUpdates(client, "ordinary", DOCUMENTS, KIBIBYTE);
    Turns.Outcome cost =
        turns()
            .compare(CLIENTS, WorkOnSet.of(set, stored::update), WorkOnSet.of(set, plain::update));
    note("an update of 1 KiB, with images / without: CPU time", cost.processor());
    note("the same: time", cost.clock());
    cost.clock().judgeAtMost(report.targets(), "time of updates with images", 1 / 0.85);
    LogBytes with = LogBytes.ofUpdates(set, stored);
    LogBytes without = LogBytes.ofUpdates(set, plain);
    report.line("  for an update with images: " + with + ", without: " + without);
    double oplog = with.oplog() / without.oplog();
    double fetched = with.fetched() / without.fetched();
    report.targets().atMost("oplog bytes of updates with images", SAME, oplog, " of others");
    report.targets().atMost("fetched bytes with images", SAME_IN_BATCHES, fetched, " of others");
  }

  private void waiting(TestCluster set, TapClient client) throws InterruptedException {
    String name = "capped";
    Document capped = new Document("capped", true).append("size", 1 << 20);
    client.database().createCollection(name, capped);
    client.database().collection(name).insertOne(new Document("_id", 1));
    int member = set.primary();
    double alone = load(set, member);
    double with;
    try (StreamReaders readers =
        new StreamReaders(
            CURSORS,
            LONG_WAIT_MILLIS,
            i -> CommandStream.tail(set.direct(member), "test", name),
            (stream, document) -> {})) {
      with = load(set, member);
      readers.check();
    }
    String target = "CPU time of 200 tailable cursors that wait";
    report.add(new Document("name", target).append("without", alone).append("with", with));
    report.targets().below(target, 1, with - alone, " % of a core");
  }

  /** Per cent of a core that a member uses. */
  private double load(TestCluster set, int member) throws InterruptedException {
    // until what came before has ended
    Thread.sleep(Duration.ofMillis((long) (warmUp * 1000)));
    long before = set.process(member).cpuTime().toNanos();
    long from = System.nanoTime();
    Thread.sleep(Duration.ofSeconds(delaySeconds));
    return 100.0 * (set.process(member).cpuTime().toNanos() - before) / (System.nanoTime() - from);
  }

  private void resumed(Resumption resumption) {
    List<Double> millis = resumption.millisElsewhere(Math.max(2, pairs));
    report.add(new Document("name", "resumed on another member").append("millis", millis));
    report
        .targets()
        .atMost("next event on another member: median", 100, millis.get(millis.size() / 2), " ms");
    report
        .targets()
        .atLeast(
            "entries that a stream looks through",
            100_000,
            resumption.entriesPerSecond(entries),
            "/s");
  }

  private void turned() throws IOException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("turned");
        TestCluster set = TestCluster.start(directory.path(), TurnedLog.shape());
        TapClient client = set.connect("&w=majority")) {
      TurnedLog log = new TurnedLog(set, client);
      TurnedLog.Space space = log.space(updates);
      report.line("images of " + updates + " updates: " + space);
      report.targets().atMost("space of dropped images is back after", 60, space.seconds(), " s");
      report.targets().atMost("CPU time of that", 1, space.cpuSeconds(), " s");
      report
          .targets()
          .atMost("first reply to the place of a silent collection", 50, log.resume(), " ms");
    }
  }

  private void unwatched() throws IOException {
    String other = before.isEmpty() ? NodeUnderTest.launcher() : before;
    try (TemporaryDirectory directory = TemporaryDirectory.of("unwatched");
        TestCluster old = TestCluster.start(directory.path().resolve("old"), shape(), other);
        TestCluster now = TestCluster.start(directory.path().resolve("now"), shape());
        TapClient oldClient = old.connect("&w=majority");
        TapClient client = now.connect("&w=majority")) {
      old.awaitHealthy();
      now.awaitHealthy();
      if (before.isEmpty()) {
        CommandStream.open(now.direct(now.primary()), StreamTarget.everything()).close();
      }
      DocumentUpdates oldUpdates = new DocumentUpdates(oldClient, "updated", DOCUMENTS, 100);
      DocumentUpdates updated = new DocumentUpdates(client, "updated", DOCUMENTS, 100);
      PairedRatio cost =
          turns()
              .compareAtOnce(
                  CLIENTS,
                  WorkOnSet.of(now, updated::update),
                  WorkOnSet.of(old, oldUpdates::update));
      String comparedWith = before.isEmpty() ? "a set that never had a stream" : before;
      note("an update that nobody watches / " + comparedWith, cost);
      cost.judgeAtMost(report.targets(), "CPU time while nobody watches", 1 / 0.99);
      double bytes =
          LogBytes.ofUpdates(now, updated).oplog() / LogBytes.ofUpdates(old, oldUpdates).oplog();
      report.targets().atMost("oplog bytes for an update, compared with that", SAME, bytes, "");
    }
  }
}
