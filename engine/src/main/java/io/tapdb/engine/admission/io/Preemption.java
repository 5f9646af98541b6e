// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission.io;

import io.tapdb.document.Operation;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.RecordLeases;
import org.jspecify.annotations.Nullable;

/**
 * How running work reaches the scheduler of its thread. On threads without one, such as those of
 * replication and elections, nothing gives way.
 */
public final class Preemption {
  /** Schedules the task of one thread, which alone calls it. */
  public interface Scheduler {
    Demand demand();

    /** May block until the task's next turn; throws if the operation is interrupted meanwhile. */
    void checkpoint(Operation operation);

    /** Counts a long write, and whether it had to wait. */
    void countLongWrite(boolean deferred);

    /** Whether the task may read large records now; if not, it calls {@link #awaitRecordLease}. */
    default boolean tryRecordLease() {
      return true;
    }

    /** Blocks until the task may read large records, which takes a bounded time. */
    default void awaitRecordLease() {}
  }

  /** The time for which a thread has a scheduler. */
  public interface Scope {
    void exit();
  }

  private static final int ENTRIES_PER_CHECKPOINT = 32;

  private static final ThreadLocal<@Nullable Preemption> CURRENT = new ThreadLocal<>();

  private final Scheduler scheduler;
  private int disabled;

  private Preemption(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Puts this thread, which has no scheduler, under that one. */
  public static Scope enter(Scheduler scheduler) {
    CURRENT.set(new Preemption(scheduler));
    return () -> CURRENT.set(null);
  }

  /** Runs a task on this thread under that scheduler. */
  public static void run(Scheduler scheduler, Runnable task) {
    Scope scope = enter(scheduler);
    try {
      task.run();
    } finally {
      scope.exit();
    }
  }

  /** The demand that the work of this thread gives way to. */
  public static Demand demand() {
    Preemption current = CURRENT.get();
    return current == null ? Demand.NONE : current.scheduler.demand();
  }

  /** See {@link Scheduler#checkpoint}. */
  public static void checkpoint(Operation operation) {
    Preemption current = CURRENT.get();
    if (current != null && current.disabled == 0) {
      current.scheduler.checkpoint(operation);
    }
  }

  /** A checkpoint at every so many entries of a loop that has no operation. */
  public static void checkpointAt(int entry) {
    if (entry % ENTRIES_PER_CHECKPOINT == 0) {
      checkpoint(Operation.UNSTOPPABLE);
    }
  }

  /** Called before a record is copied to the heap; a large one waits for {@link RecordLeases}. */
  public static void beforeCopying(int bytes) {
    Scheduler scheduler = schedulerForCopy(bytes);
    if (scheduler != null) {
      scheduler.awaitRecordLease();
    }
  }

  /**
   * For a record whose length is known only from its copy. If this returns false, the caller drops
   * the copy, calls {@link #beforeCopying}, and reads the record again.
   */
  public static boolean mayKeep(int bytes) {
    Scheduler scheduler = schedulerForCopy(bytes);
    return scheduler == null || scheduler.tryRecordLease();
  }

  private static @Nullable Scheduler schedulerForCopy(int bytes) {
    Preemption current = bytes < RecordLeases.LARGE_BYTES ? null : CURRENT.get();
    return current == null || current.disabled > 0 ? null : current.scheduler;
  }

  /** See {@link Scheduler#countLongWrite}. */
  public static void countLongWrite(boolean deferred) {
    Preemption current = CURRENT.get();
    if (current != null) {
      current.scheduler.countLongWrite(deferred);
    }
  }

  /**
   * Keeps this thread running until {@link #enable}, while it holds what others wait for. Nests.
   */
  public static void disable() {
    nest(1);
  }

  public static void enable() {
    nest(-1);
  }

  private static void nest(int levels) {
    Preemption current = CURRENT.get();
    if (current != null) {
      current.disabled += levels;
    }
  }
}
