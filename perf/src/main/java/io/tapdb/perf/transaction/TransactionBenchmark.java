// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.transaction.HotDocument;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what transactions cost, and what they cost those who do not use them. */
@Command(
    name = "transactions",
    description = "Measures transactions on a set of three members, and writes next to them.",
    mixinStandardHelpOptions = true)
public final class TransactionBenchmark implements Callable<Integer> {
  private static final int CLIENTS = 64;
  private static final int HEAP_MEGABYTES = 1024;
  private static final int WARM_UP_COMMITS_PER_SECOND = 15;
  private static final int MANY = 10;
  private static final double COST = 1.0;
  private static final double COST_OF_ONE_CLIENT = 0.7;
  private static final double APPLIED = 0.9;
  private static final double SMALL_MILLIS = 5;
  private static final double LARGE_MILLIS = 300;
  private static final int DEFAULT_WAIT_MILLIS = 1000;
  private static final int HOT_CLIENTS = 32;
  private static final double HOT_ATTEMPTS = 1.05;

  /** The parts that take minutes whatever the options are. */
  private static final Set<Part> LONG = EnumSet.of(Part.OLD, Part.PINNED);

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(
      names = "--short",
      description = "measures for five minutes in all, and leaves out old and pinned")
  private boolean isShort;

  @Option(names = "--warm-up", description = "seconds before measuring (default: 12)")
  private double warmUp = 12;

  @Option(names = "--pairs", description = "pairs of intervals that are compared (default: 30)")
  private int pairs = 30;

  @Option(names = "--seconds", description = "length of an interval (default: 2)")
  private double seconds = 2;

  @Option(names = "--rounds", description = "pauses: commits of each size (default: 20)")
  private int rounds = 20;

  @Option(names = "--commits", description = "hot: commits of each kind (default: 20000)")
  private int commits = 20_000;

  @Option(names = "--old-seconds", description = "old: age of the transaction (default: 120)")
  private double oldSeconds = 120;

  @Option(names = "--pinned-minutes", description = "pinned: age of the transaction (default: 10)")
  private double pinnedMinutes = 10;

  @Option(
      names = "--before",
      description =
          "plain: launcher of an earlier version to compare with, such as ../before/tapdb"
              + " (default: a set of this version that has never had a transaction)")
  private String before = "";

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Two updates in a transaction, compared with two single ones. */
    COST,
    /** Secondaries that apply transactions, compared with single writes. */
    APPLIED,
    /** Plain writes with transactions open on other documents. */
    OPEN,
    /** How long other writes wait for the commit of a large transaction. */
    PAUSES,
    /** Many clients that change the same document. */
    HOT,
    /** Plain writes while there is no transaction, compared with an earlier version. */
    PLAIN,
    /** A transaction older than the time limit. */
    OLD,
    /** What an open transaction holds in memory and on disk. */
    PINNED
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("transactions");
    if (isShort) {
      shorten();
    }
    if (!parts.equals(List.of(Part.PLAIN))) {
      try (TemporaryDirectory directory = TemporaryDirectory.of("transactions");
          TestCluster set = TestCluster.start(directory.path(), shape());
          TapClient client = set.connect("&w=majority")) {
        set.awaitHealthy();
        onSet(set, client);
      }
    }
    if (parts.contains(Part.PLAIN)) {
      plain();
    }
    return report.conclude();
  }

  private void shorten() {
    parts = parts.stream().filter(part -> !LONG.contains(part)).toList();
    warmUp = Math.min(warmUp, 6);
    pairs = Math.min(pairs, 12);
    seconds = Math.min(seconds, 1);
    rounds = Math.min(rounds, 9);
    commits = Math.min(commits, 5000);
  }

  private static SetShape shape() {
    return SetShape.of(3).withHeap(HEAP_MEGABYTES);
  }

  private void onSet(TestCluster set, TapClient client) throws IOException, InterruptedException {
    UpdateLoad load = new UpdateLoad(client, "updates");
    if (parts.contains(Part.COST)) {
      cost(set, load);
    }
    if (parts.contains(Part.APPLIED)) {
      applied(set, load);
    }
    if (parts.contains(Part.OPEN)) {
      open(set, client, load);
    }
    if (parts.contains(Part.PAUSES)) {
      pauses(client);
    }
    if (parts.contains(Part.HOT)) {
      hot(set, client);
    }
    if (parts.contains(Part.OLD) || parts.contains(Part.PINNED)) {
      LongTransaction open = new LongTransaction(set, client, report);
      if (parts.contains(Part.OLD)) {
        open.outlive(oldSeconds);
      }
      if (parts.contains(Part.PINNED)) {
        open.pin(pinnedMinutes);
      }
    }
  }

  private Turns turns() {
    return new Turns(warmUp, pairs, seconds);
  }

  private void note(String name, PairedRatio ratio) {
    report.line(String.format(Locale.ROOT, "%-62s %s", name, ratio));
    report.add(ratio.toDocument(name));
  }

  private void cost(TestCluster set, UpdateLoad load) {
    Work together = WorkOnSet.of(set, () -> load.together(2));
    Work alone = WorkOnSet.of(set, () -> load.alone(2));
    Turns.Outcome many = turns().compare(CLIENTS, together, alone);
    note("two updates, in a transaction / alone: CPU time", many.processor());
    note("two updates, in a transaction / alone: time", many.clock());
    many.processor()
        .judgeAtMost(report.targets(), "CPU time of two updates in a transaction", COST);
    Work retryable = WorkOnSet.of(set, () -> load.retryable(2));
    note(
        "the same, compared with retryable writes: CPU time",
        turns().compare(CLIENTS, together, retryable).processor());
    Turns.Outcome one = turns().compare(1, together, alone);
    note("in a transaction / alone, with one client: time", one.clock());
    one.clock().judgeAtMost(report.targets(), "time of the same, one client", COST_OF_ONE_CLIENT);
  }

  private void applied(TestCluster set, UpdateLoad load) {
    Turns.Outcome outcome =
        turns()
            .compare(
                CLIENTS,
                WorkOnSet.ofSecondaries(set, () -> load.together(MANY)),
                WorkOnSet.ofSecondaries(set, () -> load.alone(MANY)));
    note("ten updates, in a transaction / alone: secondaries", outcome.processor());
    outcome
        .processor()
        .judgeAtMost(report.targets(), "CPU time of secondaries for transactions", 1 / APPLIED);
  }

  private void open(TestCluster set, TapClient client, UpdateLoad load) {
    Work plain = WorkOnSet.of(set, () -> load.alone(1));
    PairedRatio cost = turns().compare(CLIENTS, new NextToOpen(plain, client), plain).processor();
    note("an update, with 1,000 open transactions / without", cost);
    cost.judgeAtMost(
        report.targets(), "CPU time with 1,000 open transactions", 1 / NextToOpen.RATE);
  }

  private void pauses(TapClient client) {
    CommitPause pause = new CommitPause(client);
    var unused = pause.millis((int) (warmUp * WARM_UP_COMMITS_PER_SECOND), 1000, 100);
    pause("other writes wait for a commit of 1,000 documents", SMALL_MILLIS, pause, 1000, 100);
    pause("other writes wait for a commit of 40 MB", LARGE_MILLIS, pause, 40, 1 << 20);
  }

  private void pause(String target, double max, CommitPause pause, int documents, int bytes) {
    List<Double> millis = pause.millis(rounds, documents, bytes);
    double median = millis.get(millis.size() / 2);
    String found =
        String.format(
            Locale.ROOT, "%.1f ms (%.1f to %.1f)", median, millis.getFirst(), millis.getLast());
    report.line(String.format(Locale.ROOT, "%-62s %s", target, found));
    report.add(new Document("name", target).append("millis", millis));
    String wanted = String.format(Locale.ROOT, "at most %.0f ms", max);
    report.targets().judge(target, wanted, median <= max, found);
  }

  private void hot(TestCluster set, TapClient client) {
    HotDocument document = new HotDocument(client);
    HotDocument.Count waiting = document.run(HOT_CLIENTS, commits);
    set.parameter("transactionWaitMillis", 0);
    HotDocument.Count refused = document.run(HOT_CLIENTS, commits);
    set.parameter("transactionWaitMillis", DEFAULT_WAIT_MILLIS);
    report.line("attempts for each commit on a hot document: " + waiting);
    report.line("the same with transactionWaitMillis 0: " + refused);
    report.fact("hotAttempts", waiting.each());
    report.fact("hotAttemptsWithoutWaiting", refused.each());
    report
        .targets()
        .atMost("attempts for each commit on a hot document", HOT_ATTEMPTS, waiting.each(), "");
  }

  private void use(TapClient client, Consumer<UpdateLoad> work) {
    UpdateLoad load = new UpdateLoad(client, "used");
    try (BusyClients clients = new BusyClients(CLIENTS, () -> work.accept(load))) {
      clients.runFor(warmUp);
    }
  }

  private void plain() throws IOException {
    String other = before.isEmpty() ? NodeUnderTest.launcher() : before;
    try (TemporaryDirectory directory = TemporaryDirectory.of("plain");
        TestCluster old = TestCluster.start(directory.path().resolve("old"), shape(), other);
        TestCluster now = TestCluster.start(directory.path().resolve("now"), shape());
        TapClient oldClient = old.connect("&w=majority");
        TapClient client = now.connect("&w=majority")) {
      old.awaitHealthy();
      now.awaitHealthy();
      if (before.isEmpty()) {
        use(client, used -> used.together(2));
        // or only one of the sets would have compiled its code
        use(oldClient, used -> used.alone(2));
      }
      UpdateLoad oldLoad = new UpdateLoad(oldClient, "plain");
      UpdateLoad load = new UpdateLoad(client, "plain");
      PairedRatio cost =
          turns()
              .compare(
                  CLIENTS,
                  WorkOnSet.of(now, () -> load.alone(1)),
                  WorkOnSet.of(old, () -> oldLoad.alone(1)))
              .processor();
      String comparedWith = before.isEmpty() ? "a set that never had a transaction" : before;
      note("an update, no transaction open / " + comparedWith, cost);
      cost.judgeAtMost(report.targets(), "CPU time without transactions", 1 / 0.99);
    }
  }
}
