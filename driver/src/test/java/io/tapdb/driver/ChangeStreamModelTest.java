// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.tapdb.driver.fake.FakeChanges;
import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeSet;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stream that is interrupted in every way shows each change once, in order. */
class ChangeStreamModelTest {
  private static final int CHANGES = 60;
  private static final int TROUBLE_IN = 6;

  /** After so many reads, a change that has not come is missing. */
  private static final int MAX_READS = 3000;

  private final List<Integer> seen = new ArrayList<>();

  @Test
  @Tag("full")
  void eachChangeComesOnceWhateverFails() {
    Seeds.forEach(3, this::run);
  }

  private void run(RandomGenerator random) {
    seen.clear();
    RandomGenerator ofServers = new SplittableRandom(random.nextLong());
    FakeChanges changes = new FakeChanges(command -> spoil(command, ofServers));
    try (FakeSet set = FakeSet.start(2);
        TapClient client = TapClient.connect(set.uri("heartbeatFrequencyMS=500"))) {
      changes.serve(set.member(0));
      changes.serve(set.member(1));
      int primary = 0;
      try (TapChangeStream<Document> stream = open(client)) {
        int added = 0;
        for (int reads = 0; reads < MAX_READS && !seen.contains(CHANGES); reads++) {
          if (added < CHANGES && random.nextBoolean()) {
            changes.add();
            added++;
          }
          if (random.nextInt(40) == 0) {
            set.secondary(primary);
            primary = 1 - primary;
            set.elect(primary);
          }
          read(stream, random);
        }
      }
    }
    assertThat(seen).containsExactlyElementsOf(IntStream.rangeClosed(1, CHANGES).boxed().toList());
  }

  /** Opening for the first time is not resumed. */
  private static TapChangeStream<Document> open(TapClient client) {
    while (true) {
      try {
        return client.database().collection("stock").watch().open();
      } catch (TapException failure) {
        assertThat(failure).hasMessageNotContaining("closed");
      }
    }
  }

  private static boolean spoil(FakeCommand command, RandomGenerator random) {
    synchronized (random) {
      switch (random.nextInt(TROUBLE_IN * 3)) {
        case 0 -> command.breakStream(Status.UNAVAILABLE);
        case 1 -> command.fail(43, "CursorNotFound", "gone");
        case 2 ->
            command.reply(
                "{ok: 0, code: 11602, codeName: 'InterruptedDueToReplStateChange', errmsg: 'e',"
                    + " errorLabels: ['ResumableChangeStreamError']}");
        default -> {
          return false;
        }
      }
      return true;
    }
  }

  /** Reads in a random way; if the stream cannot be resumed at once, the next call does it. */
  private void read(TapChangeStream<Document> stream, RandomGenerator random) {
    try {
      switch (random.nextInt(8)) {
        case 0 -> interrupted(stream);
        case 1 -> cancelled(stream);
        case 2, 3 -> stream.nextBatchAsync().join().forEach(this::note);
        default -> note(stream.tryNext());
      }
    } catch (CompletionException failure) {
      assertThat(failure).hasCauseInstanceOf(TapException.class);
    } catch (TapException failure) {
      assertThat(stream.isExhausted()).isFalse();
    }
  }

  private void interrupted(TapChangeStream<Document> stream) {
    Thread.currentThread().interrupt();
    try {
      note(stream.tryNext());
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  private void cancelled(TapChangeStream<Document> stream) {
    CompletableFuture<List<TapChange<Document>>> batch = stream.nextBatchAsync();
    if (!batch.cancel(true)) {
      batch.join().forEach(this::note);
    }
  }

  private void note(TapChange<Document> change) {
    if (change != null) {
      seen.add(change.fullDocument().getInteger("n"));
    }
  }
}
