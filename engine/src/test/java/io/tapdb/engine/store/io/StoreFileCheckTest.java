// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.EntriesFile;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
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

  @Test
  void aTableFileIsAlsoVerifiedPastThePageCache() throws IOException {
    Path file = largest(".sst");
    StoreFileCheck.verifyUncached(file);
    flipInMiddle(file);
    assertThatThrownBy(() -> StoreFileCheck.verifyUncached(file))
        .isInstanceOf(DamagedFileException.class);
  }

  private static void flipInMiddle(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
  }

  @Test
  void aFlippedBitOrACutInTheManifestIsFound() throws IOException {
    Path file = largest("MANIFEST");
    assertFlipsAreFound(file, 1);
    byte[] sound = Files.readAllBytes(file);
    for (int length : new int[] {sound.length - 1, 3, 0}) {
      Files.write(file, Arrays.copyOf(sound, length));
      assertDamaged(file, "cut to " + length);
    }
  }

  @Test
  void recordsOfALogMaySpanBlocks() throws IOException {
    FileTrees.delete(directory.resolve("base"));
    try (StableStore store = RocksStableStore.openLogged(directory.resolve("base"), 8 << 20)) {
      for (int i = 1; i <= 3; i++) {
        FlushRows row =
            new FlushRows().put(Tables.id(20, Tables.POINT), new byte[1], new byte[40_000]);
        store.flush(row, new OpTime(i, 1));
      }
    }
    Path file = largest(".log");
    assertFlipsAreFound(file, 4099);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 32 << 10));
    assertDamaged(file, "cut between two parts of a record");
  }

  @Test
  void aFlippedBitOrACutInAFileOfEntriesIsFound() throws IOException {
    Path file = directory.resolve(EntriesFile.NAME);
    try (StableStore store = open();
        StableSnapshot snapshot = store.snapshot();
        OutputStream out = Files.newOutputStream(file)) {
      EntriesFile.write(snapshot, out);
    }
    assertFlipsAreFound(file, 211);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 1000));
    assertDamaged(file, "cut");
  }

  private StableStore open() throws IOException {
    return RocksStableStore.open(directory.resolve("base"), 8 << 20);
  }

  @Test
  void anOpenStoreVerifiesOnlyItsOwnFiles() throws IOException {
    try (StableStore store = open()) {
      store.verifyFile("999999.sst");
      store.verifyFile("../base/CURRENT");
      for (Path file : List.of(largest(".sst"), largest("MANIFEST"))) {
        String name = file.getFileName().toString();
        store.verifyFile(name);
        flipInMiddle(file);
        assertThatThrownBy(() -> store.verifyFile(name)).isInstanceOf(DamagedFileException.class);
      }
    }
  }

  @Test
  void aCheckpointNamesTheDamageThatItMeets() throws IOException {
    try (StableStore store = open()) {
      Path file = largest(".sst");
      byte[] content = Files.readAllBytes(file);
      content[10] ^= 1;
      Files.write(file, content);
      assertThatThrownBy(() -> store.checkpoint(1, List.of(EntriesFile.FORMAT)))
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining(file.getFileName() + " is damaged");
      Files.delete(file);
      assertThatThrownBy(() -> store.checkpoint(2, List.of(RocksStableStore.FORMAT)))
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining(file.getFileName() + " is damaged (it is missing)");
    }
  }
}
