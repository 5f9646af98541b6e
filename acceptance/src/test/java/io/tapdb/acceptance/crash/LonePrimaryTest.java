// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tapdb.driver.TapAsyncCollection;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.driver.TapWriteConcernException;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.LoadResult;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.bson.types.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: in a set with an arbiter whose secondary is down, the primary accepts writes as long as
 * there is disk space, even beyond its heap size, and recovers from a crash in that state. Method:
 * processes with a small heap, and far more writes than it can hold; because no majority has them,
 * they must not be flushed from memory to the stable store.
 */
class LonePrimaryTest {
  private static final int HEAP_MEGABYTES = 256;
  private static final int IN_FLIGHT = 64;

  /** A start that takes this long, in total, has to log its progress. */
  private static final double REPORTED_AFTER_SECONDS = 8;

  private static final String REPLAYING = "\"Replaying the oplog\"";
  private static final String GOES_ON = "\"Replaying the oplog goes on\"";
  private static final String REPLAYED = "\"Replayed the oplog\"";

  @TempDir private Path directory;

  private final AtomicInteger written = new AtomicInteger();

  @Test
  @Tag("soak")
  void writesGoOnInLittleMemoryAndAreReplayed() throws Exception {
    loseSecondary(8, 16 << 10, false);
  }

  @Test
  @Tag("soak")
  void writesGoOnForTenMinutes() throws Exception {
    int seconds = Soak.scale(600, 30);
    // larger documents fill the heap within a shorter run
    int kilobytes = Math.min(8, Math.ceilDiv(600, seconds));
    loseSecondary(seconds, kilobytes << 10, true);
  }

  private void loseSecondary(int seconds, int documentBytes, boolean comesBack) throws Exception {
    SetShape shape = SetShape.of(3).withArbiter().withHeap(HEAP_MEGABYTES);
    try (TestCluster set = TestCluster.start(directory, shape);
        TapClient client = set.connect("&w=1")) {
      set.awaitHealthy();
      int primary = set.primary();
      int secondary = 1 - primary;
      write(client, "with its secondary", seconds / 2, documentBytes);
      set.process(secondary).kill();
      int beyondHeap = written.get() + (HEAP_MEGABYTES << 20) / documentBytes;
      write(client, "without it", seconds / 2, documentBytes);
      do {
        LoadResult later = write(client, "still without it", seconds / 2, documentBytes);
        assertThat(later.perSecond()).as("writes that go on").isPositive();
      } while (written.get() <= beyondHeap);
      checkMajority(set, client, secondary);
      restart(set, client, primary);
      if (comesBack) {
        set.startMember(secondary);
        SetChecks.awaitEqual(set, List.of(primary, secondary));
      }
    }
  }

  private LoadResult write(TapClient client, String name, int seconds, int documentBytes)
      throws InterruptedException {
    TapAsyncCollection<Document> documents = client.database().async().collection("c");
    byte[] bytes = new byte[documentBytes];
    new Random(documentBytes).nextBytes(bytes);
    LoadResult result =
        new ClosedLoop(IN_FLIGHT, new ClosedLoop.Seconds(0), new ClosedLoop.Seconds(seconds))
            .run(
                name,
                () ->
                    documents.insertOne(
                        new Document("_id", written.incrementAndGet())
                            .append("b", new Binary(bytes))));
    System.out.println(result);
    return result;
  }

  private static void checkMajority(TestCluster set, TapClient client, int secondary) {
    TapCollection<Document> waiting =
        client
            .database()
            .collection("waiting")
            .withWriteConcern(TapWriteConcern.MAJORITY.withTimeoutMillis(200));
    assertThat(catchThrowable(() -> waiting.insertOne(new Document())))
        .isInstanceOf(TapWriteConcernException.class)
        .hasMessageContaining(set.host(secondary) + " is not reachable");
  }

  private void restart(TestCluster set, TapClient client, int primary) throws IOException {
    set.process(primary).kill();
    long logged = Files.size(set.log(primary));
    long begun = System.nanoTime();
    set.startMember(primary);
    double seconds = (System.nanoTime() - begun) / 1e9;
    System.out.printf("started again after %.1f s%n", seconds);
    String log = Files.readString(set.log(primary)).substring((int) logged);
    assertThat(log).contains(REPLAYING, REPLAYED);
    if (seconds > REPORTED_AFTER_SECONDS) {
      assertThat(log).contains(GOES_ON);
    }
    TestCluster.await("the primary to lead again", () -> set.primary() == primary);
    assertThat(client.database().collection("c").countDocuments(new Document()))
        .isEqualTo(written.get());
  }
}
