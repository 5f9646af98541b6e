// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which tasks of a pool run: a feedback queue with two levels, each with slots of its own.
 * Fresh tasks begin in the order of their arrival. Long ones take turns by their deadlines, and
 * keep their threads in between. Not thread-safe.
 *
 * @param <T> a task
 */
public final class RunQueue<T> {
  private record Waiting<T>(T task, long deadline, long number) {}

  private final Deque<T> waitingFresh = new ArrayDeque<>();
  private final Queue<Waiting<T>> waitingLong =
      new PriorityQueue<>(
          Comparator.<Waiting<T>>comparingLong(Waiting::deadline)
              .thenComparingLong(Waiting::number));

  /** The tasks that have a thread, whether or not they hold a slot. */
  private final Set<T> begun = new HashSet<>();

  private final Set<T> runningFresh = new HashSet<>();
  private final Set<T> runningLong = new HashSet<>();
  private final int maxThreads;
  private int freshSlots;
  private int longSlots;
  private long numbers;

  /** Begins with that many slots on each level. */
  public RunQueue(int slots, int maxThreads) {
    this.maxThreads = maxThreads;
    resize(slots, slots);
  }

  /** Tasks beyond the new numbers keep their slots until they end or queue again. */
  public void resize(int forFresh, int forLong) {
    freshSlots = forFresh;
    longSlots = forLong;
  }

  /**
   * Queues a new task, or one that gives up its slot. The latter goes on at once if it is fresh.
   */
  public void add(T task, Demand demand, long serviceNanos, long nowNanos) {
    releaseSlot(task);
    if (AdmissionPolicy.takesTurns(demand, serviceNanos)) {
      waitingLong.add(
          new Waiting<>(task, AdmissionPolicy.deadline(nowNanos, serviceNanos), numbers++));
    } else if (begun.contains(task)) {
      runningFresh.add(task);
    } else {
      waitingFresh.add(task);
    }
  }

  /** Gives a slot to a task, which has to be begun or woken; null if none can have one. */
  public @Nullable T next() {
    while (runningLong.size() < longSlots && !waitingLong.isEmpty()) {
      T task = waitingLong.remove().task();
      if (begun.contains(task) || hasThread()) {
        return grant(task, runningLong);
      }
      // fresh tasks would take every thread that becomes free
      waitingFresh.add(task);
    }
    boolean begins = !waitingFresh.isEmpty() && runningFresh.size() < freshSlots && hasThread();
    return begins ? grant(waitingFresh.remove(), runningFresh) : null;
  }

  private T grant(T task, Set<T> level) {
    begun.add(task);
    level.add(task);
    return task;
  }

  /** Lets a task go on without a slot. */
  public void releaseSlot(T task) {
    if (!runningFresh.remove(task)) {
      runningLong.remove(task);
    }
  }

  /** Ends the wait of a task that has a thread; it goes on without a slot. */
  public void cancelWait(T task) {
    waitingLong.removeIf(each -> each.task().equals(task));
  }

  public void ended(T task) {
    releaseSlot(task);
    begun.remove(task);
  }

  /** Whether another task could get a thread. */
  public boolean hasThread() {
    return begun.size() < maxThreads;
  }

  /** A view of the tasks that have a thread. */
  public Set<T> begun() {
    return Collections.unmodifiableSet(begun);
  }

  /** A view of the tasks that hold a slot for fresh ones. */
  public Set<T> runningFresh() {
    return Collections.unmodifiableSet(runningFresh);
  }

  /** The number of fresh tasks that run or wait. */
  public int fresh() {
    return runningFresh.size() + waitingFresh.size();
  }

  /** The number of tasks that wait, on both levels. */
  public int waiting() {
    return waitingFresh.size() + waitingLong.size();
  }

  public int waitingLong() {
    return waitingLong.size();
  }
}
