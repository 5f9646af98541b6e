// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which tasks may allocate a large buffer. It goes by what the heap really holds, so it
 * need not be told who keeps a buffer, or for how long. Not thread-safe.
 *
 * <ul>
 *   <li>A task gets a <em>lease</em> for its buffer and the copies that usually follow. The lease
 *       expires, since the heap shows by then what the task has kept.
 *   <li>The leases and the tenured part of the heap stay within the <em>shared limit</em>. Tasks
 *       wait for that in the order of their arrival, but much smaller buffers pass.
 *   <li>One task at a time may <em>overdraw</em> that limit, so tasks that hold one buffer and need
 *       another do not wait for each other.
 *   <li>A task that cannot wait here, and has waited for a memory account instead, passes all.
 *   <li>No buffer takes the heap beyond the <em>hard limit</em>. The rest is left to replication
 *       and the commit lane, which never wait.
 * </ul>
 */
public final class BufferQueue {
  /** Several times what it takes to read the largest document and to make a reply of it. */
  static final long LEASE_NANOS = 200_000_000;

  /** When the queue has not moved for so long, waiting is in vain. */
  static final long PATIENCE_NANOS = 10_000_000_000L;

  /** A buffer, one that grows out of it, and the reply or the entry that is made of that. */
  private static final int COPIES = 3;

  /** A buffer leaves room for so many of its size, which smaller ones may take. */
  private static final int HEADROOM_FACTOR = 8;

  /** A buffer passes those that are at least so many times as large. */
  private static final int PASSING_FACTOR = 4;

  /**
   * Collections that are unlikely to free anything take at most about this fraction of the time.
   */
  private static final int IDLE_PAUSES_PER_COLLECTION = 20;

  /**
   * What the heap holds, garbage included.
   *
   * @param tenuredBytes without what has been allocated in the young generation since the last
   *     collection, which is mostly garbage
   */
  public record Usage(long usedBytes, long tenuredBytes) {}

  /** A task, from its first large buffer to its end. */
  public static class Task {
    private long wantedBytes;
    private long askedNanos;
    private long leasedBytes;
    private long leaseEndNanos;
    private long largestBytes;
    private boolean isCharged;

    /** Says, before it asks, that an account bounds this task and those like it. */
    public void markCharged() {
      isCharged = true;
    }

    private boolean hasBuffers() {
      return largestBytes > 0;
    }
  }

  private final long heapBytes;
  private final long hardLimit;
  private final SequencedSet<Task> waiting = new LinkedHashSet<>();

  /** In the order in which their leases expire. */
  private final SequencedSet<Task> leasing = new LinkedHashSet<>();

  private long leasedBytes;

  /** The task whose lease is beyond the shared limit. */
  private @Nullable Task overdrawing;

  /** The task whose first lease was. While it runs, no other begins so, or they would pile up. */
  private @Nullable Task begunOverdrawn;

  private long movedNanos;
  private long liveBytes;
  private long collectedNanos;
  private long collectionNanos;
  private boolean hasTaskEnded;

  public BufferQueue(long heapBytes, long nowNanos) {
    this.heapBytes = heapBytes;
    this.hardLimit = heapBytes / 8 * 7;
    this.movedNanos = nowNanos;
    this.collectedNanos = nowNanos;
  }

  /** Whether the task's lease covers the buffer; if not, it waits for {@link #advance}. */
  public boolean ask(Task task, long bytes, Usage heap, long nowNanos) {
    expire(nowNanos);
    if (2 * bytes <= task.leasedBytes && heap.usedBytes() + bytes <= hardLimit) {
      return true;
    }
    endLease(task);
    task.wantedBytes = bytes;
    task.askedNanos = nowNanos;
    waiting.add(task);
    return false;
  }

  /** Gives leases to the tasks that can have one, and returns those tasks. */
  public List<Task> advance(Usage heap, long nowNanos) {
    expire(nowNanos);
    List<Task> granted = new ArrayList<>(1);
    long passingBytes = Long.MAX_VALUE;
    for (Task task : waiting) {
      long bytes = task.wantedBytes;
      boolean isFirst = passingBytes == Long.MAX_VALUE;
      boolean fits = heap.usedBytes() + leasedBytes / COPIES + bytes <= hardLimit;
      if (fits && (task.isCharged || (bytes <= passingBytes && isShared(bytes, heap)))) {
        lease(task, nowNanos);
      } else if (fits && mayOverdraw(task, isFirst)) {
        overdrawing = task;
        begunOverdrawn = task.hasBuffers() ? begunOverdrawn : task;
        lease(task, nowNanos);
      } else {
        passingBytes = Math.min(passingBytes, bytes / PASSING_FACTOR);
        continue;
      }
      movedNanos = isFirst ? nowNanos : movedNanos;
      granted.add(task);
    }
    granted.forEach(waiting::remove);
    return granted;
  }

  /** The overdrawn lease does not count, or small buffers would wait behind all large ones. */
  private boolean isShared(long bytes, Usage heap) {
    long shared = leasedBytes - (overdrawing == null ? 0 : overdrawing.leasedBytes);
    return heap.tenuredBytes() + shared + COPIES * bytes <= sharedLimit(bytes);
  }

  /**
   * Half of the heap for the largest buffers, since the collector runs all the time if they fill
   * the old generation. Smaller ones are still served when the heap holds as much as accounts
   * allow.
   */
  private long sharedLimit(long bytes) {
    return heapBytes / 4 * 3 - Math.min(HEADROOM_FACTOR * bytes, heapBytes / 4);
  }

  private boolean mayOverdraw(Task task, boolean isFirst) {
    return overdrawing == null && (task.hasBuffers() || (isFirst && begunOverdrawn == null));
  }

  private void lease(Task task, long nowNanos) {
    task.largestBytes = Math.max(task.largestBytes, task.wantedBytes);
    task.leasedBytes = COPIES * task.wantedBytes;
    task.leaseEndNanos = nowNanos + LEASE_NANOS;
    leasedBytes += task.leasedBytes;
    leasing.add(task);
  }

  private void expire(long nowNanos) {
    while (!leasing.isEmpty() && leasing.getFirst().leaseEndNanos - nowNanos <= 0) {
      endLease(leasing.getFirst());
    }
  }

  private void endLease(Task task) {
    leasing.remove(task);
    leasedBytes -= task.leasedBytes;
    task.leasedBytes = 0;
    overdrawing = task.equals(overdrawing) ? null : overdrawing;
  }

  public boolean isWaiting(Task task) {
    return waiting.contains(task);
  }

  /** Whether it has waited longest. */
  public boolean isFirst(Task task) {
    return !waiting.isEmpty() && waiting.getFirst().equals(task);
  }

  /** Whether it waits for memory that nobody is about to free. */
  public boolean waitsInVain(Task task, long nowNanos) {
    return Math.min(nowNanos - task.askedNanos, nowNanos - movedNanos) >= PATIENCE_NANOS;
  }

  /** Gives a lease to a waiting task that cannot be refused; the next one has to wait anew. */
  public void admitAnyway(Task task, long nowNanos) {
    waiting.remove(task);
    lease(task, nowNanos);
    movedNanos = nowNanos;
  }

  /** Ends the wait of a task. */
  public void withdraw(Task task) {
    waiting.remove(task);
  }

  /** Forgets a task, whose buffers are now garbage or somebody else's. */
  public void ended(Task task, long nowNanos) {
    withdraw(task);
    if (!waiting.isEmpty()
        && PASSING_FACTOR * task.largestBytes >= waiting.getFirst().wantedBytes) {
      movedNanos = nowNanos;
    }
    endLease(task);
    hasTaskEnded |= task.hasBuffers();
    endedWithLease(task);
  }

  /** Forgets a task whose buffer is still in use, and leaves its lease to expire. */
  public void endedWithLease(Task task) {
    withdraw(task);
    begunOverdrawn = task.equals(begunOverdrawn) ? null : begunOverdrawn;
  }

  /**
   * Whether tasks may be waiting for garbage, which only a full collection tells from live data.
   * Collections take at most half of the time.
   */
  public boolean wantsCollection(Usage heap, long nowNanos) {
    long pause = nowNanos - collectedNanos;
    if (waiting.isEmpty() || pause < collectionNanos) {
      return false;
    }
    if (!leasing.isEmpty()) {
      return heap.tenuredBytes() - liveBytes >= heapBytes / 4;
    }
    return hasTaskEnded
        || heap.usedBytes() - liveBytes >= heapBytes / 16
        || pause >= IDLE_PAUSES_PER_COLLECTION * collectionNanos;
  }

  /** Notes a full collection, and what it has left. */
  public void collected(long leftBytes, long begunNanos, long nowNanos) {
    liveBytes = leftBytes;
    collectedNanos = nowNanos;
    collectionNanos = nowNanos - begunNanos;
    hasTaskEnded = false;
  }
}
