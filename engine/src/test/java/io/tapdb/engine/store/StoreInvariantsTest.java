// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Mutant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults that are planted in the store fail at their cause, and name the invariant. */
class StoreInvariantsTest {
  private static final int TABLE = Tables.id(20, Tables.RANGE);
  private static final byte[] KEY = {1};

  private final VersionStore store = newStore();

  private static VersionStore newStore() {
    return new VersionStore(
        new HeapStableStore(),
        new HeapSpillStore(),
        RecordCache.NONE,
        StoreSettings.ofHeap(1 << 28));
  }

  private static void write(VersionStore store, long timestamp) {
    store.put(TABLE, KEY, new OpTime(timestamp, 1), KEY);
    store.publish(new OpTime(timestamp, 1));
  }

  private static void assertViolates(String invariant, ThrowingCallable fault) {
    assertThatThrownBy(fault).hasMessageStartingWith("invariant violated: " + invariant);
  }

  @Test
  void aLeakedViewIsReportedWithThePlaceThatOpenedIt() {
    readWithoutClosing();
    store.close();
    assertThatThrownBy(store::checkNoLeaks)
        .hasMessageContaining("every view is released in the end")
        .cause()
        .hasStackTraceContaining("readWithoutClosing");
  }

  private void readWithoutClosing() {
    assertThat(store.open().get(TABLE, KEY)).isNull();
  }

  @Test
  void aViewThatTheStoreForgetsIsReported() {
    var unused = store.viewAfterFlush(OpTime.NULL);
    store.close();
    assertViolates("every view is released in the end", store::checkNoLeaks);
  }

  @Test
  void aSnapshotIsClosedOnce() {
    Snapshot snapshot = store.open();
    snapshot.close();
    assertViolates("a snapshot is closed only once", snapshot::close);
  }

  @Test
  void aClosedStoreRevivesNothing() {
    write(store, 1);
    store.close();
    store.seal();
    store.close();
    store.checkNoLeaks();
  }

  @Test
  void aCountStaysAtZero() {
    ReferenceCount count = new ReferenceCount();
    count.retain();
    assertThat(count.release()).isTrue();
    assertThat(count.tryRetain()).isFalse();
    assertViolates("what has been freed is never referenced again", count::retain);
    assertViolates("a reference count never falls below zero", count::release);
  }

  @Test
  void aReleasedMemtableIsNotRead() {
    Memtable memtable = new Memtable(0);
    memtable.retain();
    memtable.put(TABLE, KEY, 1, KEY);
    EntryCursor cursor = memtable.cursor(TABLE, KeyRange.ALL, false, 1);
    memtable.release();
    assertViolates("a memtable is not used after its release", cursor::next);
  }

  @Test
  void aSealedMemtableIsNotWritten() {
    Memtable memtable = new Memtable(0);
    memtable.seal();
    assertViolates("a sealed memtable is not written", () -> memtable.put(TABLE, KEY, 1, KEY));
  }

  @Test
  void timestampsOnlyRise() {
    write(store, 2);
    assertViolates("versions are put in the order", () -> write(store, 1));
    assertViolates("the published timestamp never falls", () -> store.publish(new OpTime(1, 1)));
  }

  @Test
  void layersLeaveNoGap() {
    View.SharedBase base = new View.SharedBase(new HeapStableStore().snapshot(), 0, 0);
    for (List<Layer> layers :
        List.<List<Layer>>of(List.of(new Memtable(1)), List.of(new Memtable(1), new Memtable(0)))) {
      assertViolates(
          "the layers of a view are in order", () -> new View(layers, base, new AtomicInteger()));
    }
  }

  @Test
  @Tag("full")
  void aFlushOfUnstableDataIsStopped() {
    Mutant mutant = Mutant.of(StoreMaintenance.class, " && isStable(oldest.last())", "");
    assertViolates("only stable data are flushed", () -> mutant.run(Flushes.class));
  }

  @Test
  @Tag("full")
  void aFlushOutOfOrderIsStopped() {
    Mutant mutant = Mutant.of(SealedLayers.class, "peekFirst", "peekLast");
    assertViolates("the flushed timestamp never falls", () -> mutant.run(Flushes.class));
  }

  /** Runs maintenance on two sealed layers, before and after they become stable. */
  static final class Flushes implements Runnable {
    @Override
    public void run() {
      try (VersionStore store = newStore()) {
        write(store, 1);
        store.seal();
        write(store, 2);
        store.seal();
        assertThat(store.maintenance().maintain(0)).isFalse();
        store.maintenance().advanceStable(store.published());
        assertThat(store.maintenance().maintain(0)).isTrue();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }
}
