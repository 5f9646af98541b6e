// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.document.WouldBlock;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Knows how long the lookups of a store take, and has the threads that make several at once.
 * RocksDB's own {@code MultiGet} reads the blocks of different files one after another, since its
 * Java library is built without asynchronous reads. Thread-safe.
 */
final class DiskReads implements AutoCloseable {
  /** From this mean on, waiting costs several times as much as waking a thread. */
  private static final long SLOW_NANOS = 100_000;

  /** One lookup moves the mean by this fraction, and counts as no longer than the next constant. */
  private static final int WEIGHT = 16;

  /**
   * So it takes several slow lookups to make a disk slow, and not one thread that was preempted.
   */
  private static final long MAX_NANOS = 4 * SLOW_NANOS;

  private static final int MAX_THREADS = 32;
  private static final long IDLE_SECONDS = 60;

  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_THREADS,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          DiskReads::newThread);

  /** An update may be lost to another thread's. */
  private volatile long meanNanos;

  /** No request pays for what these threads allocate, so they leave large values alone. */
  private static Thread newThread(Runnable work) {
    return Thread.ofPlatform()
        .name("disk-read")
        .daemon()
        .unstarted(
            () -> {
              LargeBuffers.setGate((bytes, beforeWaiting) -> WouldBlock.RAISE.run());
              work.run();
            });
  }

  void noteLookup(long nanos) {
    long mean = meanNanos;
    meanNanos = mean + (Math.min(nanos, MAX_NANOS) - mean) / WEIGHT;
  }

  boolean areSlow() {
    return meanNanos >= SLOW_NANOS;
  }

  /** Begins a read at once, or returns false. */
  boolean tryBegin(Runnable read) {
    try {
      threads.execute(read);
      return true;
    } catch (RejectedExecutionException allBusy) {
      return false;
    }
  }

  /** Returns when no thread reads any more. */
  @Override
  public void close() {
    threads.close();
  }
}
