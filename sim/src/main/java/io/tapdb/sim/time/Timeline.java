// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.time;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/**
 * The queue of all future events, ordered by virtual time; ties are broken at random.
 *
 * <p>Time jumps from event to event, so an idle hour costs nothing. An event takes no time itself:
 * whatever should take time is two events.
 */
public final class Timeline {
  /** The number of places whose processes can have events. */
  public static final int OWNERS = 64;

  private static final long MICROS_PER_MILLI = 1000;
  private static final long LONGEST_TURN_MICROS = 60;

  private record Event(long due, int tie, long number, ProcessRun run, Runnable task) {}

  private final RandomGenerator random;
  private final Trace trace;
  private final long startDate;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          Comparator.comparingLong(Event::due)
              .thenComparingInt(Event::tie)
              .thenComparingLong(Event::number));
  private long now;
  private long skippedMillis;
  private long numbers;
  private long steps;
  private ProcessRun last;
  private ProcessRun running;

  /** An empty queue, at time zero and at the {@linkplain StartDate#FIXED fixed date}. */
  public Timeline(RandomGenerator random, Trace trace) {
    this(random, trace, StartDate.FIXED);
  }

  /** The same at that date. */
  public Timeline(RandomGenerator random, Trace trace, long startDate) {
    this.random = random;
    this.trace = trace;
    this.startDate = startDate;
  }

  /** What the wall clocks show at time zero, in milliseconds since 1970. */
  public long startDate() {
    return startDate;
  }

  /** Microseconds since the start. */
  public long now() {
    return now;
  }

  /** Milliseconds since the start. */
  public long millis() {
    return now / MICROS_PER_MILLI;
  }

  /**
   * Sets all wall clocks forward together. Schedules of days follow the wall clock and timeouts do
   * not, so months can pass without their heartbeats.
   */
  public void skipWallTime(long millis) {
    skippedMillis += millis;
  }

  /** The sum of all skips of the wall clocks. */
  long skippedMillis() {
    return skippedMillis;
  }

  /** The number of events so far. */
  public long steps() {
    return steps;
  }

  /** The process of the last event. */
  public ProcessRun last() {
    return last;
  }

  /** Whether an event of that process is under way. */
  public boolean isInEventOf(ProcessRun run) {
    return run.equals(running);
  }

  /** Schedules an event of a process; it is dropped if the process has ended by then. */
  public void after(long micros, ProcessRun run, Runnable task) {
    if (micros < 0) {
      throw new IllegalArgumentException("nothing happens " + micros + " microseconds ago");
    }
    events.add(new Event(now + micros, random.nextInt(), numbers++, run, task));
  }

  /** Schedules an event of a process. */
  public void afterMillis(long millis, ProcessRun run, Runnable task) {
    after(millis * MICROS_PER_MILLI, run, task);
  }

  /** Resumes a paused process: waiting events happen soon, in order. */
  public void resume(ProcessRun run) {
    long delay = 0;
    for (Runnable task : run.resume()) {
      delay += random.nextLong(1, LONGEST_TURN_MICROS);
      after(delay, run, task);
    }
  }

  /**
   * Runs the next event.
   *
   * @param until in microseconds since the start
   * @return false if nothing is due by then; the time is {@code until} then
   */
  public boolean step(long until) {
    Event event = events.peek();
    if (event == null || event.due() > until) {
      now = Math.max(now, until);
      return false;
    }
    events.remove();
    now = event.due();
    ProcessRun run = event.run();
    last = run;
    if (run.ended()) {
      return true;
    }
    if (run.paused()) {
      run.hold(event.task());
      return true;
    }
    steps++;
    trace.number(now * OWNERS + run.owner());
    ProcessRun outer = running;
    running = run;
    try {
      event.task().run();
    } finally {
      running = outer;
    }
    return true;
  }
}
