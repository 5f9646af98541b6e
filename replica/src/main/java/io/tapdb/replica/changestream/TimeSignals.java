// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Signals that this member has applied the oplog up to a timestamp, or also knows that it is
 * committed up to there. Thread-safe.
 */
public final class TimeSignals {
  private record Waiter(long timestamp, Runnable callback) {}

  private static final Comparator<Waiter> ORDER =
      (a, b) -> Long.compareUnsigned(a.timestamp(), b.timestamp());

  private final Progress progress;
  private final PriorityQueue<Waiter> applied = new PriorityQueue<>(ORDER);
  private final PriorityQueue<Waiter> committed = new PriorityQueue<>(ORDER);
  private volatile boolean empty = true;

  public TimeSignals(Progress progress) {
    this.progress = progress;
    progress.onMoved(this::moved);
    progress.onAppended(this::moved);
  }

  /** Comes when readers see everything up to the timestamp. */
  public Signal applied(long timestamp) {
    return callback -> await(applied, new Waiter(timestamp, callback));
  }

  /** Comes when everything up to the timestamp is also committed. */
  public Signal committed(long timestamp) {
    return callback -> await(committed, new Waiter(timestamp, callback));
  }

  /** Comes when more is committed than now, or everything up to the timestamp. */
  Signal committedTowards(long timestamp) {
    return committed(Math.min(timestamp, Math.min(appliedTo(), committedTo()) + 1));
  }

  /** Whether everything up to the timestamp has been applied and is committed. */
  public boolean isCommitted(long timestamp) {
    return Long.compareUnsigned(timestamp, appliedTo()) <= 0
        && Long.compareUnsigned(timestamp, committedTo()) <= 0;
  }

  private long appliedTo() {
    return progress.own().applied().opTime().timestamp();
  }

  private long committedTo() {
    return progress.committed().opTime().timestamp();
  }

  private Runnable await(PriorityQueue<Waiter> queue, Waiter waiter) {
    synchronized (this) {
      queue.add(waiter);
      empty = false;
    }
    // it may have come just before
    moved();
    return () -> {
      synchronized (this) {
        queue.remove(waiter);
      }
    };
  }

  private void moved() {
    if (empty) {
      return;
    }
    long appliedTo = appliedTo();
    long committedTo = committedTo();
    List<Waiter> reached = new ArrayList<>();
    synchronized (this) {
      take(applied, appliedTo, reached);
      boolean behind = Long.compareUnsigned(appliedTo, committedTo) < 0;
      take(committed, behind ? appliedTo : committedTo, reached);
      empty = applied.isEmpty() && committed.isEmpty();
    }
    reached.forEach(waiter -> waiter.callback().run());
  }

  private static void take(PriorityQueue<Waiter> queue, long upTo, List<Waiter> reached) {
    while (!queue.isEmpty() && Long.compareUnsigned(queue.peek().timestamp(), upTo) <= 0) {
      reached.add(queue.remove());
    }
  }
}
