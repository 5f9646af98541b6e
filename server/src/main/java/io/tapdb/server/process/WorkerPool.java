// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.replica.port.Workers;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Threads with one queue, and their timer. When tasks wait and none has ended for a moment, the
 * running ones are taken for long ones, and further threads start beside them, up to a maximum.
 */
public final class WorkerPool implements Workers {
  private static final int STOP_SECONDS = 5;
  private static final int LOOK_MILLIS = 20;

  private final ThreadPoolExecutor workers;
  private final ScheduledThreadPoolExecutor timer;
  private final int usualThreads;
  private final int maxThreads;
  private final AtomicLong submitted = new AtomicLong();
  private final AtomicLong ended = new AtomicLong();
  private final AtomicBoolean watched = new AtomicBoolean();
  private final int queueLimit;
  private final Consumer<Throwable> onFault;

  /**
   * A pool that does not grow.
   *
   * @param threads maximum number; idle ones end
   * @param queue number of waiting tasks at which new requests are refused
   * @param onFault called with exceptions that escape a task
   */
  public WorkerPool(int threads, int queue, Consumer<Throwable> onFault) {
    this("worker-", threads, threads, queue, onFault);
  }

  WorkerPool(String name, int threads, int maxThreads, int queue, Consumer<Throwable> onFault) {
    this.usualThreads = threads;
    this.maxThreads = maxThreads;
    this.onFault = onFault;
    this.queueLimit = queue;
    this.workers =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named(name),
            // the queue is unbounded, so tasks are rejected only after the shutdown
            new ThreadPoolExecutor.DiscardPolicy());
    workers.allowCoreThreadTimeOut(true);
    this.timer = new ScheduledThreadPoolExecutor(1, named(name + "timer-"));
    timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  private static ThreadFactory named(String prefix) {
    return Thread.ofPlatform().daemon().name(prefix, 1).factory();
  }

  @Override
  public void execute(Runnable task) {
    submitted.incrementAndGet();
    workers.execute(() -> guarded(task));
    watchIfFull();
  }

  private void watchIfFull() {
    if (maxThreads > usualThreads
        && !watched.get()
        && submitted.get() - ended.get() > usualThreads
        && watched.compareAndSet(false, true)) {
      lookSoon();
    }
  }

  private void lookSoon() {
    long endedBefore = ended.get();
    var unused = timer.schedule(() -> look(endedBefore), LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Runs on the timer's thread, which alone changes the size. */
  private void look(long endedBefore) {
    long endedNow = ended.get();
    long pending = submitted.get() - endedNow;
    int size = workers.getCorePoolSize();
    if (pending < usualThreads) {
      workers.setCorePoolSize(usualThreads);
      workers.setMaximumPoolSize(usualThreads);
      watched.set(false);
      watchIfFull();
      return;
    }
    if (pending > size && endedNow == endedBefore && size < maxThreads) {
      int larger = Math.min(size + usualThreads, maxThreads);
      workers.setMaximumPoolSize(larger);
      workers.setCorePoolSize(larger);
    }
    lookSoon();
  }

  @Override
  public boolean tryExecute(Runnable task) {
    if (waiting() >= queueLimit) {
      return false;
    }
    execute(task);
    return true;
  }

  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (Throwable fault) {
      onFault.accept(fault);
    } finally {
      ended.incrementAndGet();
    }
  }

  @Override
  public void schedule(long afterMillis, Runnable task) {
    // the timer only passes work on, and the pool accepts it however full it is
    var unused = timer.schedule(() -> execute(task), afterMillis, TimeUnit.MILLISECONDS);
  }

  /** Number of tasks that wait for a thread. */
  int waiting() {
    return workers.getQueue().size();
  }

  /** Stops accepting tasks. */
  void shutDown() {
    timer.shutdownNow();
    workers.shutdown();
  }

  @Override
  public boolean stop() {
    shutDown();
    try {
      return workers.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
