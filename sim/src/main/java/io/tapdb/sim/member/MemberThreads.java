// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.engine.io.Flusher;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.SyncListener;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.Workers;
import io.tapdb.sim.time.DriftingClock;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** All threads and timers of one run of a node's process, as events of the timeline. */
public final class MemberThreads implements Workers, NodePorts.Threads {
  private static final long TURN_MICROS = 80;
  private static final long STARVED_MICROS = 4000;
  private static final long TIMER_LATE_MICROS = 300;
  private static final long FLUSHER_PAUSE_MILLIS = 1000;
  private static final long FULL_PAUSE_MILLIS = 500;
  private static final int STEPS_DURING_FORCE = 4;
  private static final long STALL_MICROS = 10_000;
  private static final long HELD_MICROS = 100_000;
  private static final long FORCE_MICROS = 20_000;

  private final Timeline timeline;
  private final ProcessRun run;
  private final Host host;
  private final RandomGenerator random;
  private final Consumer<Throwable> onFault;
  private Oplog log;
  private long maxTurnMicros = TURN_MICROS;
  private boolean inBackground;
  private boolean atOnce;
  private int queuedTasks;
  private String prompt = "";

  /** The machine they run on, which outlives the process. */
  public record Host(DriftingClock clock, DiskSpeed speed, Durability durability) {}

  /** The threads of a process that starts. */
  public MemberThreads(
      Timeline timeline,
      ProcessRun run,
      Host host,
      RandomGenerator random,
      Consumer<Throwable> onFault) {
    this.timeline = timeline;
    this.run = run;
    this.host = host;
    this.random = random;
    this.onFault = onFault;
  }

  /** The delay until a thread is scheduled. */
  private long turn() {
    long max = random.nextInt(200) == 0 ? STARVED_MICROS : maxTurnMicros;
    return throttled(random.nextLong(1, max));
  }

  private long throttled(long micros) {
    return micros + host.speed().throttledMicros(timeline.now() + micros);
  }

  /** Runs a task after the time that a copy of a store takes. */
  void afterCopy(Runnable task) {
    if (host.speed().copyMillis() == 0) {
      task.run();
    } else {
      schedule(host.speed().copyMillis(), task);
    }
  }

  @Override
  public void execute(Runnable task) {
    if (atOnce) {
      task.run();
    } else {
      queuedTasks++;
      timeline.after(
          turn(),
          run,
          () -> {
            queuedTasks--;
            task.run();
          });
    }
  }

  /** Whether no task waits for a worker. */
  boolean areWorkersIdle() {
    return queuedTasks == 0;
  }

  /** Runs something with all the work that it gives to other threads, as if no time passed. */
  void runAtOnce(Runnable task) {
    atOnce = true;
    try {
      task.run();
    } finally {
      atOnce = false;
    }
  }

  @Override
  public boolean tryExecute(Runnable task) {
    execute(task);
    return true;
  }

  @Override
  public void schedule(long afterMillis, Runnable task) {
    long late = random.nextLong(TIMER_LATE_MICROS);
    timeline.after(throttled(host.clock().realMicros(afterMillis) + late), run, task);
  }

  @Override
  public boolean stop() {
    return true;
  }

  /** An executor that runs tasks one at a time, in order. */
  private final class Serial implements Executor {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final String name;

    Serial(String name) {
      this.name = name;
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
      if (tasks.size() == 1 && name.equals(prompt)) {
        while (!tasks.isEmpty()) {
          tasks.element().run();
          tasks.remove();
        }
      } else if (tasks.size() == 1) {
        timeline.after(turn(), run, this::runNext);
      }
    }

    private void runNext() {
      if (name.equals("search") && host.speed().isIndexerHeld()) {
        timeline.after(HELD_MICROS, run, this::runNext);
        return;
      }
      // the task stays in the queue while it runs, so that tasks it adds are scheduled separately
      try {
        tasks.element().run();
      } catch (RuntimeException escaped) {
        onFault.accept(escaped);
      }
      tasks.remove();
      if (!tasks.isEmpty()) {
        timeline.after(turn(), run, this::runNext);
      }
    }
  }

  /** Makes tasks wait about as long as a sync takes, so that most syncs overlap with some. */
  void runSlowly() {
    maxTurnMicros = FORCE_MICROS;
  }

  /** Runs other threads while a background thread waits for the disk. */
  void goOnMeanwhile() {
    if (inBackground) {
      int steps = random.nextInt(STEPS_DURING_FORCE);
      while (steps > 0 && timeline.step(timeline.now() + FORCE_MICROS)) {
        steps--;
      }
    }
  }

  /** Makes a serial executor run its tasks on the caller's thread, as if it were never delayed. */
  public void runPromptly(String executor) {
    prompt = executor;
  }

  /** The log of this process, once the node is open. */
  Oplog log() {
    return log;
  }

  @Override
  public Executor serial(String name) {
    return new Serial(name);
  }

  /** A background thread: it sleeps until woken, and each step takes as long as the disk does. */
  private final class Work implements Background {
    private final Runnable onWake;
    private final Runnable step;
    private boolean due;
    private boolean closed;

    Work(Runnable step) {
      this(() -> {}, step);
    }

    Work(Runnable onWake, Runnable step) {
      this.onWake = onWake;
      this.step = step;
    }

    @Override
    public void wake() {
      if (!due && !closed) {
        due = true;
        onWake.run();
        timeline.after(throttled(host.speed().micros(random)), run, this::run);
      }
    }

    private void run() {
      if (host.speed().isStalled()) {
        timeline.after(STALL_MICROS, run, this::run);
        return;
      }
      due = false;
      if (closed) {
        return;
      }
      if (inBackground) {
        // the disk is busy
        wake();
        return;
      }
      inBackground = true;
      try {
        step.run();
      } finally {
        inBackground = false;
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  @Override
  public Background committer(
      Oplog oplog, SyncListener syncs, Consumer<OpTime> onDurable, Consumer<Throwable> onFault) {
    log = oplog;
    Work[] itself = new Work[1];
    itself[0] =
        new Work(
            syncs::began,
            () -> {
              // the time of the disk has passed before this step
              syncs.ended(oplog.pendingBytes() > 0);
              try {
                host.durability().commit(oplog, onDurable);
                if (oplog.pendingBytes() > 0) {
                  itself[0].wake();
                } else if (random.nextInt(8) == 0) {
                  oplog.markForced();
                }
              } catch (DiskFullException full) {
                schedule(FULL_PAUSE_MILLIS, itself[0]::wake);
              } catch (IOException failed) {
                onFault.accept(failed);
              }
            });
    return itself[0];
  }

  @Override
  public Background flusher(
      Flusher.Maintenance maintenance, Flusher.Listener listener, Consumer<Throwable> onFault) {
    Work[] itself = new Work[1];
    itself[0] =
        new Work(
            () -> {
              try {
                if (maintenance.maintain(host.clock().millis())) {
                  listener.onProgress();
                  itself[0].wake();
                }
              } catch (IOException problem) {
                listener.onProblem(problem);
              }
            });
    lookAgainLater(itself[0]);
    return itself[0];
  }

  /** The flusher also wakes up by itself from time to time. */
  private void lookAgainLater(Work flusher) {
    if (flusher.closed) {
      return;
    }
    schedule(
        FLUSHER_PAUSE_MILLIS,
        () -> {
          flusher.wake();
          lookAgainLater(flusher);
        });
  }
}
