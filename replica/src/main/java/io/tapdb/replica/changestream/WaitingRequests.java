// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.port.Workers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Requests that wait for a signal without occupying a thread. A request continues among its kind
 * when its signal comes, when its time is over, or when it is killed. Thread-safe.
 */
public final class WaitingRequests {
  /** The deadline of a request that waits as long as necessary. */
  public static final long NEVER = Long.MAX_VALUE;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Workers workers;
  private final NodeClock clock;
  private final NavigableSet<Wait> waits =
      new TreeSet<>(
          Comparator.<Wait>comparingLong(wait -> wait.deadline)
              .thenComparingLong(wait -> wait.number));
  private final AtomicLong numbers = new AtomicLong();

  /** When the only timer that counts is due. */
  private long timer = NEVER;

  public WaitingRequests(Workers workers, NodeClock clock) {
    this.workers = workers;
    this.clock = clock;
  }

  /**
   * Registers for a signal. The caller then looks whether it has to wait at all, and calls {@link
   * Wait#park} or {@link Wait#cancel}.
   *
   * @param deadline in nanoseconds of the node's clock, or {@link #NEVER}
   * @param then how the request continues; it finds out why by itself
   */
  public Wait begin(RunningOperation operation, long deadline, Signal signal, Runnable then) {
    long begun = clock.nanos();
    Runnable resume =
        () -> {
          operation.waited(clock.nanos() - begun);
          then.run();
        };
    Wait wait =
        new Wait(
            deadline, numbers.getAndIncrement(), () -> operation.workers(workers).execute(resume));
    operation.onStop(wait::call);
    wait.cancelSignal = signal.await(wait::call);
    return wait;
  }

  /** How long the next request of a stream waits before it looks for events. */
  public long lingerNanos(ChangeStream stream) {
    return AdmissionPolicy.lingerNanos(stream.fanOut(), workers.processors());
  }

  /** The number of requests that wait. */
  public synchronized int size() {
    return waits.size();
  }

  private synchronized void add(Wait wait) {
    waits.add(wait);
    setTimer();
  }

  private synchronized void remove(Wait wait) {
    waits.remove(wait);
  }

  private void setTimer() {
    long next = waits.isEmpty() ? NEVER : waits.first().deadline;
    if (next < timer) {
      timer = next;
      long left = Math.max(0, next - clock.nanos());
      workers.schedule((left + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI, () -> due(next));
    }
  }

  private void due(long deadline) {
    List<Wait> over = new ArrayList<>();
    synchronized (this) {
      if (deadline != timer) {
        // an earlier one was set afterwards
        return;
      }
      timer = NEVER;
      long now = clock.nanos();
      while (!waits.isEmpty() && waits.first().deadline <= now) {
        over.add(waits.pollFirst());
      }
      setTimer();
    }
    over.forEach(Wait::call);
  }

  private enum State {
    /** The request still looks whether it has to wait. */
    LOOKING,
    /** The signal came while it looked. */
    CALLED,
    WAITING,
    OVER
  }

  /** One request that is about to wait, or waits. */
  public final class Wait {
    private final long deadline;
    private final long number;

    /** Hands the request to a worker. */
    private final Runnable then;

    private volatile Runnable cancelSignal = () -> {};
    private State state = State.LOOKING;

    private Wait(long deadline, long number, Runnable then) {
      this.deadline = deadline;
      this.number = number;
      this.then = then;
    }

    /** Waits; the request continues on a worker, at once if the signal has come already. */
    public void park() {
      add(this);
      boolean called;
      synchronized (this) {
        called = state == State.CALLED;
        state = called ? State.OVER : State.WAITING;
      }
      if (called) {
        goOn();
      }
    }

    /** The request does not have to wait. */
    public void cancel() {
      synchronized (this) {
        state = State.OVER;
      }
      cancelSignal.run();
    }

    private void call() {
      synchronized (this) {
        if (state != State.WAITING) {
          state = state == State.LOOKING ? State.CALLED : state;
          return;
        }
        state = State.OVER;
      }
      goOn();
    }

    private void goOn() {
      remove(this);
      cancelSignal.run();
      then.run();
    }
  }
}
