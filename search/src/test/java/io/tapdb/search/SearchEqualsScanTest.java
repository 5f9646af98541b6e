// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import io.tapdb.testkit.Mutant;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: every search matches exactly the documents that a scan of its snapshot matches. Method:
 * random writes, transactions, flushes, crashes, rollbacks, full disks and new definitions, with an
 * indexer that runs at random moments; after each step, searches at random snapshots.
 */
class SearchEqualsScanTest {
  private static final int STEPS = 200;
  private static final int DOCUMENTS = 30;
  private static final String INDEX = "io.tapdb.engine.searchindex.";

  @Test
  @Tag("full")
  void everySearchEqualsAScan() {
    long compared = 0;
    for (long seed = 1; seed <= Long.getLong("seeds", 4); seed++) {
      compared += new Run(seed).run();
    }
    assertThat(compared).isGreaterThan(Long.getLong("seeds", 4) * STEPS / 2);
  }

  @Test
  @Tag("release")
  void showingLaterVersionsToAnEarlierSnapshotIsFound() {
    assertFound(
        Mutant.of(INDEX + "Overlay", "upTo = later(watermarks.newest(), at)", "upTo = at")
            // the overlay's own check would stop it first
            .and(INDEX + "Overlay", "!Invariant.THOROUGH || from == null", "true"));
  }

  @Test
  @Tag("release")
  void indexingWhatIsRolledBackLaterIsFound() {
    assertFound(
        Mutant.of(INDEX + "Shared", "store.maintenance().stable().timestamp()", "published"));
  }

  @Test
  @Tag("release")
  void anOverlayThatOmitsChangesIsStoppedAtItsCause() {
    Mutant faulty =
        Mutant.of(INDEX + "Overlay", "!isAfter(handle.totals().changed(), same)", "same != 0");

    assertThatThrownBy(() -> faulty.run(() -> runSeeds(4)))
        .hasMessageContaining("a search overlay covers every change that its index lacks")
        .hasStackTraceContaining("Overlay.at");
  }

  @Test
  @Tag("release")
  void indexingFromTheNewestSnapshotIsStoppedAtItsCause() {
    Mutant faulty = Mutant.of(INDEX + "IndexFeed", "openNear(at)", "open()");

    assertThatThrownBy(() -> faulty.run(() -> runSeeds(4)))
        .hasMessageContaining("only stable data enter the files of a search index")
        .hasStackTraceContaining("IndexFeed.round");
  }

  private static void runSeeds(int count) {
    LongStream.rangeClosed(1, count).forEach(seed -> new Run(seed).run());
  }

  private static void assertFound(Mutant faulty) {
    assertThatThrownBy(() -> faulty.run(() -> runSeeds(50)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("hits of");
  }

  private static final class Run {
    private final long seed;
    private final RandomGenerator random;
    private final SearchedEngine engine;
    private final TestEngine test;

    /** How many entries of the log can never be rolled back. */
    private int stable;

    private long transactions;
    private long compared;

    Run(long seed) {
      this.seed = seed;
      this.random = new SplittableRandom(seed);
      this.engine = new SearchedEngine();
      this.test = engine.test;
    }

    long run() {
      stable = test.log.size();
      for (int i = random.nextInt(3) * DOCUMENTS; i > 0; i--) {
        write();
      }
      for (int i = 0; i < STEPS; i++) {
        if (engine.collection().searchIndexes().size() < 2) {
          define();
        }
        step();
        compare(ReadAt.NEWEST);
        int earlier = Math.max(0, test.log.size() - 1 - random.nextInt(40));
        compare(ReadAt.entry(test.log.get(earlier).opTime().timestamp()));
      }
      engine.directories.full(false);
      engine.settle();
      Doc report =
          test.engine().listings().validate(TestEngine.COLL, Operation.UNSTOPPABLE, (a, b) -> {});
      assertThat(report.get("warnings").doc().values()).as("hits of validate").isEmpty();
      return compared;
    }

    private void define() {
      engine.create("vectors", SearchedEngine.VECTORS);
      if (engine.collection().searchIndex("default") == null) {
        engine.create("default", SearchedEngine.TEXT);
      }
    }

    private void step() {
      int choice = random.nextInt(100);
      if (choice < 40) {
        write();
      } else if (choice < 50) {
        transact();
      } else if (choice < 62) {
        stable =
            random.nextBoolean() ? test.log.size() : random.nextInt(stable, test.log.size() + 1);
        test.engine().maintenance().advanceStable(test.log.get(stable - 1).opTime());
      } else if (choice < 85) {
        var unused = engine.work(random.nextInt(3000));
      } else if (choice < 91) {
        test.engine().maintenance().seal();
        test.advanceClock(random.nextInt(1000));
        test.flush(test.log.get(stable - 1).opTime());
      } else if (choice < 95) {
        crash();
      } else if (choice < 97) {
        engine.directories.full(random.nextInt(3) == 0);
      } else if (choice < 99) {
        engine.update(
            "default", random.nextBoolean() ? SearchedEngine.TEXT : "{mappings: {dynamic: true}}");
      } else {
        engine.drop(random.nextBoolean() ? "default" : "vectors");
      }
    }

    /** Loses what is not stable, in part, and what Lucene has not committed, or else commits. */
    private void crash() {
      if (random.nextBoolean()) {
        test.engine().search().close();
      }
      test.advanceClock(1000);
      test.crash(random.nextInt(stable, test.log.size() + 1));
      if (random.nextBoolean()) {
        write();
      }
    }

    private String word() {
      return "w" + random.nextInt(3);
    }

    private void write() {
      int id = random.nextInt(DOCUMENTS);
      switch (random.nextInt(8)) {
        case 0 ->
            test.update("{_id: {$gte: " + id + "}}", "{$set: {t: '" + word() + "'}}", true, false);
        case 1 -> test.update("{_id: {$lt: " + id + "}}", "{$inc: {n: 1}}", true, false);
        case 2 -> test.delete("{_id: {$mod: [10, " + id % 10 + "]}}", true);
        default ->
            test.update(
                "{_id: " + id + "}", "{v: [1, " + id + "], t: '" + word() + "'}", false, true);
      }
    }

    private void transact() {
      Transaction open = test.begin(SessionId.of(new UUID(0, 1)), ++transactions);
      for (int i = 0; i < 3; i++) {
        test.in(open);
        write();
        test.in(null);
        compare(ReadAt.in(open));
        test.update("{_id: 'other'}", "{v: [0, 0], t: '" + word() + "'}", false, true);
        var unused = engine.work(random.nextInt(2000));
      }
      test.commit(open);
    }

    private void compare(ReadAt at) {
      String word = word();
      boolean isText = random.nextBoolean();
      String search =
          isText
              ? SearchedEngine.text(word)
              : "{$vectorSearch: {index: 'vectors', path: 'v', queryVector: [0, 0], limit: 100,"
                  + (" exact: true, filter: {t: '" + word + "'}}}");
      try {
        if (exists(isText ? "default" : "vectors", at)) {
          assertThat(engine.aggregate("[" + search + "]", at))
              .as("hits of %s in seed %d", search, seed)
              .containsExactlyInAnyOrderElementsOf(
                  engine.aggregate("[{$match: {t: '" + word + "'}}]", at));
          compared++;
        }
      } catch (TapdbException refused) {
        assertThat(refused.getMessage())
            .containsAnyOf(
                "is being built",
                "no snapshot",
                "no longer be read",
                "has been dropped",
                "lacks more");
      }
    }

    private boolean exists(String index, ReadAt at) {
      try (ReadView view = test.engine().links().readView(LinkId.of(""), at)) {
        CollectionEntry collection = view.catalog().find(TestEngine.COLL);
        return collection != null && collection.searchIndex(index) != null;
      }
    }
  }
}
