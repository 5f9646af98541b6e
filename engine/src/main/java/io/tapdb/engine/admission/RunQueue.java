// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which tasks of a pool run: a feedback queue with two levels, each with slots of its own.
 * Fresh tasks begin in the order of their arrival, unless they are a backlog. Long ones take turns
 * in a {@link TurnOrder}, on threads that they have paid for and that no longer count against the
 * pool. So any number of them leave the pool's threads to fresh ones. Not thread-safe.
 *
 * @param <T> a task
 */
public final class RunQueue<T> {
  private record Arrival<T>(T task, long nanos) {}

  private final Deque<Arrival<T>> waitingFresh = new ArrayDeque<>();
  private final TurnOrder<T> waitingLong = new TurnOrder<>();

  /** The tasks that have a thread, whether or not they hold a slot. */
  private final Set<T> begun = new HashSet<>();

  /** Those of them whose threads are not the pool's. */
  private final Set<T> paying = new HashSet<>();

  private final Set<T> runningFresh = new HashSet<>();
  private final Set<T> runningLong = new HashSet<>();
  private final int maxThreads;
  private int freshSlots;
  private int longSlots;
  private boolean newestIsNext;

  /**
   * Begins with that many slots on each level.
   *
   * @param maxThreads of the tasks that do not pay for theirs
   */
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
  public void add(T task, Demand demand, long serviceNanos, long ageNanos, long nowNanos) {
    releaseSlot(task);
    if (AdmissionPolicy.takesTurns(demand, serviceNanos)) {
      waitingLong.add(task, AdmissionPolicy.rank(serviceNanos, ageNanos));
    } else if (begun.contains(task)) {
      runningFresh.add(task);
    } else {
      waitingFresh.add(new Arrival<>(task, nowNanos));
    }
  }

  /** Notes that a task pays for its thread from now on, which the pool may replace. */
  public void pays(T task) {
    paying.add(task);
  }

  /** Notes that a task's thread is one of the pool's again. */
  public void stopsPaying(T task) {
    paying.remove(task);
  }

  /** Gives a slot to a task, which has to be begun or woken; null if none can have one. */
  public @Nullable T next(long nowNanos) {
    while (runningLong.size() < longSlots && !waitingLong.isEmpty()) {
      T task = waitingLong.take();
      if (begun.contains(task) || hasThread()) {
        return grant(task, runningLong);
      }
      // fresh tasks would take every thread that becomes free
      waitingFresh.add(new Arrival<>(task, nowNanos));
    }
    boolean begins = !waitingFresh.isEmpty() && runningFresh.size() < freshSlots && hasThread();
    return begins ? grant(nextFresh(nowNanos), runningFresh) : null;
  }

  private T nextFresh(long nowNanos) {
    newestIsNext = !newestIsNext && hasBacklog(nowNanos);
    return (newestIsNext ? waitingFresh.removeLast() : waitingFresh.removeFirst()).task();
  }

  /** Whether fresh tasks have been waiting for long. */
  public boolean hasBacklog(long nowNanos) {
    return !waitingFresh.isEmpty()
        && AdmissionPolicy.isBacklog(nowNanos - waitingFresh.getFirst().nanos());
  }

  private T grant(T task, Set<T> level) {
    begun.add(task);
    level.add(task);
    return task;
  }

  /** Notes a task that has got a thread without queueing. */
  public void beginWithoutSlot(T task) {
    begun.add(task);
  }

  /** Lets a task go on without a slot. */
  public void releaseSlot(T task) {
    if (!runningFresh.remove(task)) {
      runningLong.remove(task);
    }
  }

  /** Ends the wait of a task that has a thread; it goes on without a slot. */
  public void cancelWait(T task) {
    waitingLong.remove(task);
  }

  public void ended(T task) {
    releaseSlot(task);
    begun.remove(task);
    paying.remove(task);
  }

  private boolean hasThread() {
    return begun.size() - paying.size() < maxThreads;
  }

  /** The number of tasks that pay for their threads. */
  public int paying() {
    return paying.size();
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

  /** A view of the long tasks that wait. */
  public Set<T> waitingLong() {
    return waitingLong.all();
  }
}
