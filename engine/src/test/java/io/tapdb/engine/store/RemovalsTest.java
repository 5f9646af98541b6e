// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a store gets rid of what is removed or dropped. */
class RemovalsTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);

  private final VersionStore store =
      new VersionStore(
          new HeapStableStore(),
          new HeapSpillStore(),
          RecordCache.NONE,
          new StoreSettings(1 << 24, 1 << 25, 1 << 26, 1 << 26, 1000));
  private final StoreMaintenance maintenance = store.maintenance();
  private long timestamp;

  private void write(int records, byte[] value) {
    OpTime at = new OpTime(++timestamp, 1);
    for (long id = 1; id <= records; id++) {
      store.put(TABLE, Tables.recordKey(id), at, value);
    }
    store.publish(at);
  }

  private void flush() throws IOException {
    store.seal();
    maintenance.advanceStable(store.published());
    while (maintenance.maintain(0)) {
      // each step flushes or drops
    }
  }

  private boolean scan(Runnable check) {
    try (Snapshot now = store.open();
        EntryCursor cursor = now.scan(TABLE, KeyRange.ALL, false)) {
      cursor.whileSkipping(check);
      return cursor.next();
    }
  }

  private boolean isReadable(long at) {
    try (Snapshot past = store.past().openAt(at)) {
      return past != null;
    }
  }

  @Test
  void aScanOverRemovedEntriesCanBeInterrupted() {
    write(MergedCursor.LONG_RUN, null);
    assertThatThrownBy(
            () ->
                scan(
                    () -> {
                      throw new IllegalArgumentException("killed");
                    }))
        .hasMessage("killed");
  }

  @Test
  void repeatedScansOverThemAskForAFlush() {
    write(MergedCursor.LONG_RUN, null);
    assertThat(scan(() -> {})).isFalse();
    assertThat(maintenance.slowsScans()).isFalse();
    for (int i = 0; i < 128; i++) {
      assertThat(scan(() -> {})).isFalse();
    }
    assertThat(maintenance.slowsScans()).isTrue();
    assertThat(maintenance.slowsScans()).isFalse();
  }

  @Test
  void theViewLetsGoOfADroppedTableWithoutAnotherFlush() throws IOException {
    write(3, new byte[1]);
    flush();
    write(1, null);
    store.noteDropped(List.of(TABLE));
    flush();
    assertThat(scan(() -> {})).isFalse();
  }

  @Test
  void historyIsUnusedUnlessItIsHeldOrRead() throws IOException {
    for (int i = 0; i < 4; i++) {
      write(1, new byte[1]);
      flush();
    }
    HistoryHold hold = store.past().holdAt(3);
    maintenance.dropUnusedHistory();
    assertThat(isReadable(1)).isFalse();
    assertThat(isReadable(3)).isTrue();

    hold.close();
    maintenance.historyRequested();
    flush();
    maintenance.dropUnusedHistory();
    assertThat(isReadable(3)).isTrue();
  }
}
