// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.io.RocksSpillStore;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a reader does not notice that its memtable is spilled and its chunks are used again.
 * Method: it is compared with the reader of an equal memtable that stays in memory.
 */
class MemtableCursorTest {
  private static final int TABLE = Tables.id(22, Tables.RANGE);
  private static final int WRITES = 60;

  private final ChunkPool pool = new ChunkPool(false);
  @AutoClose private SpillStore scratch;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    scratch = new RocksSpillStore(directory.resolve("scratch"));
    scratch.useReserve(true);
  }

  /** Short keys of few bytes, so that many are prefixes of others or end with zeros. */
  private static byte[] key(RandomGenerator random) {
    byte[] key = new byte[1 + random.nextInt(3)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextInt(3) - 1);
    }
    return key;
  }

  private void spillAndOverwrite(Memtable memtable, RandomGenerator random) {
    try {
      memtable.spill(scratch);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    byte[] noise = new byte[(int) pool.bytes() - Long.BYTES];
    random.nextBytes(noise);
    Arena next = new Arena(pool);
    Blobs.add(next, noise);
    next.release();
  }

  @Test
  void aSpillBetweenAnyTwoCallsChangesNoResult() {
    Seeds.forEach(
        60,
        random -> {
          Memtable moving = new Memtable(0, pool);
          Memtable staying = new Memtable(0);
          moving.retain();
          for (int at = 1; at <= WRITES; at++) {
            byte[] key = key(random);
            byte[] value = random.nextInt(5) == 0 ? null : new byte[] {(byte) at};
            for (Memtable each : List.of(moving, staying)) {
              each.put(TABLE, key, at, value);
            }
          }
          compare(moving, staying, random);
          moving.release();
        });
  }

  private void compare(Memtable moving, Memtable staying, RandomGenerator random) {
    boolean reverse = random.nextBoolean();
    int at = 1 + random.nextInt(WRITES);
    int spillAt = random.nextInt(30);
    boolean isAtEntry = false;
    try (EntryCursor found = moving.cursor(TABLE, KeyRange.ALL, reverse, at);
        EntryCursor wanted = staying.cursor(TABLE, KeyRange.ALL, reverse, at)) {
      for (int call = 0; call < 60; call++) {
        if (call == spillAt) {
          spillAndOverwrite(moving, random);
        }
        int choice = random.nextInt(8);
        byte[] key = key(random);
        if (choice == 0) {
          found.seek(key);
          wanted.seek(key);
          isAtEntry = false;
        } else if (choice == 1) {
          assertThat(valueOf(moving, key, at)).isEqualTo(valueOf(staying, key, at));
        } else if (choice < 5 && isAtEntry) {
          assertThat(found.key()).isEqualTo(wanted.key());
          assertThat(found.value()).isEqualTo(wanted.value());
        } else {
          isAtEntry = wanted.next();
          assertThat(found.next()).isEqualTo(isAtEntry);
        }
      }
    }
  }

  private static byte[] valueOf(Memtable memtable, byte[] key, long at) {
    Version version = memtable.find(TABLE, key, at);
    return version == null ? new byte[0] : version.value;
  }

  @Test
  void aReaderThatIsPreemptedInsideAStepGoesOnOnDisk() {
    Memtable memtable = new Memtable(0, pool);
    memtable.retain();
    int last = 3 * MergedCursor.LONG_RUN;
    memtable.put(TABLE, Tables.recordKey(last), 1, new byte[] {7});
    for (int key = 0; key < last; key++) {
      memtable.put(TABLE, Tables.recordKey(key), 2, new byte[1]);
    }
    try (EntryCursor cursor = memtable.cursor(TABLE, KeyRange.ALL, false, 1)) {
      cursor.whileSkipping(() -> spillAndOverwrite(memtable, Seeds.random()));

      assertThat(cursor.next()).isTrue();
      assertThat(memtable.isInMemory()).isFalse();
      assertThat(Tables.recordId(cursor.key())).isEqualTo(last);
      assertThat(cursor.value()).containsExactly(7);
      assertThat(cursor.next()).isFalse();
    }
    memtable.release();
  }
}
