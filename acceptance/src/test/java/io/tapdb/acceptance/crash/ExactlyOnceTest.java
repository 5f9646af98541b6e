// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Soak;
import java.util.concurrent.atomic.AtomicReference;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Goal: during failovers clients see no errors, and every write takes effect exactly once. Method:
 * three processes; one client inserts consecutive numbers and another counts by {@code $inc}, while
 * primaries are killed, stopped or asked to step down.
 */
@ExtendWith(SharedSet.class)
@Tag("full")
class ExactlyOnceTest {

  @Test
  void twoFailoversAreNotNoticed(TestCluster set) throws Exception {
    failOver(set, 2);
  }

  @Test
  @Tag("soak")
  void twentyFailoversAreNotNoticed(TestCluster set) throws Exception {
    failOver(set, Soak.scale(20, 6));
  }

  private static void failOver(TestCluster set, int rounds) throws Exception {
    SharedSet.electQuickly(set);
    try (TapClient client = set.connect("");
        Loop inserts = new Loop("inserts", new Inserts(client));
        Loop counts = new Loop("counts", new Counts(client))) {
      for (int round = 0; round < rounds; round++) {
        SetChecks.settle(set);
        inserts.awaitMore();
        counts.awaitMore();
        int old = set.primary();
        switch (round % 3) {
          case 0 -> {
            set.process(old).kill();
            TestCluster.await("another primary", () -> set.primary() >= 0);
            inserts.awaitMore();
            counts.awaitMore();
            set.startMember(old);
          }
          case 1 -> {
            set.admin(
                old, new Document("replSetStepDown", 5).append("secondaryCatchUpPeriodSecs", 4));
            TestCluster.await("another primary", () -> set.primaryOtherThan(old) >= 0);
          }
          default -> {
            set.freeze(old, true);
            TestCluster.await("another primary", () -> set.primaryOtherThan(old) >= 0);
            inserts.awaitMore();
            counts.awaitMore();
            set.freeze(old, false);
          }
        }
        inserts.awaitMore();
        counts.awaitMore();
        SetChecks.awaitState(set, old, "SECONDARY");
      }
      inserts.stop();
      counts.stop();
      TapCollection<Document> stored =
          client.database("test").collection("numbers").withReadConcern(TapReadConcern.MAJORITY);
      assertThat(stored.countDocuments(new Document())).isEqualTo(inserts.count());
      assertThat(stored.countDocuments(new Document("_id", new Document("$gte", inserts.count()))))
          .isZero();
      Document counter =
          client
              .database("test")
              .collection("counters")
              .withReadConcern(TapReadConcern.MAJORITY)
              .findOne(new Document("_id", 1));
      assertThat(counter.getInteger("n")).isEqualTo(counts.count());
    }
  }

  /** One write after another. */
  private interface Step {
    void write(int number);
  }

  private record Inserts(TapCollection<Document> numbers) implements Step {
    Inserts(TapClient client) {
      this(client.database("test").collection("numbers"));
    }

    @Override
    public void write(int number) {
      numbers.insertOne(new Document("_id", number));
    }
  }

  private record Counts(TapCollection<Document> counters) implements Step {
    private static final Document COUNTER = new Document("_id", 1);
    private static final Document ONE_MORE = new Document("$inc", new Document("n", 1));

    Counts(TapClient client) {
      this(client.database("test").collection("counters"));
      counters.insertOne(new Document(COUNTER).append("n", 0));
    }

    @Override
    public void write(int number) {
      if (number % 2 == 0) {
        assertThat(counters.updateOne(COUNTER, ONE_MORE).modifiedCount()).isEqualTo(1);
      } else {
        assertThat(counters.findOneAndUpdate(COUNTER, ONE_MORE)).containsEntry("n", number);
      }
    }
  }

  /** A thread that writes until it is stopped or fails. */
  private static final class Loop implements AutoCloseable {
    private final Thread thread;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile boolean stopped;
    private volatile int count;

    Loop(String name, Step step) {
      thread =
          Thread.ofPlatform()
              .name(name)
              .start(
                  () -> {
                    try {
                      for (int number = 0; !stopped; number++) {
                        step.write(number);
                        count = number + 1;
                      }
                    } catch (RuntimeException | AssertionError wrong) {
                      failure.set(wrong);
                    }
                  });
    }

    int count() {
      return count;
    }

    void awaitMore() {
      int before = count;
      TestCluster.await("more writes", () -> count > before + 1 || failure.get() != null);
      check();
    }

    private void check() {
      if (failure.get() != null) {
        throw new AssertionError("a writer got an error", failure.get());
      }
    }

    void stop() throws InterruptedException {
      stopped = true;
      thread.join();
      check();
    }

    @Override
    public void close() {
      stopped = true;
      try {
        thread.join();
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
