// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.Engine;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.searchindex.SearchEvents;
import io.tapdb.search.io.DiskDirectories;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: searches are exact while a writer, the indexer and merges of files on disk run beside them.
 * Method: each runs on a thread of its own, and each search is compared with a scan.
 */
@Tag("full")
class ConcurrentSearchTest {
  private static final int SEARCHES = 150;
  private static final int DOCUMENTS = 50;

  private final AtomicBoolean ended = new AtomicBoolean();

  @Test
  void everySearchEqualsAScan(@TempDir Path directory) throws Exception {
    SearchedEngine engine = new SearchedEngine(new DiskDirectories(directory));
    engine.create("default", SearchedEngine.TEXT);
    engine.settle();
    Engine shared = engine.test.engine();
    RandomGenerator random = new SplittableRandom(1);
    // one write for each search, so that neither outruns the other on any machine
    Semaphore writes = new Semaphore(0);
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      Future<?> writer = repeat(threads, writes, () -> write(engine.test, random));
      Semaphore passes = new Semaphore(0);
      Future<?> indexer =
          repeat(
              threads,
              passes,
              () -> {
                shared.maintenance().advanceStable(shared.published());
                var unused = engine.work(SearchedEngine.REFRESH_MILLIS);
              });
      Runnable searches =
          () -> {
            for (int i = 0; i < SEARCHES; i++) {
              writes.release();
              passes.release(i % 10 == 0 ? 1 : 0);
              compare(engine, "w" + i % 3, shared.published().timestamp());
            }
          };
      try {
        for (Future<?> each : List.of(threads.submit(searches), threads.submit(searches))) {
          each.get();
        }
      } finally {
        ended.set(true);
        writes.release();
        passes.release();
      }
      writer.get();
      indexer.get();
    }
    engine.settle();
    compare(engine, "w0", shared.published().timestamp());
    assertThat(engine.events).containsExactly(SearchEvents.Kind.BUILT);
    shared.search().close();
  }

  private Future<?> repeat(ExecutorService threads, Semaphore turns, Runnable task) {
    return threads.submit(
        () -> {
          for (turns.acquireUninterruptibly(); !ended.get(); turns.acquireUninterruptibly()) {
            task.run();
          }
        });
  }

  private static void write(TestEngine test, RandomGenerator random) {
    int id = random.nextInt(DOCUMENTS);
    String change = "{$set: {t: 'w" + random.nextInt(3) + "'}}";
    switch (random.nextInt(10)) {
      case 0 -> test.update("{_id: {$gte: " + id + "}}", change, true, false);
      case 1 -> test.delete("{_id: " + id + "}", false);
      default -> test.update("{_id: " + id + "}", change, false, true);
    }
  }

  private static void compare(SearchedEngine engine, String word, long timestamp) {
    assertThat(engine.aggregate("[" + SearchedEngine.text(word) + "]", ReadAt.entry(timestamp)))
        .containsExactlyInAnyOrderElementsOf(
            engine.aggregate("[{$match: {t: '" + word + "'}}]", ReadAt.entry(timestamp)));
  }
}
