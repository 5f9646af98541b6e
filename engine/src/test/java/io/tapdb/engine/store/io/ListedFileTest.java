// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StoreFile;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListedFileTest {
  @Test
  void aLogThatIsBeingWrittenMayEndAnywhere(@TempDir Path directory) throws IOException {
    try (StableStore store = RocksStableStore.openLogged(directory.resolve("local"), 8 << 20)) {
      for (int flush = 1; flush <= 3; flush++) {
        FlushRows rows = new FlushRows();
        rows.put(Tables.id(20, Tables.POINT), new byte[] {1}, new byte[25_000]);
        store.flush(rows, new OpTime(flush, 1));
      }
      String name =
          store.files().stream()
              .map(StoreFile::name)
              .filter(each -> each.endsWith(".log"))
              .findFirst()
              .orElseThrow();
      byte[] log = Files.readAllBytes(directory.resolve("local").resolve(name));
      StoreFile copy = new ListedFile(directory, name, 0);
      for (int length : new int[] {0, 3, 7, 100, 32_768, 32_770, 40_000, log.length}) {
        Files.write(directory.resolve(name), Arrays.copyOf(log, length));
        copy.verify();
      }
      log[log.length - 1] ^= 1;
      Files.write(directory.resolve(name), log);
      assertThatThrownBy(copy::verify).isInstanceOf(DamagedFileException.class);
    }
  }
}
