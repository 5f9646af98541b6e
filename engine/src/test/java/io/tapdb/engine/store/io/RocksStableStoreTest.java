// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreContract;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStableStoreTest extends StableStoreContract {
  @TempDir Path directory;

  @Override
  protected StableStore open() throws IOException {
    return RocksStableStore.open(directory.resolve("base"), 8 << 20);
  }

  @Override
  protected StableStore reopen() throws IOException {
    return open();
  }

  @Test
  void cachedBlocksAreScannedWithoutWaitingUpToALongValue() throws IOException {
    int table = Tables.id(20, Tables.RANGE);
    try (StableStore store = open()) {
      store.flush(
          new FlushRows()
              .put(table, new byte[] {1}, new byte[] {7})
              .put(table, new byte[] {2}, new byte[20_000]),
          new OpTime(5, 1));
    }
    try (StableStore store = reopen();
        StableSnapshot snapshot = store.snapshot()) {
      try (EntryCursor cold = snapshot.scanFromMemory(table, KeyRange.ALL, false)) {
        assertThatThrownBy(cold::next).isSameAs(WouldBlock.INSTANCE);
      }
      assertThat(snapshot.get(table, new byte[] {1})).isNotNull();
      assertThat(snapshot.get(table, new byte[] {2})).isNotNull();
      try (EntryCursor warm = snapshot.scanFromMemory(table, KeyRange.ALL, false)) {
        assertThat(warm.next()).isTrue();
        assertThat(warm.value()).containsExactly(7);
        assertThat(warm.next()).isTrue();
        assertThatThrownBy(warm::value).isSameAs(WouldBlock.INSTANCE);
      }
    }
  }

  @Test
  void aNewKeyIsKnownToBeMissingWithoutWaiting() throws IOException {
    int table = Tables.id(20, Tables.POINT);
    byte[] key = {1};
    try (StableStore store = open()) {
      store.flush(new FlushRows().put(table, key, new byte[] {7, 8}), new OpTime(5, 1));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(snapshot.get(table, key)).containsExactly(7, 8);
        assertThatThrownBy(() -> snapshot.getFromMemory(table, key)).isSameAs(WouldBlock.INSTANCE);
        assertThat(snapshot.getFromMemory(table, new byte[] {1, 1})).isNull();
      }
    }
  }
}
