// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.flow;

import static io.tapdb.document.TimestampOrder.earlier;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.flowcontrol.FlowController;
import io.tapdb.flowcontrol.FlowParameters;
import io.tapdb.flowcontrol.FlowParameters.Strategy;
import io.tapdb.flowcontrol.FlowState;
import io.tapdb.flowcontrol.OpSamples;
import io.tapdb.flowcontrol.Reading;
import io.tapdb.flowcontrol.TicketPool;
import io.tapdb.flowcontrol.TicketQueue;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.Compatibility;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.periodic.PeriodicTask;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.port.Workers;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * Keeps the majority commit point from falling behind: while it lags, users' writes need tickets
 * and queue for them without blocking a thread. Thread-safe.
 *
 * <p>Without lag there are no tickets, and a write only increments a counter. The state of the set
 * is read at short intervals, and the limit is set under one lock. A write with many or large
 * entries costs more than its ticket; the rest is charged at the next reading, so that one large
 * write weighs as much as many small ones.
 */
public final class FlowControl {
  /** A limit from here on counts as unlimited: no primary writes that fast. */
  private static final double OPEN = 1e6;

  private static final long LOOK_MILLIS = 50;
  private static final long IDLE_MILLIS = 250;

  /** After so many readings without a write or a lag, a primary looks as rarely as a secondary. */
  private static final int QUIET_LOOKS = 10;

  private static final long CLASSIC_MILLIS = 1000;
  private static final long PUMP_MILLIS = 10;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NANOS_PER_MICRO = 1000;

  /**
   * The time at the start. It is not near 0, because 0 stands for "never" in the state of flow
   * control.
   */
  private static final long FIRST_MILLIS = 1_000_000;

  /** The fraction of the unused tickets that is kept at each reading. */
  private static final double CREDIT_KEPT = 0.9;

  /**
   * The maximum number of samples, one per reading. If there are more, each new one replaces the
   * last, so the newest positions have a lower resolution.
   */
  private static final int FINE_SAMPLES = 50_000;

  /** More tickets than anybody can wait for. */
  private static final double PLENTY = 1e15;

  private static final int LOG_STUCK = 22_224;
  private static final int LOG_HOLDS = 7310400;
  private static final int LOG_OPEN = 7310401;

  private final Membership member;
  private final Compatibility compatibility;
  private final Parameters parameters;
  private final NodeClock clock;
  private final Workers workers;
  private final PeriodicTask looks;
  private final NodeLog log;
  private final SetReadings readings;
  private final long beganNanos;
  private final LongAdder passed = new LongAdder();
  private final AtomicBoolean pumping = new AtomicBoolean();
  private final Object lock = new Object();
  private final TicketQueue<WaitingWrite> queue;
  private OpSamples samples = new OpSamples();
  private FlowState state = FlowState.INITIAL;
  private long lagMillis;
  private long leadTerm = -1;
  private long quietLooks;
  private long workSeen;
  private long takenSeen;
  private double credit;
  private long charged;
  private long chargedAtDecision;
  private long decidedAtMillis;
  private volatile boolean open = true;

  /**
   * Flow control for a member; it does nothing until it is started.
   *
   * @param capacity how many writes may wait
   */
  public FlowControl(
      Membership member,
      Compatibility compatibility,
      Parameters parameters,
      NodeClock clock,
      Workers workers,
      NodeLog log,
      int capacity) {
    this.member = member;
    this.compatibility = compatibility;
    this.parameters = parameters;
    this.clock = clock;
    this.workers = workers;
    this.looks = PeriodicTask.every(workers, this::millisToNextLook, this::look);
    this.log = log;
    this.readings = new SetReadings(member);
    this.beganNanos = clock.nanos();
    this.queue = new TicketQueue<>(capacity, new TicketPool(1, beganNanos));
  }

  /** Starts reading the set, if this node belongs to one. */
  public void start() {
    if (member.isInSet()) {
      member
          .progress()
          .onLeadershipEnded(() -> release(ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE));
      looks.start();
    }
  }

  /** Refuses the waiting writes and stops reading the set. */
  public void close() {
    looks.stop();
    release(ErrorCode.INTERRUPTED_AT_SHUTDOWN);
  }

  /**
   * Whether writes need no tickets at present; callers then count them with {@link
   * #countUnthrottled}.
   */
  public boolean isUnthrottled() {
    return open;
  }

  /** Counts a write that needed no ticket; statistics count it as one. */
  public void countUnthrottled(RunningOperation write) {
    passed.increment();
    write.flow().taken();
  }

  /**
   * Admits a write now or later, or refuses it. An immediate answer comes on the calling thread.
   */
  public void admit(WaitingWrite write) {
    long cost = parameters.flow.get().strategy() == Strategy.CLASSIC ? 1 : write.cost();
    TicketQueue.Admission admission;
    synchronized (lock) {
      long now = clock.nanos();
      refill(now);
      admission = queue.admit(write, cost, now);
      if (admission == TicketQueue.Admission.WAITING) {
        write.operation().flow().began(now);
      }
    }
    switch (admission) {
      case ADMITTED -> {
        write.operation().flow().taken();
        write.admitted();
      }
      case WAITING -> pumpLater();
      case REFUSED ->
          write.refuse(
              new TapdbException(
                  ErrorCode.ADMISSION_QUEUE_OVERFLOW,
                  "too many writes are waiting already because other members of the set lag;"
                      + " the write was not started, retry it later"));
    }
  }

  private void refill(long nowNanos) {
    if (open) {
      queue.change(pool -> new TicketPool(Math.max(pool.tickets(), 1), nowNanos));
    } else if (parameters.flow.get().strategy() == Strategy.SMOOTH) {
      double limit = state.limit();
      queue.change(pool -> pool.refilled(limit, nowNanos));
    }
  }

  private long millisToNextLook() {
    return leadTerm < 0 || quietLooks >= QUIET_LOOKS ? IDLE_MILLIS : LOOK_MILLIS;
  }

  private void look() {
    boolean warn;
    boolean wasOpen = open;
    synchronized (lock) {
      long workBefore = workSeen;
      warn = decide(clock.nanos());
      quietLooks = open && lagMillis == 0 && workSeen == workBefore ? quietLooks + 1 : 0;
    }
    if (open != wasOpen) {
      tellOpen();
    }
    if (warn) {
      log.warn(
          NodeLog.Component.REPL,
          LOG_STUCK,
          "Flow control is engaged and the sustainer point is not moving. Please check the"
              + " health of all secondaries.",
          new DocWriter().put("lagMillis", lagMillis));
    }
    pump();
  }

  private void tellOpen() {
    log.debug(
        NodeLog.Component.REPL,
        open ? LOG_OPEN : LOG_HOLDS,
        open ? "Flow control stopped throttling writes" : "Flow control started throttling writes",
        () -> {
          FlowStatus now = status();
          return new DocWriter()
              .put("ticketsPerSecond", (long) now.limit())
              .put("lagMillis", now.lagMillis())
              .put("waiting", now.waiting());
        });
  }

  /** Reads the set and sets the limit; returns whether to warn that the commit point is stuck. */
  private boolean decide(long nowNanos) {
    long now = FIRST_MILLIS + (nowNanos - beganNanos) / NANOS_PER_MILLI;
    FlowParameters parameters = this.parameters.flow.get();
    boolean leads = leads();
    boolean effective = leads && isAllowed();
    long term = effective ? member.progress().leadTerm() : -1;
    if (term != leadTerm) {
      leadTerm = term;
      samples = new OpSamples();
      state = new FlowState(FlowState.UNLIMITED, FlowState.INITIAL.sustainer(), state.tally(), now);
      workSeen = member.replicationMetrics().workWritten.sum();
      takenSeen = taken();
      credit = 0;
    }
    sample(parameters);
    boolean classic = parameters.strategy() == Strategy.CLASSIC;
    boolean wasOpen = open;
    if (classic && now - decidedAtMillis < CLASSIC_MILLIS && parameters.enabled() && effective) {
      return false;
    }
    Reading reading = readings.take(now, leads, effective, charged - chargedAtDecision);
    chargedAtDecision = charged;
    decidedAtMillis = now;
    state = FlowController.next(state, reading, samples, parameters);
    lagMillis = leads ? Math.max(0, reading.lagMillis()) : 0;
    long sustained = state.sustainer().timestamp();
    long committed = reading.committed().timestamp();
    samples.forgetBefore(sustained == 0 ? committed : earlier(committed, sustained));
    open = state.limit() >= OPEN;
    if (classic || (wasOpen && !open)) {
      double tickets = classic ? state.limit() : 1;
      queue.change(pool -> pool.set(tickets, nowNanos));
    }
    return state.tally().warn();
  }

  private boolean leads() {
    // a primary that is stepping down may still end up staying primary
    LeaderPhase phase = member.view().core().role().phase();
    return (phase == LeaderPhase.WRITABLE || phase == LeaderPhase.STEPPING_DOWN)
        && member.progress().leadTerm() >= 0;
  }

  private boolean isAllowed() {
    return parameters.enableMajorityReadConcern.get() && compatibility.allowsFlowControl();
  }

  /** Records how much has been written, and charges what no ticket was taken for. */
  private void sample(FlowParameters parameters) {
    if (leadTerm < 0) {
      return;
    }
    long taken = taken();
    long took = taken - takenSeen;
    takenSeen = taken;
    long work = member.replicationMetrics().workWritten.sum();
    long added = work - workSeen;
    workSeen = work;
    charged += took;
    boolean smooth = parameters.strategy() == Strategy.SMOOTH;
    if (smooth) {
      // a ticket is taken shortly before its entry is written; if no entry follows, it is forgotten
      credit = credit * CREDIT_KEPT + took - added;
      long owed = (long) Math.max(0, -credit);
      credit = Math.max(0, credit);
      charged += owed;
      if (owed > 0 && !open) {
        queue.change(pool -> pool.charged(owed));
      }
    }
    if (added > 0) {
      FlowParameters.Sampling asked = parameters.sampling();
      FlowParameters.Sampling sampling =
          smooth ? new FlowParameters.Sampling(Math.min(asked.max(), FINE_SAMPLES), 1) : asked;
      long timestamp = member.progress().own().applied().opTime().timestamp();
      int ops = (int) Math.min(added, Integer.MAX_VALUE);
      samples.add(timestamp, ops, charged, sampling);
    }
  }

  private long taken() {
    return passed.sum() + queue.counts().taken();
  }

  private void pumpLater() {
    if (pumping.compareAndSet(false, true)) {
      workers.schedule(
          PUMP_MILLIS,
          () -> {
            pumping.set(false);
            pump();
          });
    }
  }

  /**
   * Admits the writes for which there are tickets now, and ends those that timed out or were
   * killed.
   */
  private void pump() {
    List<WaitingWrite> unwanted;
    List<WaitingWrite> admitted;
    boolean more;
    synchronized (lock) {
      if (queue.size() == 0) {
        return;
      }
      long now = clock.nanos();
      unwanted = queue.removeIf(write -> write.operation().mustEnd());
      if (open) {
        admitted = queue.refill(pool -> pool.set(PLENTY, now), now);
        queue.change(pool -> pool.set(1, now));
      } else {
        refill(now);
        admitted = queue.refill(pool -> pool, now);
      }
      admitted.forEach(write -> write.operation().flow().served(now));
      unwanted.forEach(write -> write.operation().flow().gaveUp(now));
      more = queue.size() > 0;
    }
    unwanted.forEach(FlowControl::refuse);
    admitted.forEach(WaitingWrite::admitted);
    if (more) {
      pumpLater();
    }
  }

  private static void refuse(WaitingWrite write) {
    try {
      write.operation().checkForInterrupt();
    } catch (TapdbException why) {
      write.refuse(why);
      return;
    }
    write.refuse(new TapdbException(ErrorCode.INTERRUPTED, "operation was interrupted"));
  }

  private void release(ErrorCode code) {
    List<WaitingWrite> all;
    synchronized (lock) {
      long now = clock.nanos();
      all = queue.removeIf(write -> true);
      all.forEach(write -> write.operation().flow().gaveUp(now));
    }
    for (WaitingWrite write : all) {
      write.refuse(
          new TapdbException(code, "the write waited for a ticket of flow control until that"));
    }
  }

  /** The current state, for {@code serverStatus}. */
  public FlowStatus status() {
    synchronized (lock) {
      long now = clock.nanos();
      return new FlowStatus(
          parameters.flow.get().enabled(),
          state.limit(),
          (queue.counts().waitedNanos() + queue.waitingNanos(now)) / NANOS_PER_MICRO,
          samples.ticketsPerOp().orElse(0),
          Math.max(0, state.sustainer().opsPerSecond()),
          state.tally().lagged(),
          state.tally().count(),
          state.tally().millis() * 1000,
          queue.size(),
          lagMillis);
    }
  }
}
