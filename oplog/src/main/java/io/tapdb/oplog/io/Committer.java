// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.SyncListener;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The thread that makes a log durable: it writes and fsyncs the pending entries, reports how far
 * the log is durable, and repeats, so that all entries appended during one fsync share the next.
 *
 * <p>{@link #wake} is called after each append and costs a volatile read while the thread is busy.
 * Before it sleeps, the thread announces that and checks for entries once more, so no wake-up is
 * lost. After an idle period it marks on disk how far the log is durable. While the disk is full,
 * writes are retried. Any other disk failure goes to the fault handler and ends the thread, as it
 * is then unknown what is on disk.
 */
public final class Committer implements AutoCloseable {
  private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long FULL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Oplog oplog;
  private final SyncListener syncs;
  private final Consumer<OpTime> onDurable;
  private final Consumer<Throwable> onFault;
  private final Thread thread;
  private volatile boolean asleep;
  private volatile boolean closed;

  /**
   * Starts the thread.
   *
   * @param onDurable called on this thread after each fsync with the newest durable entry
   * @param onFault called once when the disk has failed
   */
  public Committer(
      Oplog oplog, SyncListener syncs, Consumer<OpTime> onDurable, Consumer<Throwable> onFault) {
    this.oplog = oplog;
    this.syncs = syncs;
    this.onDurable = onDurable;
    this.onFault = onFault;
    this.thread = Thread.ofPlatform().name("oplog-committer").daemon().unstarted(this::run);
    thread.start();
  }

  /** Called after an append. */
  public void wake() {
    if (asleep) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    try {
      while (!closed) {
        commit();
      }
    } catch (Throwable fault) {
      onFault.accept(fault);
    }
  }

  @SuppressWarnings("ThreadPriorityCheck")
  private void commit() throws IOException {
    try {
      if (sync()) {
        onDurable.accept(oplog.durable());
        // with few cores this lets ready writers append before the next fsync
        Thread.yield();
      } else {
        sleep();
      }
    } catch (DiskFullException full) {
      LockSupport.parkNanos(FULL_NANOS);
    }
  }

  private boolean sync() throws IOException {
    boolean synced = false;
    syncs.began();
    try {
      synced = oplog.commit();
      return synced;
    } finally {
      syncs.ended(synced);
    }
  }

  private void sleep() throws IOException {
    asleep = true;
    if (oplog.pendingBytes() == 0 && !closed) {
      LockSupport.parkNanos(QUIET_NANOS);
      if (oplog.pendingBytes() == 0 && !closed) {
        oplog.markForced();
        if (oplog.pendingBytes() == 0 && !closed) {
          LockSupport.park();
        }
      }
    }
    asleep = false;
  }

  /** Ends the thread; pending entries are left to {@link Oplog#close}. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    boolean interrupted = false;
    while (thread.isAlive() && !thread.equals(Thread.currentThread())) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
