// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StoreFile;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A base that is only looked at stays as it is, byte by byte. */
class RocksReadOnlyTest {
  private static final int TABLE = 64;
  private static final byte[] KEY = {1, 2};

  @TempDir private Path directory;

  private Path written() throws IOException {
    Path base = directory.resolve("base");
    try (RocksStableStore open = RocksStableStore.open(base, 8 << 20)) {
      FlushRows rows = new FlushRows().put(TABLE, KEY, new byte[5000]);
      for (byte i = 3; i < 60; i++) {
        byte[] value = new byte[5000];
        Seeds.random(i).nextBytes(value);
        rows.put(TABLE, new byte[] {i}, value);
      }
      open.flush(rows, OpTime.of(7, 1, 1));
    }
    return base;
  }

  private static Map<String, Long> files(Path base) throws IOException {
    try (Stream<Path> files = Files.list(base)) {
      return files.collect(
          Collectors.toMap(
              Path::toString, file -> file.toFile().lastModified() + file.toFile().length()));
    }
  }

  private static void verify(RocksStableStore store) throws IOException {
    for (StoreFile file : store.files()) {
      file.verify();
    }
  }

  @Test
  void itIsReadAndNotChanged() throws IOException {
    Path base = written();
    Map<String, Long> before = files(base);
    try (RocksStableStore open = RocksStableStore.openReadOnly(base);
        StableSnapshot snapshot = open.snapshot()) {
      verify(open);
      assertThat(open.flushed()).isEqualTo(OpTime.of(7, 1, 1));
      assertThat(snapshot.get(TABLE, KEY)).hasSize(5000);
      assertThatThrownBy(() -> open.dropTables(List.of(TABLE))).isInstanceOf(IOException.class);
    }
    assertThat(files(base)).isEqualTo(before);
  }

  @Test
  void aDirectoryWithoutABaseIsNotMadeOne() {
    Path nothing = directory.resolve("nothing");
    assertThatThrownBy(() -> RocksStableStore.openReadOnly(nothing))
        .isInstanceOf(IOException.class);
    assertThat(nothing).doesNotExist();
  }

  @Test
  void verifyingFindsAChangedByte() throws IOException {
    Path base = written();
    try (Stream<Path> files = Files.list(base)) {
      Path table =
          files.max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
      try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
        file.seek(file.length() / 2);
        file.writeLong(0x1234567812345678L);
      }
    }
    try (RocksStableStore open = RocksStableStore.openReadOnly(base)) {
      assertThatThrownBy(() -> verify(open))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(".sst");
    }
  }
}
