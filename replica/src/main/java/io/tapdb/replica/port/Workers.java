// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.engine.admission.AdmissionState;
import io.tapdb.engine.admission.io.Preemption;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Threads for work that may wait for the disk or take long, and a timer; provided by the process.
 */
public interface Workers extends Executor {
  /**
   * Runs a task on a worker thread. Never refuses, because it is for work that has begun and must
   * be completed, however high the load.
   */
  @Override
  void execute(Runnable task);

  /**
   * Runs the task of a new request on a worker thread.
   *
   * @return false if too many tasks are queued; the task is not run then
   */
  boolean tryExecute(Runnable task);

  /** The same for a request that is likely to be short; it does not queue behind the others. */
  default boolean tryExecuteShort(Runnable task) {
    return tryExecute(task);
  }

  /**
   * Has the calling thread, which is no worker, offer its processor to short requests at its
   * checkpoints, except while its work is urgent.
   */
  default Preemption.Scope yieldUnless(BooleanSupplier urgent) {
    return () -> {};
  }

  /** Runs a later part of a request that may be long, with its attained service and its age. */
  default void executeLong(Runnable task, long serviceNanos, long ageNanos) {
    execute(task);
  }

  /** The demand that long work on these threads gives way to. By default nothing follows it. */
  default AdmissionState admission() {
    return new AdmissionState(0);
  }

  /** How many tasks of {@link #execute} can compute at once. */
  default int processors() {
    return 1;
  }

  /** Whether it is known that no request runs or waits on a worker, but for those that give way. */
  default boolean areIdle() {
    return false;
  }

  /**
   * Runs a request that was stopped while it waited, and only has to end. Thousands may come at
   * once.
   */
  default void executeStopped(Runnable task) {
    execute(task);
  }

  /**
   * The threads for elections, replication and an administrator's intervention, which the work of
   * clients cannot occupy. They stop with these.
   */
  default Workers reserve() {
    return this;
  }

  /** Runs a task on a worker thread after a delay in milliseconds. */
  void schedule(long afterMillis, Runnable task);

  /**
   * Stops accepting tasks and waits some time for the running ones.
   *
   * @return whether all have ended
   */
  boolean stop();
}
