// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.PacedLoad;
import io.tapdb.perf.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.bson.Document;
import org.bson.types.Binary;
import site.ycsb.generator.ZipfianGenerator;

/**
 * Measures reads from a new primary whose data does not fit into its caches. The member was
 * restarted as a secondary before, so its caches contain only mirrored reads. The set has an
 * arbiter, so that the next primary is known.
 */
final class ColdFailover {
  private static final int HEAP_MEGABYTES = 256;
  private static final int BLOCK_CACHE_MEGABYTES = 16;

  /** The record cache takes a quarter of the heap, in addition to the block cache. */
  private static final int CACHE_MEGABYTES = HEAP_MEGABYTES / 4 + BLOCK_CACHE_MEGABYTES;

  private static final int DOCUMENT_BYTES = 4096;
  private static final int BATCH = 250;
  private static final int READERS = 16;

  /** A prime stride, so that frequently read documents are far apart. */
  private static final long SCATTER = 2_654_435_761L;

  /**
   * The parameters.
   *
   * @param timesCache ratio of the data size to the cache size
   * @param readSeconds duration of the reads from the old primary, by many clients
   * @param newSeconds duration of the reads from the new one
   * @param reads reads per second from the new one
   * @param rates sampling rates of mirrored reads, one case each
   * @param rounds repetitions of each case
   */
  record Plan(
      double timesCache,
      double readSeconds,
      int newSeconds,
      int reads,
      List<Double> rates,
      int rounds) {
    private List<Case> cases() {
      List<Case> cases = new ArrayList<>();
      for (double rate : rates) {
        if (rate == 0) {
          cases.add(new Case(rate, false));
        }
        cases.add(new Case(rate, true));
      }
      return cases;
    }
  }

  /**
   * One case.
   *
   * @param rate sampling rate of mirrored reads
   * @param disk whether the data is only on disk, not in the page cache
   */
  private record Case(double rate, boolean disk) {
    String name() {
      String copied = rate == 0 ? "none mirrored" : "rate " + rate;
      return copied + (disk ? "" : ", files in memory");
    }
  }

  private final Report report;
  private final Plan plan;
  private final int documents;
  private final ZipfianGenerator ranks;

  ColdFailover(Report report, Plan plan) {
    this.report = report;
    this.plan = plan;
    this.documents = (int) (plan.timesCache() * CACHE_MEGABYTES * (1 << 20) / DOCUMENT_BYTES);
    this.ranks = new ZipfianGenerator(documents);
  }

  void run() throws IOException {
    SetShape shape = SetShape.of(3).withArbiter().withMemory(HEAP_MEGABYTES, BLOCK_CACHE_MEGABYTES);
    try (TemporaryDirectory directory = TemporaryDirectory.of("mirror");
        TestCluster set = TestCluster.start(directory.path(), shape);
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      TapCollection<Document> collection = client.database("test").collection("skewed");
      load(collection);
      set.awaitEqual();
      for (int member = 0; member < 2; member++) {
        // this moves all data into the store, so that reads have to look there
        set.process(member).close();
        set.startMember(member);
        set.awaitHealthy();
      }
      report.line(
          String.format(
              Locale.ROOT,
              "%,d documents of 4 KiB, caches of %d MB; p99 in ms for each second as a new primary",
              documents,
              CACHE_MEGABYTES));
      for (int round = 0; round < plan.rounds(); round++) {
        for (Case each : plan.cases()) {
          run(set, collection, each);
        }
      }
    }
  }

  private void load(TapCollection<Document> collection) {
    byte[] bytes = new byte[DOCUMENT_BYTES];
    Random random = new Random(documents);
    List<Document> batch = new ArrayList<>();
    for (int id = 0; id < documents; id++) {
      random.nextBytes(bytes);
      batch.add(new Document("_id", id).append("payload", new Binary(bytes.clone())));
      if (batch.size() == BATCH || id == documents - 1) {
        collection.insertMany(batch);
        batch.clear();
      }
    }
  }

  private void read(TapCollection<Document> collection) {
    long id = ranks.nextValue() * SCATTER % documents;
    if (collection.findOne(new Document("_id", id)) == null) {
      throw new IllegalStateException("document " + id + " was not found");
    }
  }

  private void run(TestCluster set, TapCollection<Document> collection, Case now)
      throws IOException {
    int old = set.primary();
    int heir = 1 - old;
    set.process(heir).close();
    if (now.disk()) {
      PageCache.forget(set.dataDirectory(heir));
    } else {
      PageCache.fill(set.dataDirectory(heir));
    }
    set.startMember(heir);
    set.awaitHealthy();
    MirrorBenchmark.sampling(set, now.rate());
    try (BusyClients clients = new BusyClients(READERS, () -> read(collection))) {
      clients.runFor(plan.readSeconds());
    }
    Document copies = section(set, heir, "mirroredReads");
    set.process(old).kill();
    TestCluster.await("another primary", () -> set.primary() == heir);
    long misses = misses(set, heir);
    long fromDisk = set.process(heir).diskReadBytes();
    List<Histogram> seconds = paced(collection);
    Document found =
        new Document("name", now.name())
            .append("copies", copies.getLong("processedAsSecondary"))
            .append("misses", misses(set, heir) - misses)
            .append("megabytesFromDisk", (set.process(heir).diskReadBytes() - fromDisk) >> 20);
    set.startMember(old);
    set.awaitHealthy();
    tell(found, seconds);
  }

  private List<Histogram> paced(TapCollection<Document> collection) {
    try {
      return new PacedLoad(plan.reads(), plan.newSeconds()).run(() -> read(collection));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", stopped);
    }
  }

  private static long misses(TestCluster set, int member) {
    return section(set, member, "store").get("cache", Document.class).getLong("misses");
  }

  private static Document section(TestCluster set, int member, String name) {
    Document only = new Document("serverStatus", 1).append("none", 1).append(name, 1);
    return set.admin(member, only).get(name, Document.class);
  }

  private void tell(Document found, List<Histogram> seconds) {
    Histogram all = new Histogram(seconds.getFirst());
    seconds.forEach(all::add);
    report.add(
        found
            .append("p50Millis", millis(all, 50))
            .append("p99Millis", millis(all, 99))
            .append("p99MillisBySecond", seconds.stream().map(each -> millis(each, 99)).toList()));
    report.line(
        String.format(
            Locale.ROOT,
            "%-30s p50 %6.2f ms, p99 %7.2f ms; %,d mirrored before, %,d misses, %d MB from disk",
            found.getString("name"),
            millis(all, 50),
            millis(all, 99),
            found.getLong("copies"),
            found.getLong("misses"),
            found.getLong("megabytesFromDisk")));
    report.line(
        "    by second: "
            + seconds.stream()
                .map(each -> String.format(Locale.ROOT, "%.1f", millis(each, 99)))
                .collect(Collectors.joining("  ")));
  }

  private static double millis(Histogram latencies, double percentile) {
    return Math.round(latencies.getValueAtPercentile(percentile) / 1e4) / 100.0;
  }
}
