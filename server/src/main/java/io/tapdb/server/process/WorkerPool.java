// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.sun.management.OperatingSystemMXBean;
import io.tapdb.replica.port.Workers;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Threads with one queue, and their timer. While tasks wait, {@link PoolGrowth} adds threads. */
public final class WorkerPool implements Workers {
  private static final int STOP_SECONDS = 5;

  /** Below this share of their time, processors count as idle. */
  private static final double BUSY = 0.75;

  private final ThreadPoolExecutor workers;
  private final ScheduledThreadPoolExecutor timer;
  private final PoolGrowth.Sizes sizes;
  private final AtomicLong submitted = new AtomicLong();
  private final AtomicLong ended = new AtomicLong();
  private final AtomicBoolean watched = new AtomicBoolean();
  private final AtomicLong looks = new AtomicLong();

  /** The threads that run a task, each with the number of looks when that began. */
  private final Map<Thread, Long> running = new ConcurrentHashMap<>();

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
    this("worker-", new PoolGrowth.Sizes(threads, threads, threads), queue, onFault);
  }

  WorkerPool(String name, PoolGrowth.Sizes sizes, int queue, Consumer<Throwable> onFault) {
    this.sizes = sizes;
    this.onFault = onFault;
    this.queueLimit = queue;
    this.workers =
        new ThreadPoolExecutor(
            sizes.first(),
            sizes.first(),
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
    if (sizes.max() > sizes.first()
        && !watched.get()
        && submitted.get() - ended.get() > sizes.first()
        && watched.compareAndSet(false, true)) {
      lookSoon(new PoolGrowth(sizes, WorkerPool::wereProcessorsIdle, ended.get()));
    }
  }

  /** Where the system does not tell, the load is negative, and the pool grows. */
  private static boolean wereProcessorsIdle() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad() < BUSY;
  }

  private void lookSoon(PoolGrowth growth) {
    var unused = timer.schedule(() -> look(growth), PoolGrowth.LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Runs on the timer's thread, which alone changes the size. */
  private void look(PoolGrowth growth) {
    long endedNow = ended.get();
    long pending = submitted.get() - endedNow;
    if (pending < sizes.first()) {
      resize(sizes.first());
      watched.set(false);
      watchIfFull();
      return;
    }
    long longBefore = looks.incrementAndGet() - growth.looksOfLongTask();
    int longTasks = (int) running.values().stream().filter(begun -> begun <= longBefore).count();
    int size = growth.next(endedNow, pending, longTasks);
    resize(size);
    lookSoon(growth);
  }

  /** The core size may never exceed the maximum. */
  private void resize(int size) {
    workers.setCorePoolSize(Math.min(size, workers.getCorePoolSize()));
    workers.setMaximumPoolSize(size);
    workers.setCorePoolSize(size);
  }

  @Override
  public boolean tryExecute(Runnable task) {
    if (waiting() >= queueLimit) {
      return false;
    }
    execute(task);
    return true;
  }

  @Override
  public boolean areIdle() {
    return ended.get() == submitted.get();
  }

  private void guarded(Runnable task) {
    running.put(Thread.currentThread(), looks.get());
    try {
      task.run();
    } catch (Throwable fault) {
      onFault.accept(fault);
    } finally {
      running.remove(Thread.currentThread());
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
