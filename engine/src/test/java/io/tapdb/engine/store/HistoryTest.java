// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private static final StoreSettings SETTINGS = new StoreSettings(1, 1, 1, 1000, 50);

  private final List<Long> closed = new ArrayList<>();
  private final History history = new History(SETTINGS);

  /** A state of the stable store that records when it has been released. */
  private final class State implements StableSnapshot {
    private final long timestamp;

    State(long timestamp) {
      this.timestamp = timestamp;
    }

    @Override
    public OpTime flushed() {
      return new OpTime(timestamp, 1);
    }

    @Override
    public List<Integer> tables() {
      return List.of();
    }

    @Override
    public byte[] get(int table, byte[] key) {
      return null;
    }

    @Override
    public boolean mayHave(int table, byte[] key) {
      return false;
    }

    @Override
    public EntryCursor scan(int table, KeyRange range, boolean reverse) {
      throw new IllegalStateException("not asked for");
    }

    @Override
    public void close() {
      closed.add(timestamp);
    }
  }

  /** A layer with a size and an end and nothing else. */
  private record Sized(long heapBytes, long lastTimestamp) implements Layer {
    Sized(long heapBytes) {
      this(heapBytes, Long.MAX_VALUE);
    }

    @Override
    public Version find(int table, byte[] key, long readTimestamp) {
      throw new IllegalStateException("not asked for");
    }

    @Override
    public Version findRecord(int table, long recordId, long readTimestamp) {
      throw new IllegalStateException("not asked for");
    }

    @Override
    public EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp) {
      throw new IllegalStateException("not asked for");
    }
  }

  private View view(long timestamp, long bytes) {
    return view(timestamp, new Sized(bytes));
  }

  private View view(long timestamp, Layer layer) {
    return new View(
        List.of(layer),
        new View.SharedBase(new State(timestamp), 1, timestamp),
        new AtomicInteger());
  }

  private void add(View view, long nowMillis) {
    history.add(view, nowMillis);
    trim(nowMillis, 0);
  }

  private void trim(long nowMillis, long unflushedBytes) {
    history.trim(nowMillis, unflushedBytes).forEach(View::release);
  }

  @Test
  void theNewestViewThatReachesBackFarEnoughIsFound() {
    View ten = view(10, 1);
    View twenty = view(20, 1);
    add(ten, 0);
    add(twenty, 0);
    assertThat(history.find(9)).isNull();
    assertThat(history.find(10)).isSameAs(ten);
    assertThat(history.find(19)).isSameAs(ten);
    assertThat(history.find(20)).isSameAs(twenty);
    assertThat(history.find(Long.MAX_VALUE)).isSameAs(twenty);
  }

  @Test
  void aHeldStateOutlivesTheWindowAndTheHeapBudgetAndNoOther() {
    HistoryHold hold = history.hold(25);
    for (int from = 10; from <= 40; from += 10) {
      history.add(view(from, new Sized(400, from + 10)), 0);
    }
    trim(0, 0);
    assertThat(closed).containsExactly(10L, 30L);
    trim(1000, 0);
    assertThat(closed).containsExactly(10L, 30L, 40L);
    assertThat(history.find(25).firstTimestamp()).isEqualTo(20);
    hold.close();
    hold.close();
    trim(1000, 0);
    assertThat(closed).containsExactly(10L, 30L, 40L, 20L);
  }

  /** Otherwise a read would get older data without noticing. */
  @Test
  void aStateDoesNotAnswerForTheGapAfterIt() {
    HistoryHold hold = history.hold(10);
    history.add(view(10, new Sized(1, 20)), 0);
    history.add(view(20, new Sized(1, 30)), 0);
    history.add(view(30, new Sized(1, 40)), 0);
    assertThat(history.find(25)).isNotNull();
    trim(1000, 0);
    assertThat(history.find(20).firstTimestamp()).isEqualTo(10);
    assertThat(history.find(25)).isNull();
    hold.close();
  }

  /** The end of a state is the beginning of the next one, which costs less. */
  @Test
  void twoHoldsOfOneTimestampNeedOneState() {
    HistoryHold first = history.hold(20);
    HistoryHold second = history.hold(20);
    history.add(view(10, new Sized(1, 20)), 0);
    history.add(view(20, new Sized(1, 30)), 0);
    trim(1000, 0);
    assertThat(closed).containsExactly(10L);
    first.close();
    trim(1000, 0);
    assertThat(closed).containsExactly(10L);
    second.close();
    trim(1000, 0);
    assertThat(closed).containsExactly(10L, 20L);
  }

  @Test
  void viewsGoWhenTheyAreOlderThanTheWindow() {
    add(view(10, 1), 100);
    add(view(20, 1), 130);
    trim(150, 0);
    assertThat(closed).isEmpty();
    trim(151, 0);
    assertThat(closed).containsExactly(10L);
    trim(181, 0);
    assertThat(closed).containsExactly(10L, 20L);
    assertThat(history.find(20)).isNull();
  }

  @Test
  void theOldestGoWhenTogetherTheyKeepMoreThanTheBudget() {
    add(view(10, 400), 0);
    add(view(20, 600), 0);
    assertThat(closed).isEmpty();
    add(view(30, 1), 0);
    assertThat(closed).containsExactly(10L);
    add(view(40, 1001), 0);
    assertThat(closed).containsExactly(10L, 20L, 30L, 40L);
    add(view(50, 1000), 0);
    assertThat(history.find(50)).isNotNull();
  }

  @Test
  void aLargeBudgetIsUsedOnlyWhileThePastIsRead() {
    History roomy = new History(StoreSettings.ofHeap(1L << 32));
    roomy.add(view(10, History.UNREAD_BYTES), 0);
    roomy.add(view(20, 1), 0);
    roomy.trim(0, 0).forEach(View::release);
    assertThat(closed).containsExactly(10L);
    roomy.noteWanted();
    roomy.add(view(30, 2 * History.UNREAD_BYTES), 0);
    assertThat(roomy.trim(0, 0)).isEmpty();
    roomy.add(view(40, 2 * History.UNREAD_BYTES), 300_001);
    assertThat(roomy.trim(300_001, 0)).hasSize(3);
  }

  @Test
  void theyUseWhatIsLeftByVersionsThatAreNotFlushed() {
    add(view(10, 400), 0);
    add(view(20, 500), 0);
    trim(0, 100);
    assertThat(closed).isEmpty();
    trim(0, 101);
    assertThat(closed).containsExactly(10L);
  }

  @Test
  void whileThePastIsReadItLeavesTheHeapOldestFirstInsteadOfBeingGivenUp() throws IOException {
    Memtable memtable = new Memtable(0);
    memtable.put(Tables.id(20, Tables.RECORDS), Tables.recordKey(1), 15, new byte[700]);
    history.noteSnapshotRead(0);
    add(view(10, memtable), 0);
    assertThat(history.nextToSpill(0)).isNull();
    add(view(20, 400), 0);
    assertThat(closed).isEmpty();
    History.Past oldest = history.nextToSpill(0);
    assertThat(oldest.layer()).isSameAs(memtable);
    HeapSpillStore scratch = new HeapSpillStore();
    history.spilled(oldest, SpilledLayer.of(memtable, scratch));
    assertThat(history.nextToSpill(0)).isNull();
    assertThat(history.find(10).layers().getFirst().isInMemory()).isFalse();
    assertThat(history.find(10).firstTimestamp()).isEqualTo(10);
    assertThat(closed).isEmpty();
    trim(50, 900);
    assertThat(closed).as("it is still read").isEmpty();
    trim(51, 0);
    assertThat(closed).containsExactly(10L, 20L);
    assertThat(scratch.open()).isZero();
  }

  @Test
  void onDiskItMayNotGrowForeverEither() throws IOException {
    HeapSpillStore scratch = new HeapSpillStore();
    history.noteSnapshotRead(0);
    for (int i = 1; i <= 30; i++) {
      Memtable memtable = new Memtable(0);
      memtable.put(Tables.id(20, Tables.RECORDS), Tables.recordKey(1), i, new byte[1000 - 104]);
      add(view(i, memtable), 0);
      History.Past oldest = history.nextToSpill(0);
      if (oldest != null) {
        history.spilled(oldest, SpilledLayer.of((Memtable) oldest.layer(), scratch));
      }
      assertThat(scratch.open()).isLessThanOrEqualTo(13);
    }
    trim(0, 0);
    assertThat(scratch.open()).isEqualTo(12);
    assertThat(history.find(18)).isNotNull();
    assertThat(history.find(17)).isNull();
  }

  @Test
  void whatWasGivenUpWhileItWasSpilledTakesNoRoom() throws IOException {
    HeapSpillStore scratch = new HeapSpillStore();
    Memtable memtable = new Memtable(0);
    memtable.put(Tables.id(20, Tables.RECORDS), Tables.recordKey(1), 15, new byte[2000]);
    history.noteSnapshotRead(0);
    add(view(10, memtable), 0);
    History.Past oldest = history.nextToSpill(0);
    memtable.retain();
    SpilledLayer spilled = memtable.spill(scratch);
    history.clear().forEach(View::release);
    assertThat(history.clear()).isEmpty();
    history.spilled(oldest, spilled);
    memtable.release();
    assertThat(scratch.open()).isZero();
    assertThat(history.find(10)).isNull();
    assertThat(closed).containsExactly(10L);
  }

  @Test
  void aViewInUseOutlivesItsPlaceInTheHistory() {
    View used = view(10, 1);
    add(used, 0);
    assertThat(used.acquire()).isTrue();
    history.clear().forEach(View::release);
    assertThat(closed).isEmpty();
    used.release();
    assertThat(closed).containsExactly(10L);
    assertThat(used.acquire()).isFalse();
    add(view(20, 1000), 0);
    assertThat(closed).containsExactly(10L);
  }

  @Test
  void viewsThatShareAStateOfTheBaseCloseItOnce() {
    View first = view(10, 1);
    View second = first.withOnly(new Sized(2));
    first.release();
    assertThat(closed).isEmpty();
    second.release();
    assertThat(closed).containsExactly(10L);
  }

  @Test
  void itKeepsWhatAQueueWithBothLimitsKeeps() {
    Seeds.forEach(
        200,
        random -> {
          History kept = new History(SETTINGS);
          Deque<long[]> twin = new ArrayDeque<>();
          long now = 0;
          for (int i = 1; i < 60; i++) {
            now += random.nextInt(10);
            if (random.nextBoolean()) {
              long bytes = random.nextLong(500);
              kept.add(view(i, bytes), now);
              twin.addLast(new long[] {i, now, bytes});
            }
            long unflushed = random.nextLong(300);
            kept.trim(now, unflushed).forEach(View::release);
            while (!twin.isEmpty()
                && (now - twin.getFirst()[1] > 50
                    || twin.stream().mapToLong(each -> each[2]).sum() + unflushed > 1000)) {
              twin.removeFirst();
            }
            View oldest = twin.isEmpty() ? null : kept.find(twin.getFirst()[0]);
            assertThat(oldest == null).isEqualTo(twin.isEmpty());
            if (oldest != null) {
              assertThat(oldest.firstTimestamp()).isEqualTo(twin.getFirst()[0]);
              assertThat(kept.find(twin.getFirst()[0] - 1)).isNull();
            }
          }
        });
  }
}
