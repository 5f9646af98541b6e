// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.admission.io.WorkAhead;
import io.tapdb.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tasks that do not end keep no other kind of task from a thread. */
@Timeout(60)
class NodeWorkersTest {
  /** The threads that two thirds of the account pay for; the pool has at most 8. */
  private static final int PAYABLE = 20;

  private final MemoryAccount account =
      MemoryAccount.root("operations", PAYABLE * 3L / 2 * AdmissionPolicy.THREAD_BYTES);
  private final NodeWorkers workers =
      new NodeWorkers(2, 100, BufferGate.ofJvm(), Throwable::printStackTrace);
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
      workers.executeLong(end::join, service, 0);
    }
    runs(task -> workers.executeLong(task, service, 0));
  }

  @Test
  void helperTakesAnIdleProcessorUntilShortRequestsArrive() {
    assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "there is one processor");
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    LongFunction<WorkAhead.Result> piece =
        number -> {
          threads.add(Thread.currentThread());
          return () -> {};
        };
    Runnable scan =
        () -> {
          try (var ahead = new WorkAhead<>(Operation.UNSTOPPABLE, piece, 0, Long.MAX_VALUE, 0)) {
            while (threads.size() < 2) {
              ahead.next().close();
            }
            for (int alone = 0; alone < 1000; alone = threads.size() > 1 ? 0 : alone + 1) {
              workers.admission().served(false, System.nanoTime());
              threads.retainAll(Set.of(Thread.currentThread()));
              ahead.next().close();
            }
            assertThat(ahead.threads()).isEqualTo(2);
          }
        };

    assertThat(CompletableFuture.runAsync(scan, workers::tryExecute))
        .succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void aRequestGetsAThreadBesideLongOnes() {
    for (int i = 0; i < 5; i++) {
      workers.tryExecute(end::join);
    }
    runs(workers::tryExecute);
  }

  /** An operation that is charged to the account, and ends when it is killed. */
  private final class Charged implements Operation {
    final Reservation memory = account.open();
    volatile boolean isKilled;

    @Override
    public void checkForInterrupt() {
      if (isKilled) {
        throw new TapdbException(ErrorCode.INTERRUPTED, "killed");
      }
    }

    @Override
    public Reservation memory() {
      return memory;
    }

    /** Computes until the test ends; no short request is ever served. */
    void compute() {
      while (!end.isDone()) {
        checkForInterrupt();
        Preemption.checkpoint(this);
      }
    }
  }

  private List<CompletableFuture<Void>> begin(List<Charged> operations) {
    List<CompletableFuture<Void>> results =
        operations.stream()
            .map(each -> CompletableFuture.runAsync(each::compute, workers::tryExecute))
            .toList();
    Eventually.until(
        "each pays for its thread",
        () -> account.used() == (long) operations.size() * AdmissionPolicy.THREAD_BYTES);
    return results;
  }

  @Test
  void longTasksPayForTheirThreadsAndLeaveThoseOfThePool() {
    List<Charged> operations = Stream.generate(Charged::new).limit(PAYABLE).toList();
    List<CompletableFuture<Void>> results = begin(operations);
    runs(workers::tryExecute);
    assertThat(CompletableFuture.runAsync(new Charged()::compute, workers::tryExecute))
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withMessageContaining("one more long operation");
    runs(workers::tryExecute);
    assertThat(results).noneMatch(CompletableFuture::isDone);
    operations.forEach(each -> each.isKilled = true);
    Eventually.until("all have ended", () -> account.used() == 0);
  }

  /** Completes when it begins again, after it was refused. */
  private CompletableFuture<Void> deferred(Charged operation) {
    CompletableFuture<Void> again = new CompletableFuture<>();
    Runnable first =
        () -> {
          assertThatThrownBy(operation::compute).hasMessageContaining("not enough memory");
          assertThat(Preemption.defer(operation, () -> again.complete(null))).isTrue();
        };
    CompletableFuture.runAsync(first, workers::tryExecute).join();
    return again;
  }

  @Test
  void aDeferredTaskBeginsAgainWhenItIsKilledOrThereIsRoom() {
    List<Charged> operations = Stream.generate(Charged::new).limit(PAYABLE).toList();
    var unused = begin(operations);
    Charged impatient = new Charged();
    CompletableFuture<Void> first = deferred(new Charged());
    CompletableFuture<Void> second = deferred(impatient);
    impatient.isKilled = true;
    assertThat(second).succeedsWithin(Duration.ofSeconds(30));
    assertThat(first).isNotDone();
    operations.forEach(each -> each.isKilled = true);
    assertThat(first).succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void aLongQueueDelaysNeitherShortRequestsNorTimers() {
    for (int i = 0; i < 200; i++) {
      workers.tryExecute(end::join);
      workers.executeLong(end::join, 0, 0);
      workers.executeStopped(end::join);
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
