// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a flush gives up compressing a table that does not shrink, and notices when it does again.
 */
class FlushCompressionTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int ROWS = 4096;

  @TempDir Path directory;
  private long id;

  /** Flushes 4 MiB, and returns what they take. */
  private long flush(RocksStableStore store, boolean random) throws IOException {
    FlushRows rows = new FlushRows();
    for (int i = 0; i < ROWS; i++) {
      byte[] value = new byte[1024];
      if (random) {
        new SplittableRandom(id).nextBytes(value);
      }
      rows.put(TABLE, Tables.recordKey(++id), value);
    }
    long before = store.sizeOf(List.of(TABLE));
    store.flush(rows, new OpTime(id, 1));
    return store.sizeOf(List.of(TABLE)) - before;
  }

  @Test
  void filesOfEveryCompressorAreReadWithTheDefault() throws IOException {
    Path path = directory.resolve("base");
    Map<BlockCompressor, Long> sizes = new EnumMap<>(BlockCompressor.class);
    for (BlockCompressor each : BlockCompressor.values()) {
      try (RocksStableStore store =
          RocksStableStore.open(path, new FileSettings(8 << 20, 100, each, () -> 0))) {
        FlushRows rows = new FlushRows();
        for (int i = 0; i < 1000; i++) {
          rows.put(TABLE, Tables.recordKey(++id), digits(id));
        }
        long before = store.sizeOf(List.of(TABLE));
        store.flush(rows, new OpTime(id, 1));
        sizes.put(each, store.sizeOf(List.of(TABLE)) - before);
      }
    }
    assertThat(sizes.get(BlockCompressor.LZ4)).isLessThan(sizes.get(BlockCompressor.NONE));
    assertThat(sizes.get(BlockCompressor.ZSTD)).isLessThan(sizes.get(BlockCompressor.LZ4) * 3 / 4);
    try (RocksStableStore store = RocksStableStore.open(path, 8 << 20);
        StableSnapshot state = store.snapshot()) {
      for (long each = 1; each <= id; each++) {
        assertThat(state.get(TABLE, Tables.recordKey(each))).isEqualTo(digits(each));
      }
    }
  }

  private static byte[] digits(long seed) {
    return new SplittableRandom(seed)
        .ints(200, 0, 100)
        .mapToObj(number -> "n" + number)
        .collect(Collectors.joining(" "))
        .getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void theEndOfOneFlushDecidesForTheNext() throws IOException {
    try (RocksStableStore store = RocksStableStore.open(directory.resolve("base"), 8 << 20)) {
      assertThat(flush(store, true)).isGreaterThan(3 << 20);
      assertThat(flush(store, false)).isGreaterThan(2 << 20);
      assertThat(flush(store, false)).isLessThan(1 << 20);
    }
  }
}
