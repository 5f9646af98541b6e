// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreFileCheckTest {
  @TempDir Path directory;

  @BeforeEach
  void fill() throws IOException {
    FlushRows rows = new FlushRows();
    for (int i = 0; i < 200; i++) {
      rows.put(Tables.id(20, Tables.POINT), new byte[] {(byte) i}, new byte[100]);
    }
    try (StableStore store = RocksStableStore.open(directory.resolve("base"), 8 << 20)) {
      store.flush(rows, new OpTime(5, 1));
    }
  }

  private Path largest(String part) throws IOException {
    return StoreDirectories.list(directory.resolve("base")).stream()
        .filter(each -> each.getFileName().toString().contains(part))
        .max(Comparator.comparingLong(each -> each.toFile().length()))
        .orElseThrow();
  }

  private static void assertDamaged(Path file, String how) {
    assertThatThrownBy(() -> StoreFileCheck.verify(file), how)
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(file.getFileName().toString());
  }

  private static void assertFlipsAreFound(Path file, int step) throws IOException {
    StoreFileCheck.verify(file);
    byte[] sound = Files.readAllBytes(file);
    for (int at = 0; at < sound.length; at += step) {
      byte[] flipped = sound.clone();
      flipped[at] ^= (byte) (1 << (at % 8));
      Files.write(file, flipped);
      assertDamaged(file, "a flip at " + at + " of " + sound.length);
    }
    Files.write(file, sound);
  }

  @Test
  void aFlippedBitInAnyPartOfATableFileIsFound() throws IOException {
    assertFlipsAreFound(largest(".sst"), 7);
  }

  @Test
  void aCutOrMissingTableFileIsFound() throws IOException {
    Path file = largest(".sst");
    byte[] sound = Files.readAllBytes(file);
    for (int length : new int[] {sound.length - 1, sound.length / 2, 0}) {
      Files.write(file, Arrays.copyOf(sound, length));
      assertDamaged(file, "cut to " + length);
    }
    Files.delete(file);
    assertDamaged(file, "missing");
  }
}
