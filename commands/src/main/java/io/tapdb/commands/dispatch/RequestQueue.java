// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Wait;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.port.Workers;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Hands new requests to worker threads; the number of waiting requests is limited. A request that
 * may be long goes on among its kind, unless it is killed or out of time.
 */
public record RequestQueue(Workers workers) {
  /**
   * Runs a task on a worker.
   *
   * @throws io.tapdb.document.TapdbException when too many requests wait already
   */
  void run(Invocation invocation, Runnable task) {
    RunningOperation operation = invocation.operation();
    Workers threads = threadsFor(invocation);
    operation.goOnWith(
        later ->
            threads.executeLong(
                hurriedIfStopped(operation, later, threads),
                AdmissionPolicy.serviceOfWork(operation.meter().total()),
                operation.runningNanos()));
    operation.waitsFor(Wait.THREAD);
    Once waiting = hurriedIfStopped(operation, task, threads);
    // once it has been hurried, it answers for itself
    check(threads.tryExecute(waiting) || !waiting.withdraw());
  }

  /** A request that only has to end does not wait for long ones. */
  private static Once hurriedIfStopped(RunningOperation operation, Runnable task, Workers threads) {
    Once once = new Once(new AtomicReference<>(task));
    operation.onStop(() -> once.passTo(threads::executeStopped));
    return once;
  }

  private record Once(AtomicReference<Runnable> task) implements Runnable {
    @Override
    public void run() {
      passTo(Runnable::run);
    }

    void passTo(Executor thread) {
      Runnable due = task.getAndSet(null);
      if (due != null) {
        thread.execute(due);
      }
    }

    boolean withdraw() {
      return task.getAndSet(null) != null;
    }
  }

  /** The same for a request that was tried on the event loop, so it is likely to be short. */
  void runShort(Invocation invocation, Runnable task) {
    invocation.operation().waitsFor(Wait.THREAD);
    check(threadsFor(invocation).tryExecuteShort(task));
  }

  private Workers threadsFor(Invocation invocation) {
    return invocation.operation().usesReserve() ? workers.reserve() : workers;
  }

  private static void check(boolean queued) {
    if (!queued) {
      throw ErrorLabels.overloaded(
          ErrorCode.ADMISSION_QUEUE_OVERFLOW,
          "too many requests wait already; the request was not started, try it again later");
    }
  }
}
