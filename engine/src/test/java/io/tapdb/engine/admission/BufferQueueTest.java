// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import static io.tapdb.engine.admission.BufferQueue.LEASE_NANOS;
import static io.tapdb.engine.admission.BufferQueue.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.admission.BufferQueue.Task;
import io.tapdb.engine.admission.BufferQueue.Usage;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A heap of 800 bytes, whose hard limit is 700; the shared one is 400 from 25 bytes up. */
class BufferQueueTest {
  private final BufferQueue queue = new BufferQueue(800, 0);
  private Usage heap = holding(0);
  private long now;

  private static Usage holding(long bytes) {
    return new Usage(bytes, bytes);
  }

  private boolean gets(Task task, long bytes) {
    return queue.ask(task, bytes, heap, now) || queue.advance(heap, now).contains(task);
  }

  private Task admitted(long bytes) {
    Task task = new Task();
    assertThat(gets(task, bytes)).as("room for %d", bytes).isTrue();
    return task;
  }

  private Task waiting(long bytes) {
    Task task = new Task();
    assertThat(gets(task, bytes)).as("room for %d", bytes).isFalse();
    return task;
  }

  @Test
  void tasksWaitInTheirOrderBeyondTheSharedLimitAndOneOverdraft() {
    Task first = admitted(60);
    admitted(60);
    admitted(60);
    Task fourth = waiting(60);
    Task fifth = waiting(60);
    queue.ended(first, now);
    assertThat(queue.advance(heap, now)).containsExactly(fourth);
    assertThat(queue.isFirst(fifth)).isTrue();
  }

  @Test
  void aChargedTaskPassesAllButNotTheHardLimit() {
    Stream.of(60, 60, 60).forEach(this::admitted);
    Task first = waiting(60);
    Task charged = new Task();
    charged.markCharged();
    assertThat(gets(charged, 60)).isTrue();
    assertThat(queue.isFirst(first)).isTrue();

    heap = holding(420);
    Task another = new Task();
    another.markCharged();
    assertThat(gets(another, 60)).isFalse();
  }

  @Test
  void aMuchSmallerBufferPasses() {
    Stream.of(50, 50, 50).forEach(this::admitted);
    waiting(50);
    waiting(15);
    admitted(3);
  }

  @Test
  void smallBuffersAreServedTogetherInAHeapThatIsTooFullForLargeOnes() {
    heap = holding(500);
    admitted(50);
    waiting(50);
    Stream.of(5, 5, 5).forEach(this::admitted);
  }

  @Test
  void aLeaseCoversCopiesButNotBeyondTheHardLimit() {
    Task task = admitted(100);
    heap = holding(550);
    assertThat(queue.ask(task, 150, heap, now)).isTrue();
    heap = holding(650);
    assertThat(gets(task, 100)).isFalse();
  }

  @Test
  void aSlowTaskThatKeepsLittleDelaysNobodyAfterItsLease() {
    Stream.of(120, 120).forEach(this::admitted);
    Task next = waiting(120);
    now += LEASE_NANOS;
    assertThat(queue.advance(heap, now)).containsExactly(next);
  }

  @Test
  void inAFullHeapThoseThatHoldBuffersGoOnOneAtATimeAndNewOnesDoNotPileUp() {
    Task one = admitted(50);
    Task other = admitted(50);
    now += LEASE_NANOS;
    heap = holding(480);
    admitted(50);
    Task late = waiting(50);
    now += LEASE_NANOS;
    assertThat(gets(one, 50)).isTrue();
    assertThat(gets(other, 50)).isFalse();
    queue.ended(one, now);
    assertThat(queue.advance(heap, now)).containsExactly(other);
    assertThat(queue.isWaiting(late)).isTrue();
  }

  @Test
  void aTaskThatLeavesItsLeaseBehindKeepsNobodyFromOverdrawing() {
    heap = holding(480);
    queue.endedWithLease(admitted(50));
    Task next = waiting(50);
    now += LEASE_NANOS;
    assertThat(queue.advance(heap, now)).containsExactly(next);
  }

  @Test
  void aWaitIsInVainOnlyIfTheQueueStands() {
    heap = holding(700);
    Task first = waiting(50);
    Task second = waiting(50);
    now += PATIENCE_NANOS - 1;
    assertThat(queue.waitsInVain(second, now)).isFalse();
    now++;
    assertThat(queue.waitsInVain(second, now)).isTrue();
    queue.admitAnyway(first, now);
    assertThat(queue.waitsInVain(second, now)).isFalse();
    now += PATIENCE_NANOS;
    queue.ended(first, now);
    assertThat(queue.waitsInVain(second, now)).isFalse();
  }

  @Test
  void collectionsAreAskedForIfTheyMayHelpAndRarelyOtherwise() {
    heap = holding(700);
    assertThat(queue.wantsCollection(heap, now)).as("nobody waits").isFalse();
    Task task = waiting(50);
    assertThat(queue.wantsCollection(heap, now)).isTrue();
    queue.collected(700, now, now += 1000);
    assertThat(queue.wantsCollection(heap, now + 19_000)).isFalse();
    assertThat(queue.wantsCollection(heap, now + 20_000)).isTrue();
    assertThat(queue.wantsCollection(holding(750), now + 999)).isFalse();
    assertThat(queue.wantsCollection(holding(750), now + 1000)).isTrue();
    assertThat(queue.advance(holding(100), now)).containsExactly(task);
  }

  /**
   * Takes up to three buffers of one size, works on each for a while, and keeps them to its end.
   */
  private static final class Client extends Task {
    private final long bytes;
    private final long pauseNanos;
    private int wanted;
    private long held;
    private long dueNanos;

    Client(RandomGenerator random) {
      bytes = random.nextInt(1, 60);
      pauseNanos = random.nextLong(LEASE_NANOS / 4);
      wanted = random.nextInt(1, 4);
    }

    void take(long nowNanos) {
      wanted--;
      held += bytes;
      dueNanos = nowNanos + pauseNanos;
    }
  }

  @Test
  void aCrowdIsServedWithinTheHardLimit() {
    Seeds.forEach(50, random -> new BufferQueueTest().serveCrowd(random));
  }

  private void serveCrowd(RandomGenerator random) {
    long lasting = random.nextInt(480);
    List<Client> clients =
        new ArrayList<>(Stream.generate(() -> new Client(random)).limit(60).toList());
    for (; !clients.isEmpty(); now += LEASE_NANOS / 20) {
      for (Client each : List.copyOf(clients)) {
        heap = holding(lasting + clients.stream().mapToLong(one -> one.held).sum());
        assertThat(heap.usedBytes()).isLessThanOrEqualTo(700);
        if (queue.isWaiting(each)) {
          assertThat(queue.waitsInVain(each, now)).isFalse();
          queue.advance(heap, now).forEach(task -> ((Client) task).take(now));
        } else if (each.dueNanos <= now && each.wanted == 0) {
          queue.ended(each, now);
          clients.remove(each);
        } else if (each.dueNanos <= now && queue.ask(each, each.bytes, heap, now)) {
          each.take(now);
        }
      }
    }
  }
}
