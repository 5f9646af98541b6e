// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.SpillStoreContract;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksSpillStoreTest extends SpillStoreContract {
  @TempDir Path directory;

  @Override
  protected SpillStore open() throws IOException {
    return new RocksSpillStore(directory.resolve("scratch"));
  }

  @Test
  void aSpillThatFailsLeavesNoFileBehind() throws IOException {
    try (SpillStore scratch = open()) {
      assertThatThrownBy(() -> scratch.spill(new Failing())).hasMessage("failed half-way");
      try (Stream<Path> files = Files.list(directory.resolve("scratch"))) {
        assertThat(files.map(path -> path.getFileName().toString()))
            .noneMatch(name -> name.startsWith("spill-"));
      }
    }
  }

  @Test
  void aDiskThatIsNearlyFullIsLeftToFlushes() throws IOException {
    try (SpillStore scratch = new RocksSpillStore(directory.resolve("scratch"), Long.MAX_VALUE)) {
      // what was there before a restart has to be rebuilt
      scratch.useReserve(true);
      scratch.spill(new Many()).close();
      scratch.useReserve(false);
      assertThatThrownBy(() -> scratch.spill(new Many()))
          .isInstanceOf(DiskFullException.class)
          .hasMessageContaining("flushed later");
    }
  }

  /** A layer that ends early would look as if the other keys had never been written. */
  @Test
  void aDamagedFileIsNotTakenForTheEndOfTheLayer() throws IOException {
    int table = Tables.id(20, Tables.RECORDS);
    try (SpillStore scratch = open()) {
      SpillStore.Spilled layer = scratch.spill(new Many());
      for (Path file : tableFiles()) {
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, bytes.length / 3, bytes.length / 2, (byte) 0);
        Files.write(file, bytes);
      }
      for (boolean reverse : new boolean[] {false, true}) {
        try (EntryCursor walk = layer.cursor(table, KeyRange.ALL, reverse, 1)) {
          assertThatThrownBy(
                  () -> {
                    while (walk.next()) {
                      assertThat(walk.value()).hasSize(250);
                    }
                  })
              .isInstanceOf(StoreDamagedException.class);
        }
      }
    }
  }

  private List<Path> tableFiles() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("scratch"))) {
      return files.filter(path -> path.toString().endsWith(".sst")).toList();
    }
  }

  /** Versions that fill many blocks of a file. */
  private static final class Many implements SpillStore.Versions {
    private int count;

    @Override
    public boolean next() {
      return ++count <= 3000;
    }

    @Override
    public int table() {
      return Tables.id(20, Tables.RECORDS);
    }

    @Override
    public byte[] key() {
      return Tables.recordKey(count);
    }

    @Override
    public long timestamp() {
      return 1;
    }

    @Override
    public byte[] value() {
      byte[] value = new byte[250];
      Seeds.random(count).nextBytes(value);
      return value;
    }
  }

  /** Versions that end with an exception after a few entries. */
  private static final class Failing implements SpillStore.Versions {
    private int count;

    @Override
    public boolean next() {
      if (++count == 5) {
        throw new IllegalStateException("failed half-way");
      }
      return true;
    }

    @Override
    public int table() {
      return Tables.id(20, Tables.RECORDS);
    }

    @Override
    public byte[] key() {
      return Tables.recordKey(count);
    }

    @Override
    public long timestamp() {
      return 1;
    }

    @Override
    public byte[] value() {
      return new byte[1000];
    }
  }
}
