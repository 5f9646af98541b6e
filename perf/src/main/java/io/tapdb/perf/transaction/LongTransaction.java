// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.node.LiveHeap;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import io.tapdb.perf.load.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * Measures what a transaction costs that stays open for minutes, while other clients write as fast
 * as they can: how long a conflicting write waits, and how much memory and disk space it holds.
 */
final class LongTransaction {
  private static final String COLLECTION = "long";
  private static final Document CHANGE = new Document("$set", new Document("changed", true));
  private static final int WRITERS = 64;
  private static final int MEGABYTE = 1 << 20;

  /** The default of {@code transactionLifetimeLimitSeconds}, and a second more. */
  private static final double LIMIT_SECONDS = 61;

  private static final int FLUSH_SECONDS = 2;

  /** The size of a memtable with a heap of 1 GB, and the most that a transaction may hold. */
  private static final int MEMTABLE_MEGABYTES = 64;

  /** The ids of the documents that the open transactions change. */
  private static final int UNDISTURBED = 1;

  private static final int CONTESTED = 2;
  private static final int PINNING = 3;

  /** What a member holds once it has flushed. */
  private record Footprint(long heapBytes, long scratchBytes) {}

  private final TestCluster set;
  private final TapClient client;
  private final Report report;
  private final UpdateLoad load;

  LongTransaction(TestCluster set, TapClient client, Report report) {
    this.set = set;
    this.client = client;
    this.report = report;
    this.load = new UpdateLoad(client, "busy");
    for (int id : List.of(UNDISTURBED, CONTESTED, PINNING)) {
      client.database().collection(COLLECTION).insertOne(new Document("_id", id));
    }
  }

  private CommandTransaction beginChanging(int id) {
    CommandTransaction transaction = new CommandSession(client).begin();
    boolean unused = transaction.update(COLLECTION, new Document("_id", id), CHANGE);
    return transaction;
  }

  /**
   * Keeps two transactions open beyond their lifetime limit. The one whose document nobody else
   * writes still commits after this time; the other is aborted as soon as a write needs its
   * document.
   */
  void outlive(double seconds) {
    CommandTransaction undisturbed = beginChanging(UNDISTURBED);
    CommandTransaction unused = beginChanging(CONTESTED);
    double waited;
    try (BusyClients busy = new BusyClients(WRITERS, () -> load.alone(1))) {
      busy.runFor(LIMIT_SECONDS);
      long from = System.nanoTime();
      client.database().collection(COLLECTION).updateOne(new Document("_id", CONTESTED), CHANGE);
      waited = (System.nanoTime() - from) / 1e9;
      busy.runFor(Math.max(0, seconds - LIMIT_SECONDS));
      undisturbed.commit();
    }
    String took = String.format(Locale.ROOT, "commits after %.0f s", seconds);
    report.targets().condition("a transaction that nobody meets", true, took);
    report
        .targets()
        .atMost("a write that meets a transaction of 61 s waits at most", 1, waited, " s");
  }

  /** Measures how much the primary's heap and scratch space grow while a transaction is open. */
  void pin(double minutes) throws IOException, InterruptedException {
    set.parameter("syncdelay", FLUSH_SECONDS);
    int primary = set.primary();
    Footprint before = afterLoad(primary, 1);
    CommandTransaction open = beginChanging(PINNING);
    Footprint after = afterLoad(primary, minutes);
    open.commit();
    double heap = (after.heapBytes() - before.heapBytes()) / (double) MEGABYTE;
    double scratch = (after.scratchBytes() - before.scratchBytes()) / (double) MEGABYTE;
    String under = String.format(Locale.ROOT, "open for %.0f min under load: ", minutes);
    report.targets().atMost(under + "more heap", MEMTABLE_MEGABYTES, heap, " MB");
    report.targets().atMost(under + "more scratch space", MEMTABLE_MEGABYTES, scratch, " MB");
  }

  /** Writes for this time, and lets the member flush. */
  private Footprint afterLoad(int member, double minutes) throws IOException, InterruptedException {
    try (BusyClients busy = new BusyClients(WRITERS, () -> load.alone(1))) {
      report.line(String.format(Locale.ROOT, "  %,.0f writes/s", busy.rate(minutes * 60)));
    }
    Thread.sleep(Duration.ofSeconds(3 * FLUSH_SECONDS));
    return new Footprint(
        LiveHeap.bytes(set.process(member).pid()),
        size(set.dataDirectory(member).resolve("scratch")));
  }

  private static long size(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
