// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapAsyncCollection;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.LoadResult;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Goal: members that pause for half a second, as for garbage collection or a slow disk, cause no
 * election. Method: three processes with default settings under maximum write load; a random member
 * is frozen and resumed, again and again. Any new term would be visible on all members in the end.
 */
@ExtendWith(SharedSet.class)
@Tag("full")
class PausedMembersTest {
  private static final long PAUSE_MILLIS = 500;
  private static final long LONGEST_PEACE_MILLIS = 1000;
  private static final int IN_FLIGHT = 64;
  private static final int DOCUMENTS = 20_000;
  private static final String PADDING = "x".repeat(400);

  private final RandomGenerator random = Seeds.random();
  private final CountDownLatch over = new CountDownLatch(1);
  private final AtomicInteger written = new AtomicInteger();

  @Test
  void halfASecondCostsNoElection(TestCluster set) throws Exception {
    pause(set, 8);
  }

  @Test
  @Tag("soak")
  void halfASecondCostsNoElectionInTenMinutes(TestCluster set) throws Exception {
    pause(set, Soak.scale(600, 30));
  }

  private void pause(TestCluster set, int seconds) throws Exception {
    try (TapClient client = set.connect("")) {
      int primary = set.primary();
      long term = term(set, primary);
      FutureTask<Integer> pauses = new FutureTask<>(() -> pauseMembers(set));
      Thread.ofPlatform().name("pauses").start(pauses);
      LoadResult load;
      try {
        load = write(client, seconds);
      } finally {
        over.countDown();
      }
      System.out.println(pauses.get() + " pauses under " + load);
      assertThat(pauses.get()).isGreaterThan(seconds / 2);
      assertThat(set.primary()).isEqualTo(primary);
      for (int member = 0; member < set.size(); member++) {
        assertThat(term(set, member)).as("term of member %d", member).isEqualTo(term);
      }
    }
  }

  private static long term(TestCluster set, int member) {
    return set.status(member).getLong("term");
  }

  private int pauseMembers(TestCluster set) throws Exception {
    int pauses = 0;
    while (!over.await(random.nextLong(LONGEST_PEACE_MILLIS), TimeUnit.MILLISECONDS)) {
      int member = random.nextInt(set.size());
      set.freeze(member, true);
      boolean unused = over.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      set.freeze(member, false);
      pauses++;
    }
    return pauses;
  }

  /** Writes as fast as the set accepts; any failed write ends it. */
  private LoadResult write(TapClient client, int seconds) throws InterruptedException {
    TapAsyncCollection<Document> documents =
        client.withWriteConcern(TapWriteConcern.MAJORITY).database().async().collection("c");
    return new ClosedLoop(IN_FLIGHT, new ClosedLoop.Seconds(0), new ClosedLoop.Seconds(seconds))
        .run(
            "full load",
            () -> {
              int number = written.incrementAndGet();
              Document id = new Document("_id", number % DOCUMENTS);
              Document document = new Document(id).append("n", number).append("pad", PADDING);
              return documents.replaceOne(id, document, new TapOptions().upsert(true));
            });
  }
}
