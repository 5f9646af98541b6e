// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.replica.port.Workers;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The worker threads of the process and their timer. */
public final class WorkerPool implements Workers {
  private static final int STOP_SECONDS = 5;

  private final ThreadPoolExecutor workers;
  private final ScheduledThreadPoolExecutor timer;
  private final int queueLimit;
  private final Consumer<Throwable> onFault;

  /**
   * A pool.
   *
   * @param threads maximum number; idle ones end
   * @param queue number of waiting tasks at which new requests are refused
   * @param onFault called with exceptions that escape a task
   */
  public WorkerPool(int threads, int queue, Consumer<Throwable> onFault) {
    this.onFault = onFault;
    this.queueLimit = queue;
    this.workers =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("worker-"),
            // the queue is unbounded, so tasks are rejected only after the shutdown
            new ThreadPoolExecutor.DiscardPolicy());
    workers.allowCoreThreadTimeOut(true);
    this.timer = new ScheduledThreadPoolExecutor(1, named("timer-"));
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  private static ThreadFactory named(String prefix) {
    return Thread.ofPlatform().daemon().name(prefix, 1).factory();
  }

  @Override
  public void execute(Runnable task) {
    workers.execute(() -> guarded(task));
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
    }
  }

  @Override
  public void schedule(long afterMillis, Runnable task) {
    if (!timer.isShutdown()) {
      // the timer only passes work on, and the pool accepts it however full it is
      var unused = timer.schedule(() -> execute(task), afterMillis, TimeUnit.MILLISECONDS);
    }
  }

  /** Number of tasks that wait for a thread. */
  int waiting() {
    return workers.getQueue().size();
  }

  @Override
  public boolean stop() {
    timer.shutdownNow();
    workers.shutdown();
    try {
      return workers.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
