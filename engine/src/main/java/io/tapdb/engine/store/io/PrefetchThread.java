// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.PrefetchingScan;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** The second thread of a long scan. A process has at most one for every second processor. */
final class PrefetchThread implements PrefetchingScan.Prefetcher {
  /**
   * Stretches are charged to no account, so all together stay below a sixty-fourth of the heap,
   * apart from a large record that a prefetcher reads and drops.
   */
  private static final long HEAP_FOR_EACH = 64L * 4 * PrefetchingScan.STRETCH_BYTES;

  private static final Semaphore FREE =
      new Semaphore(
          (int)
              Math.min(
                  Runtime.getRuntime().availableProcessors() / 2,
                  Runtime.getRuntime().maxMemory() / HEAP_FOR_EACH));

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("prefetch").daemon().factory());

  private PrefetchThread() {}

  static Optional<PrefetchingScan.Prefetcher> ifFree() {
    return FREE.tryAcquire() ? Optional.of(new PrefetchThread()) : Optional.empty();
  }

  @Override
  public void execute(Runnable work) {
    thread.execute(work);
  }

  @Override
  public void close() {
    thread.close();
    FREE.release();
  }
}
