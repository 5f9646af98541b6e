// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission.io;

import io.tapdb.document.Operation;
import io.tapdb.engine.admission.Demand;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How running work reaches the scheduler of its thread. On threads without one, such as those of
 * replication and elections, nothing gives way.
 */
public final class Preemption implements LargeBuffers.Gate {
  /** Schedules the task of one thread, which alone calls it. */
  public interface Scheduler {
    Demand demand();

    /**
     * May block until the task's next turn. Throws if the operation is interrupted meanwhile, or if
     * it is long and has no memory for its thread.
     */
    void checkpoint(Operation operation);

    /** Notes that the task will call {@link #defer} if it fails for lack of memory. */
    default void allowRestart() {}

    /**
     * Takes over an operation that has failed for lack of memory, if other long work is the cause.
     * That task then runs after this one, as soon as there is room.
     */
    default boolean defer(Operation operation, Runnable again) {
      return false;
    }

    /** Begins work that helps the task on another thread, if a processor is idle. */
    default boolean tryBeside(Runnable help) {
      return false;
    }

    /** For such work: whether its processor would still be idle without it. */
    default boolean mayStayBeside() {
      return false;
    }

    /** Counts a long write, and whether it had to wait. */
    void countLongWrite(boolean deferred);

    /**
     * Blocks until the heap has room for a large buffer, as {@link LargeBuffers.Gate#admit} does.
     *
     * @param request what may be interrupted or refused meanwhile
     */
    default void admit(long bytes, Supplier<Operation> request, Runnable beforeWaiting) {}

    /** Waits for room in an account, as {@link LargeBuffers#await} does. */
    default boolean await(BooleanSupplier charge, Operation request) {
      return false;
    }
  }

  /** The time for which a thread has a scheduler. */
  public interface Scope {
    void exit();
  }

  /** For {@link #serve}: work that cannot fail, and waits for memory as long as that helps. */
  public static final Supplier<Operation> OWN_WORK = () -> Operation.UNSTOPPABLE;

  private static final int ENTRIES_PER_CHECKPOINT = 32;

  private static final ThreadLocal<@Nullable Preemption> CURRENT = new ThreadLocal<>();

  private final Scheduler scheduler;
  private int disabled;
  private Supplier<Operation> served = OWN_WORK;

  private Preemption(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Puts this thread, which has no scheduler, under that one. */
  public static Scope enter(Scheduler scheduler) {
    Preemption entered = new Preemption(scheduler);
    CURRENT.set(entered);
    LargeBuffers.setGate(entered);
    return () -> {
      CURRENT.set(null);
      LargeBuffers.setGate(null);
    };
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

  /** See {@link Scheduler#allowRestart}. */
  public static void allowRestart() {
    Preemption current = CURRENT.get();
    if (current != null) {
      current.scheduler.allowRestart();
    }
  }

  /** See {@link Scheduler#defer}. */
  public static boolean defer(Operation operation, Runnable again) {
    Preemption current = CURRENT.get();
    return current != null && current.scheduler.defer(operation, again);
  }

  /** See {@link Scheduler#tryBeside}. */
  static boolean tryBeside(Runnable help) {
    Preemption current = CURRENT.get();
    return current != null && current.disabled == 0 && current.scheduler.tryBeside(help);
  }

  /** See {@link Scheduler#mayStayBeside}. */
  static boolean mayStayBeside() {
    Preemption current = CURRENT.get();
    return current != null && current.scheduler.mayStayBeside();
  }

  /** A checkpoint at every so many entries of a loop that has no operation. */
  public static void checkpointAt(int entry) {
    if (entry % ENTRIES_PER_CHECKPOINT == 0) {
      checkpoint(Operation.UNSTOPPABLE);
    }
  }

  /**
   * Runs a part of a request, so that a wait for a large buffer can end with an error of that
   * request. The caller has to expect that error from any allocation.
   *
   * @param request asked when the thread has to wait
   */
  public static void serve(Supplier<Operation> request, Runnable part) {
    Preemption current = CURRENT.get();
    if (current == null) {
      part.run();
      return;
    }
    Supplier<Operation> before = current.served;
    current.served = request;
    try {
      part.run();
    } finally {
      current.served = before;
    }
  }

  @Override
  public void admit(long bytes, Runnable beforeWaiting) {
    if (disabled == 0) {
      scheduler.admit(bytes, served, beforeWaiting);
    }
  }

  @Override
  public boolean await(BooleanSupplier charge) {
    Operation request = disabled == 0 ? served.get() : Operation.UNSTOPPABLE;
    return request.mayBeRefused() && scheduler.await(charge, request);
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
