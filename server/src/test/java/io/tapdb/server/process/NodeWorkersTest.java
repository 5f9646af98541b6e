// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.io.Preemption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tasks that do not end keep no other kind of task from a thread. */
@Timeout(60)
class NodeWorkersTest {
  private final NodeWorkers workers =
      new NodeWorkers(2, 100, 1L << 30, BufferGate.ofJvm(), Throwable::printStackTrace);
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  @AfterEach
  void stop() {
    end.complete(null);
    assertThat(workers.stop()).isTrue();
  }

  private static void runs(Consumer<Runnable> way) {
    CompletableFuture<Void> ran = new CompletableFuture<>();
    way.accept(() -> ran.complete(null));
    assertThat(ran).succeedsWithin(Duration.ofSeconds(30));
  }

  /** Computes beside short requests until the test ends. */
  private void compute(Operation operation) {
    while (!end.isDone()) {
      workers.admission().served(false, System.nanoTime());
      Preemption.checkpoint(operation);
    }
  }

  @Test
  void aTaskThatWaitsForItsTurnCanBeKilled() {
    for (int i = 0; i < 7; i++) {
      workers.tryExecute(() -> compute(Operation.UNSTOPPABLE));
    }
    Operation killed =
        () -> {
          throw new TapdbException(ErrorCode.INTERRUPTED, "killed");
        };
    assertThat(CompletableFuture.runAsync(() -> compute(killed), workers::tryExecute))
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withCauseInstanceOf(TapdbException.class);
    assertThat(workers.admission().preemptions.sum()).isPositive();
    runs(workers::tryExecute);
  }

  @Test
  void blockedTasksDoNotKeepTheSlotsForLongWork() {
    long service = Duration.ofSeconds(1).toNanos();
    workers.admission().served(false, System.nanoTime());
    for (int i = 0; i < 5; i++) {
      workers.executeLong(end::join, service);
    }
    runs(task -> workers.executeLong(task, service));
  }

  @Test
  void aRequestGetsAThreadBesideLongOnes() {
    for (int i = 0; i < 5; i++) {
      workers.tryExecute(end::join);
    }
    runs(workers::tryExecute);
  }

  @Test
  void aSmallHeapGetsFewFurtherThreads() {
    assertThat(NodeWorkers.maxThreads(16, 256L << 20)).isEqualTo(20);
    assertThat(NodeWorkers.maxThreads(16, 1L << 30)).isEqualTo(32);
    assertThat(NodeWorkers.maxThreads(16, 1L << 36)).isEqualTo(64);
  }

  @Test
  void aLongQueueDelaysNeitherShortRequestsNorTimers() {
    for (int i = 0; i < 200; i++) {
      workers.tryExecute(end::join);
      workers.executeLong(end::join, 0);
      workers.executeStopped(end::join);
      workers.tryExecuteAttempt(end::join);
    }
    runs(workers::tryExecuteShort);
    runs(task -> workers.schedule(1, task));
  }

  @Test
  void theReserveAndThePackersRunWhateverClientsDo() {
    for (int i = 0; i < 200; i++) {
      workers.tryExecute(end::join);
      workers.execute(end::join);
    }
    runs(workers.packers()::execute);
    runs(workers.reserve()::tryExecute);
    runs(task -> workers.reserve().schedule(1, task));
  }

  @Test
  void requestsInTheReserveDoNotDelayItsTimers() {
    for (int i = 0; i < 200; i++) {
      workers.reserve().tryExecute(end::join);
    }
    runs(task -> workers.reserve().schedule(1, task));
  }

  @Test
  void backgroundWorkConsidersYieldingUnderDemand() {
    Preemption.Scope scope = workers.yieldUnless(() -> end.complete(null));
    try {
      compute(Operation.UNSTOPPABLE);
    } finally {
      scope.exit();
    }
    assertThat(workers.admission().preemptions.sum()).isZero();
  }
}
