// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static io.tapdb.document.TimestampOrder.earlier;

import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Lets requests wait until this member has reached a timestamp of the oplog, without a thread.
 * Thread-safe.
 *
 * <p>There are two marks to wait for. Up to the first, entries are applied. Up to the second, they
 * are applied and also known to be committed. Whoever moves a mark runs the callbacks that it has
 * passed, outside the lock.
 */
public final class TimeSignals {
  private record Waiter(long timestamp, Runnable callback) {}

  private static final Comparator<Waiter> ORDER =
      (a, b) -> Long.compareUnsigned(a.timestamp(), b.timestamp());

  private final Progress progress;
  private final PriorityQueue<Waiter> awaitingApplied = new PriorityQueue<>(ORDER);
  private final PriorityQueue<Waiter> awaitingCommitted = new PriorityQueue<>(ORDER);

  /** False lets a write pass without the lock. It may stay true after a wait was cancelled. */
  private volatile boolean mayHaveWaiters;

  public TimeSignals(Progress progress) {
    this.progress = progress;
    progress.onMoved(this::wakeReached);
    progress.onAppended(this::wakeReached);
  }

  /** Comes when readers see everything up to the timestamp. */
  public Signal applied(long timestamp) {
    return callback -> await(awaitingApplied, new Waiter(timestamp, callback));
  }

  /** Comes when everything up to the timestamp is also committed. */
  public Signal committed(long timestamp) {
    return callback -> await(awaitingCommitted, new Waiter(timestamp, callback));
  }

  /** Comes when more is committed than now, or everything up to the timestamp. */
  Signal committedTowards(long timestamp) {
    return committed(earlier(timestamp, appliedAndCommittedTo() + 1));
  }

  /** Whether everything up to the timestamp has been applied and is committed. */
  public boolean isCommitted(long timestamp) {
    return Long.compareUnsigned(timestamp, appliedAndCommittedTo()) <= 0;
  }

  private long appliedTo() {
    return progress.own().applied().opTime().timestamp();
  }

  /** A secondary can know of a commit point that it has not applied yet. */
  private long appliedAndCommittedTo() {
    return earlier(appliedTo(), progress.committed().opTime().timestamp());
  }

  /** Adds a waiter, and returns what cancels its wait. */
  private Runnable await(PriorityQueue<Waiter> queue, Waiter waiter) {
    synchronized (this) {
      queue.add(waiter);
      mayHaveWaiters = true;
    }
    // the mark may have passed the timestamp before the waiter was added
    wakeReached();
    return () -> {
      synchronized (this) {
        queue.remove(waiter);
      }
    };
  }

  private void wakeReached() {
    if (!mayHaveWaiters) {
      return;
    }
    long appliedTo = appliedTo();
    long committedTo = appliedAndCommittedTo();
    List<Waiter> reached = new ArrayList<>();
    synchronized (this) {
      take(awaitingApplied, appliedTo, reached);
      take(awaitingCommitted, committedTo, reached);
      mayHaveWaiters = !awaitingApplied.isEmpty() || !awaitingCommitted.isEmpty();
    }
    reached.forEach(waiter -> waiter.callback().run());
  }

  private static void take(PriorityQueue<Waiter> queue, long upTo, List<Waiter> reached) {
    while (!queue.isEmpty() && Long.compareUnsigned(queue.peek().timestamp(), upTo) <= 0) {
      reached.add(queue.remove());
    }
  }
}
