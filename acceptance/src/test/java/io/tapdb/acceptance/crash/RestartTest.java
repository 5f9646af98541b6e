// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.sim.model.StampedDocuments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the work of a start follows what was not flushed, and not the size of the store or of the
 * oplog. Method: a process is stopped and killed, first nearly empty and then with more data than
 * its heap holds. Its log tells the entries that it replays, and Linux the bytes that it reads.
 */
@Tag("release")
@EnabledOnOs(OS.LINUX)
class RestartTest {
  private static final int HEAP_MEGABYTES = 256;
  private static final int OPLOG_MEGABYTES = 990;
  private static final int DOCUMENT_BYTES = 4096;
  private static final int DOCUMENTS = 100_000;
  private static final int FEW = 100;

  private static final long MAX_UNFLUSHED =
      StoreSettings.ofHeap((long) HEAP_MEGABYTES << 20).maxUnflushedBytes();

  /**
   * Beyond what a new node reads: the newest segment of the oplog and its spare, each twice in the
   * search for a torn write, and the size of a segment for all else.
   */
  private static final long MAX_READ =
      5L * OplogSettings.ofSize((long) OPLOG_MEGABYTES << 20).segmentBytes();

  /** No timer flushes the data, and no scrub reads them. */
  private static final List<String> OPTIONS =
      List.of(
          "--oplogSize=" + OPLOG_MEGABYTES,
          "--setParameter=syncdelay=9000",
          "--setParameter=scrubIntervalSecs=0");

  @TempDir private Path directory;

  /** What a process has done until it served. */
  private record Work(long entries, long bytes) {}

  private interface Use {
    void of(NodeInChild node, TapClient client) throws Exception;
  }

  @Test
  void aStartReplaysAndReadsNoMoreForMoreData() throws Exception {
    Work first = start(RestartTest::stop);
    Work smallStopped = start(RestartTest::killAfterAFewWrites);
    Work smallKilled = start(RestartTest::killAfterALoad);
    Work loadKilled = start(RestartTest::stop);
    Work largeStopped = start(RestartTest::killAfterAFewWrites);
    Work largeKilled =
        start(
            (node, client) -> {
              assertThat(count(client, "c")).isEqualTo(DOCUMENTS);
              assertThat(count(client, "few")).isEqualTo(2 * FEW);
            });

    SoftAssertions all = new SoftAssertions();
    all.assertThat(smallStopped.entries).as("entries after a clean stop").isZero();
    all.assertThat(largeStopped.entries).as("entries after a clean stop").isZero();
    // one entry has created the collection
    all.assertThat(smallKilled.entries).as("entries after a kill").isEqualTo(FEW + 1);
    all.assertThat(largeKilled.entries).as("entries after a kill").isEqualTo(FEW);
    all.assertThat(loadKilled.entries)
        .as("entries after a kill under load")
        .isBetween(1L, MAX_UNFLUSHED / DOCUMENT_BYTES);
    all.assertThat(List.of(smallStopped, smallKilled, largeStopped, largeKilled))
        .allSatisfy(
            work -> assertThat(work.bytes - first.bytes).as("bytes read").isLessThan(MAX_READ));
    all.assertThat(List.of(size("base"), size("oplog")))
        .as("bytes on disk")
        .allMatch(bytes -> bytes > MAX_READ);
    all.assertAll();
  }

  private long size(String part) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("data").resolve(part))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static void stop(NodeInChild node, TapClient client) {
    assertThat(node.stop()).isZero();
  }

  private static void killAfterAFewWrites(NodeInChild node, TapClient client) {
    TapCollection<Document> few = client.database("test").collection("few");
    for (int i = 0; i < FEW; i++) {
      few.insertOne(new Document());
    }
    node.kill();
  }

  private static void killAfterALoad(NodeInChild node, TapClient client) throws Exception {
    new BulkLoad(client, new StampedDocuments(DOCUMENT_BYTES, DOCUMENT_BYTES)).load(DOCUMENTS);
    node.kill();
  }

  private static long count(TapClient client, String collection) {
    return client.database("test").collection(collection).countDocuments(new Document());
  }

  /** Starts the node and uses it. Returns the work of that start. */
  private Work start(Use use) throws Exception {
    NodeInChild.Setup setup =
        new NodeInChild.Setup(directory, directory.resolve("data"), HEAP_MEGABYTES, OPTIONS);
    Files.deleteIfExists(setup.log());
    try (NodeInChild node = NodeInChild.start(setup);
        TapClient client = node.connect()) {
      Work work = new Work(replayed(setup.log()), bytesRead(node));
      System.out.printf("start in %d ms: %s%n", node.startUp().toMillis(), work);
      use.of(node, client);
      return work;
    }
  }

  private static long replayed(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .takeWhile(line -> !line.contains("Waiting for connections"))
        .filter(line -> line.contains("\"Replayed the oplog\""))
        .mapToLong(
            line ->
                Document.parse(line)
                    .getEmbedded(List.of("attr", "entries"), Number.class)
                    .longValue())
        .sum();
  }

  /** Also those that the page cache has served. */
  private static long bytesRead(NodeInChild node) throws IOException {
    String first = Files.readAllLines(Path.of("/proc", "" + node.pid(), "io")).getFirst();
    return Long.parseLong(first.replace("rchar: ", ""));
  }
}
