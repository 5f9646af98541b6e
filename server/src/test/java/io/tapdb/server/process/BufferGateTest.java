// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.engine.admission.BufferQueue;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Workers that allocate beside a heap and a clock which the test sets. */
@Timeout(60)
class BufferGateTest {
  private static final long HEAP_BYTES = 64 << 20;
  private static final int BUFFER_BYTES = 1 << 20;
  private static final Duration SOON = Duration.ofSeconds(30);

  private final AtomicLong live = new AtomicLong(HEAP_BYTES);
  private final AtomicLong used = new AtomicLong(HEAP_BYTES);
  private final AtomicLong nanos = new AtomicLong();
  private final BufferGate gate =
      new BufferGate(
          HEAP_BYTES,
          () -> new BufferQueue.Usage(used.get(), used.get()),
          () -> used.updateAndGet(any -> live.get()),
          nanos::get);
  private final NodeWorkers workers = new NodeWorkers(2, 100, gate, Throwable::printStackTrace);

  @AfterEach
  void stop() {
    live.set(0);
    assertThat(workers.stop()).isTrue();
  }

  private static CompletableFuture<Void> allocate(Operation request, Executor thread) {
    return CompletableFuture.runAsync(
        () -> Preemption.serve(() -> request, () -> LargeBuffers.allocate(BUFFER_BYTES)), thread);
  }

  private CompletableFuture<Void> waiting(Operation request) {
    long before = workers.admission().bufferWaits.sum();
    CompletableFuture<Void> allocated = allocate(request, workers::tryExecute);
    Eventually.until("it waits", () -> workers.admission().bufferWaits.sum() > before);
    return allocated;
  }

  private static void fails(CompletableFuture<Void> allocation, String message) {
    assertThat(allocation).failsWithin(SOON).withThrowableThat().withMessageContaining(message);
  }

  @Test
  void aRequestWaitsUntilACollectionFindsRoom() {
    CompletableFuture<Void> allocated = waiting(() -> {});
    assertThat(allocated).isNotDone();
    live.set(0);
    assertThat(allocated).succeedsWithin(SOON);
  }

  @Test
  void requestsThatWaitLeaveTheThreadsOfThePoolToOthersAndHaveALimit() {
    List<CompletableFuture<Void>> all =
        Stream.generate(() -> waiting(() -> {})).limit(HEAP_BYTES >> 20).toList();
    assertThat(CompletableFuture.runAsync(() -> {}, workers::tryExecute)).succeedsWithin(SOON);
    fails(allocate(() -> {}, workers::tryExecute), "no room");
    live.set(0);
    assertThat(all).allSatisfy(each -> assertThat(each).succeedsWithin(SOON));
  }

  @Test
  void aRequestThatWaitsCanBeKilled() {
    AtomicBoolean killed = new AtomicBoolean();
    CompletableFuture<Void> allocated =
        waiting(
            () -> {
              if (killed.get()) {
                throw new TapdbException(ErrorCode.INTERRUPTED, "killed");
              }
            });
    killed.set(true);
    fails(allocated, "killed");
  }

  @Test
  void aRequestThatWaitsInVainIsRefusedAndOwnWorkGoesOn() {
    CompletableFuture<Void> request = waiting(() -> {});
    nanos.addAndGet(SOON.toNanos());
    fails(request, "no room for a buffer of 1048576 bytes");
    CompletableFuture<Void> own = waiting(Operation.UNSTOPPABLE);
    nanos.addAndGet(SOON.toNanos());
    assertThat(own).succeedsWithin(SOON);
  }

  private CompletableFuture<Void> charge(Reservation memory, long bytes) {
    Operation request = () -> {};
    return CompletableFuture.runAsync(
        () -> Preemption.serve(() -> request, () -> memory.grow(bytes, "a row")),
        workers::tryExecute);
  }

  private CompletableFuture<Void> waitingCharge(Reservation memory, long bytes) {
    long before = workers.admission().bufferWaits.sum();
    CompletableFuture<Void> charged = charge(memory, bytes);
    Eventually.until("it waits", () -> workers.admission().bufferWaits.sum() > before);
    return charged;
  }

  @Test
  void aRequestWaitsForItsAccountUnlessTheHoldersWaitToo() {
    MemoryAccount account = MemoryAccount.root("operations", 4L * BUFFER_BYTES).letWait();
    Reservation one = account.open();
    Reservation other = account.open();
    one.grow(2L * BUFFER_BYTES, "a row");
    other.grow(2L * BUFFER_BYTES, "a row");
    CompletableFuture<Void> first = waitingCharge(one, BUFFER_BYTES);
    fails(charge(other, BUFFER_BYTES), "not enough memory for a row");
    other.close();
    assertThat(first).succeedsWithin(SOON);

    CompletableFuture<Void> inVain = waitingCharge(account.open(), 2L * BUFFER_BYTES);
    Eventually.until("it gives up", () -> nanos.addAndGet(SOON.toNanos()) > 0 && inVain.isDone());
    fails(inVain, "not enough memory for a row");
  }

  @Test
  void aShortRequestLeavesItsThreadInsteadOfWaiting() {
    assertThat(allocate(new ShortOperation(() -> {}), workers::tryExecuteShort))
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(WouldBlock.class);
  }

  @Test
  void neitherTheReserveNorTheLaneNorSmallBuffersWait() {
    assertThat(allocate(() -> {}, workers.reserve())).succeedsWithin(SOON);
    Runnable others =
        () -> {
          var unused = LargeBuffers.allocate(LargeBuffers.MIN_BYTES - 1);
          Preemption.disable();
          unused = LargeBuffers.allocate(BUFFER_BYTES);
        };
    assertThat(CompletableFuture.runAsync(others, workers)).succeedsWithin(SOON);
  }

  @Test
  void aThreadThatMustNotWaitIsRefusedForLiveDataButNotForGarbage() {
    assertThatThrownBy(() -> gate.admitAtOnce(BUFFER_BYTES, false)).hasMessageContaining("no room");
    live.set(0);
    gate.admitAtOnce(BUFFER_BYTES, false);
    assertThat(used).hasValue(0);
  }
}
