// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.tapdb.document.Operation;
import io.tapdb.engine.admission.BufferQueue;
import io.tapdb.engine.admission.HeapShortage;
import io.tapdb.engine.admission.ShortOperation;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Where the threads of a node wait until the {@link BufferQueue} gives them room. Thread-safe. */
final class BufferGate {
  /** How often a waiting task checks whether its operation was interrupted. */
  private static final long CHECK_NANOS = 20_000_000;

  /** An account that stays full for so long is held by work that will not end soon. */
  private static final long ACCOUNT_NANOS = 10_000_000_000L;

  /** A waiting task keeps its thread, which takes about a sixth of this, mostly beside the heap. */
  private static final long HEAP_BYTES_PER_WAITING_TASK = 1 << 20;

  private final long maxWaiting;
  private final AtomicLong waiting = new AtomicLong();
  private final Supplier<BufferQueue.Usage> usage;
  private final LongSupplier collect;
  private final LongSupplier nanos;

  @GuardedBy("this")
  private final BufferQueue queue;

  @GuardedBy("this")
  private boolean collecting;

  /**
   * The gate of a heap.
   *
   * @param collect runs a full collection, and returns what it leaves; one thread at a time
   */
  BufferGate(
      long heapBytes, Supplier<BufferQueue.Usage> usage, LongSupplier collect, LongSupplier nanos) {
    this.maxWaiting = heapBytes / HEAP_BYTES_PER_WAITING_TASK;
    this.usage = usage;
    this.collect = collect;
    this.nanos = nanos;
    this.queue = new BufferQueue(heapBytes, nanos.getAsLong());
  }

  /** The gate of this JVM's heap. It is open if garbage cannot be told from live data. */
  static BufferGate ofJvm() {
    JvmHeap heap = new JvmHeap();
    long limit = JvmHeap.mayCollect() ? heap.maxBytes() : Long.MAX_VALUE;
    return new BufferGate(limit, heap::usage, heap::collect, System::nanoTime);
  }

  /** A visitor for the task of this thread. */
  Visitor visitor() {
    return new Visitor();
  }

  /**
   * Admits one buffer on a thread that must not wait.
   *
   * @param isCharged as in {@link BufferQueue.Task#markCharged}
   * @throws io.tapdb.document.TapdbException if there is no room
   */
  void admitAtOnce(long bytes, boolean isCharged) {
    Visitor once = new Visitor();
    if (isCharged) {
      once.markCharged();
    }
    if (!once.ask(bytes)) {
      collectIfWanted();
    }
    synchronized (this) {
      boolean refused = queue.isWaiting(once);
      queue.endedWithLease(once);
      if (refused) {
        throw HeapShortage.refusal(bytes);
      }
    }
  }

  /** Waits for a charge to an account to succeed; false if it does not. */
  boolean await(BooleanSupplier charge, Operation request, Runnable beforeWaiting) {
    ShortOperation.requireTimeIfLimited(request);
    try {
      if (waiting.incrementAndGet() > maxWaiting) {
        return false;
      }
      long begun = nanos.getAsLong();
      beforeWaiting.run();
      while (nanos.getAsLong() - begun < ACCOUNT_NANOS && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(this, CHECK_NANOS);
        request.checkForInterrupt();
        if (charge.getAsBoolean()) {
          return true;
        }
      }
      return false;
    } finally {
      waiting.decrementAndGet();
    }
  }

  @GuardedBy("this")
  private void advance() {
    for (BufferQueue.Task each : queue.advance(usage.get(), nanos.getAsLong())) {
      ((Visitor) each).wake();
    }
  }

  private void collectIfWanted() {
    long begun = nanos.getAsLong();
    synchronized (this) {
      advance();
      if (collecting || !queue.wantsCollection(usage.get(), begun)) {
        return;
      }
      collecting = true;
    }
    long left = collect.getAsLong();
    synchronized (this) {
      collecting = false;
      queue.collected(left, begun, nanos.getAsLong());
      advance();
    }
  }

  /** One task, on the thread that runs it. */
  final class Visitor extends BufferQueue.Task {
    private final Thread thread = Thread.currentThread();

    /** Whether it has room for the buffer; if not, it has to {@link #await} that next. */
    boolean ask(long bytes) {
      synchronized (BufferGate.this) {
        if (!queue.ask(this, bytes, usage.get(), nanos.getAsLong())) {
          advance();
        }
        return !queue.isWaiting(this);
      }
    }

    /**
     * Waits for the room that it has asked for.
     *
     * @param request goes on in the end, with or without room, unless it may be refused
     */
    void await(long bytes, Operation request, Runnable beforeWaiting) {
      boolean tooMany = waiting.incrementAndGet() > maxWaiting;
      try {
        ShortOperation.requireTimeIfLimited(request);
        if (tooMany && request.mayBeRefused()) {
          throw HeapShortage.refusal(bytes);
        }
        beforeWaiting.run();
        while (isWaiting(bytes, request.mayBeRefused())) {
          request.checkForInterrupt();
          LockSupport.parkNanos(this, CHECK_NANOS);
        }
      } finally {
        waiting.decrementAndGet();
        synchronized (BufferGate.this) {
          queue.withdraw(this);
        }
      }
    }

    private boolean isWaiting(long bytes, boolean refusable) {
      if (isFirst()) {
        collectIfWanted();
      }
      synchronized (BufferGate.this) {
        long now = nanos.getAsLong();
        if (queue.isWaiting(this) && (queue.waitsInVain(this, now) || thread.isInterrupted())) {
          if (refusable) {
            throw HeapShortage.refusal(bytes);
          }
          queue.admitAnyway(this, now);
        }
        return queue.isWaiting(this);
      }
    }

    private boolean isFirst() {
      synchronized (BufferGate.this) {
        return queue.isFirst(this);
      }
    }

    private void wake() {
      if (!thread.equals(Thread.currentThread())) {
        LockSupport.unpark(thread);
      }
    }

    /** Called when the task has ended. */
    void leave() {
      synchronized (BufferGate.this) {
        queue.ended(this, nanos.getAsLong());
        advance();
      }
    }
  }
}
