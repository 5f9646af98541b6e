// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A few threads that work off steps: those of one lane in their order, and several lanes at a time.
 * Whoever adds a step waits while too much is outstanding. After a failure no further step begins.
 */
public final class Senders implements AutoCloseable {
  private static final int THREADS = 4;

  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("send-", 1).factory());
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final int capacity;
  private final Semaphore room;

  /**
   * Steps that never overtake each other, such as the batches of a collection. One thread adds
   * them.
   */
  public final class Lane {
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    private Lane() {}

    /** Adds a step, which takes so much of the capacity until it has ended. */
    public void add(int weight, Runnable step) {
      room.acquireUninterruptibly(weight);
      last = last.thenRunAsync(() -> attempt(weight, step), threads);
    }
  }

  /** The capacity bounds the weights of the steps that wait or run. */
  public Senders(int capacity) {
    this.capacity = capacity;
    this.room = new Semaphore(capacity, true);
  }

  /** Opens a lane. */
  public Lane lane() {
    return new Lane();
  }

  private void attempt(int weight, Runnable step) {
    try {
      if (!hasFailed()) {
        step.run();
      }
    } catch (RuntimeException | Error failed) {
      failure.compareAndSet(null, failed);
    } finally {
      room.release(weight);
    }
  }

  public boolean hasFailed() {
    return failure.get() != null;
  }

  /** Throws what the first failed step has thrown, if one has. */
  public void check() {
    Throwable failed = failure.get();
    if (failed != null) {
      throw failed instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(failed);
    }
  }

  /** Waits until all steps have ended, and throws the first failure. */
  public void await() {
    drain();
    check();
  }

  /** Waits until all steps have ended, but no longer than that. */
  public void awaitAtMost(Duration limit) throws InterruptedException {
    if (room.tryAcquire(capacity, limit.toMillis(), TimeUnit.MILLISECONDS)) {
      room.release(capacity);
    }
  }

  private void drain() {
    room.acquireUninterruptibly(capacity);
    room.release(capacity);
  }

  /** Waits until all steps have ended, whether or not they fail. */
  @Override
  public void close() {
    drain();
    threads.shutdown();
  }
}
