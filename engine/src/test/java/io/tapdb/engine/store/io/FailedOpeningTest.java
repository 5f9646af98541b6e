// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that heals opens its copy in the process that failed to open the damaged store. */
class FailedOpeningTest {
  private static final OpTime FLUSHED = OpTime.of(7, 1, 1);
  private static final int PLACES = 4;

  @TempDir private Path directory;

  @Test
  void aStoreThatCannotBeOpenedLeavesItsDirectoryFree() throws IOException {
    Path base = directory.resolve("base");
    try (RocksStableStore open = open(base)) {
      open.flush(new FlushRows().put(64, new byte[1], new byte[5000]), FLUSHED);
    }
    Map<Path, byte[]> sound = new HashMap<>();
    for (Path file : StoreDirectories.list(base)) {
      sound.put(file, Files.readAllBytes(file));
    }
    int refused = 0;
    for (Path file : sound.keySet()) {
      boolean isRead = file.getFileName().toString().matches(".*sst|MANIFEST.*|CURRENT");
      for (int place = 0; isRead && place < PLACES; place++) {
        byte[] flipped = sound.get(file).clone();
        flipped[flipped.length * place / PLACES] ^= 1;
        put(base, sound);
        Files.write(file, flipped);
        try {
          open(base).close();
        } catch (IOException damaged) {
          refused++;
          put(base, sound);
          try (RocksStableStore copy = open(base)) {
            assertThat(copy.flushed()).isEqualTo(FLUSHED);
          }
        }
      }
    }
    assertThat(refused).isGreaterThan(PLACES);
  }

  private static RocksStableStore open(Path base) throws IOException {
    return RocksStableStore.open(base, 8 << 20);
  }

  private static void put(Path base, Map<Path, byte[]> files) throws IOException {
    FileTrees.delete(base);
    Files.createDirectories(base);
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
  }
}
