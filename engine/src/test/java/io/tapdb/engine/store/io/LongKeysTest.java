// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.Compaction;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store with a small limit for the keys that RocksDB keeps in memory. */
class LongKeysTest {
  private static final int INDEX = Tables.id(20, Tables.POINT);
  private static final int KEY_BYTES = 128 << 10;
  private static final long LIMIT = 32L * KEY_BYTES;
  private static final int KEYS = 40;

  @TempDir private Path directory;

  private RocksStableStore store;
  private long flushes;

  @AfterEach
  void close() {
    store.close();
  }

  private void open(long limit) throws IOException {
    if (store != null) {
      store.close();
    }
    RocksOptions options = RocksOptions.forStableStore(1 << 20, RocksOptions.FEW_OPEN_FILES);
    store = RocksStableStore.open(directory, options.withLongKeyBytes(limit));
  }

  /** Ascending keys, whose files overlap no others, so that RocksDB never merges them. */
  private static byte[] distinct(int number) {
    byte[] key = new byte[KEY_BYTES];
    new SplittableRandom(number).nextBytes(key);
    return ByteBuffer.wrap(key).putInt(0, number).array();
  }

  private static byte[] alike(int number) {
    return ByteBuffer.allocate(KEY_BYTES).putInt(KEY_BYTES - Integer.BYTES, number).array();
  }

  private void flushEach(int count, IntFunction<byte[]> key) throws IOException {
    for (int i = 0; i < count; i++) {
      store.flush(new FlushRows().put(INDEX, key.apply(i), new byte[1]), new OpTime(++flushes, 1));
    }
  }

  private static boolean isDone(Compaction compaction) {
    try {
      return compaction.isDone();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private long filesWithKeys() {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".sst") && file.toFile().length() > KEY_BYTES)
          .count();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private int maxKeyLength() {
    try (StableSnapshot now = store.snapshot()) {
      return now.maxKeyLength();
    }
  }

  private void assertHasAllKeys() {
    try (StableSnapshot now = store.snapshot();
        EntryCursor rows = now.scan(INDEX, KeyRange.ALL, false)) {
      for (int i = 0; i < KEYS; i++) {
        assertThat(rows.next()).isTrue();
        assertThat(ByteBuffer.wrap(rows.key())).isEqualTo(ByteBuffer.wrap(distinct(i)));
      }
      assertThat(rows.next()).isFalse();
      assertThat(now.tables()).containsExactly(INDEX);
    }
  }

  @Test
  void theirFilesAreMergedAndStayLargeAfterARestart() throws Exception {
    open(LIMIT);
    flushEach(KEYS, LongKeysTest::distinct);

    assertThat(filesWithKeys()).isLessThan(10);
    Eventually.until("long keys are taken", () -> maxKeyLength() == Integer.MAX_VALUE);

    open(Long.MAX_VALUE);
    Compaction all = store.compact(List.of(INDEX));
    Eventually.until("the table is compacted", () -> isDone(all));
    // the usual sizes would make three of it
    Eventually.until("one file is left", () -> filesWithKeys() == 1);
    assertHasAllKeys();
  }

  @Test
  void aStoreThatWasWrittenWithoutTheLimitIsMergedWhenItOpens() throws Exception {
    open(Long.MAX_VALUE);
    flushEach(KEYS, LongKeysTest::distinct);
    assertThat(filesWithKeys()).isEqualTo(KEYS);

    open(LIMIT);

    Eventually.until("the files are merged", () -> filesWithKeys() < 4);
    assertHasAllKeys();
  }

  @Test
  void keysThatDifferOnlyAtTheirEndAreUnwantedUntilTheirTableIsDropped() throws Exception {
    open(LIMIT);
    flushEach(KEYS, LongKeysTest::alike);
    Eventually.until("long keys are unwanted", () -> reclaimed() == LongKeys.SHORT_BYTES);

    store.dropTables(List.of(INDEX));

    Eventually.until("long keys are welcome", () -> reclaimed() == Integer.MAX_VALUE);
  }

  private int reclaimed() {
    store.reclaim();
    return maxKeyLength();
  }
}
