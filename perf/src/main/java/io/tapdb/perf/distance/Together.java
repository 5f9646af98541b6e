// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.distance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs measurements that mostly wait at the same time. All are prepared before the first begins,
 * and they begin one after another, since that is when they need the processors.
 */
final class Together {
  private static final int PREPARING_AT_ONCE = 3;

  private Together() {}

  /** Each job calls its argument once, when it is prepared. */
  static void run(List<Consumer<Runnable>> jobs, Duration stagger) {
    Semaphore preparing = new Semaphore(PREPARING_AT_ONCE);
    Phaser prepared = new Phaser(jobs.size());
    List<CompletableFuture<Void>> running = new ArrayList<>();
    for (Consumer<Runnable> job : jobs) {
      long delay = stagger.toMillis() * running.size();
      AtomicBoolean hasArrived = new AtomicBoolean();
      Runnable arrive =
          () -> {
            if (!hasArrived.getAndSet(true)) {
              preparing.release();
              prepared.arrive();
            }
          };
      Runnable ready =
          () -> {
            arrive.run();
            prepared.awaitAdvance(0);
            new CompletableFuture<>().completeOnTimeout(0, delay, TimeUnit.MILLISECONDS).join();
          };
      preparing.acquireUninterruptibly();
      running.add(
          CompletableFuture.runAsync(() -> job.accept(ready), Thread.ofPlatform()::start)
              .whenComplete((done, failure) -> arrive.run()));
    }
    CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
  }
}
