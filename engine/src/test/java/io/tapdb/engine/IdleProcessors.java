// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.io.Preemption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A scheduler with a few processors that are always idle. */
public final class IdleProcessors implements Preemption.Scheduler {
  private static final int HELPERS = 3;

  private final List<Thread> threads = new ArrayList<>();

  private IdleProcessors() {}

  /** Runs work on this thread, and waits for the helpers that it has begun. */
  public static <T> T during(Supplier<T> work) {
    IdleProcessors helpers = new IdleProcessors();
    Preemption.Scope scope = Preemption.enter(helpers);
    try {
      return work.get();
    } finally {
      scope.exit();
      helpers.threads.forEach(IdleProcessors::join);
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public boolean tryBeside(Runnable help) {
    return threads.size() < HELPERS
        && threads.add(Thread.ofPlatform().start(() -> Preemption.run(this, help)));
  }

  @Override
  public boolean mayStayBeside() {
    return true;
  }

  @Override
  public Demand demand() {
    return Demand.NONE;
  }

  @Override
  public void checkpoint(Operation operation) {}

  @Override
  public void countLongWrite(boolean deferred) {}
}
