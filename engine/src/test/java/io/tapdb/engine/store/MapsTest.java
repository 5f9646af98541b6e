// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * The hash maps of the memtable: correct for one thread, and for readers concurrent with a writer.
 */
class MapsTest {
  @Test
  void longMapAgreesWithAHashMap() {
    Seeds.forEach(
        100,
        random -> {
          LongMap<String> map = new LongMap<>();
          Map<Long, String> model = new HashMap<>();
          for (int i = 0; i < 2000; i++) {
            long key = random.nextBoolean() ? random.nextInt(500) : random.nextLong();
            map.put(key, "v" + i);
            model.put(key, "v" + i);
          }
          model.forEach((key, value) -> assertThat(map.get(key)).isEqualTo(value));
          assertThat(map.get(501)).isNull();
        });
  }

  @Test
  void keyTableAgreesWithAHashMap() {
    Seeds.forEach(
        100,
        random -> {
          Arena arena = new Arena(new ChunkPool(false));
          KeyTable table = new KeyTable(arena);
          Map<String, Integer> model = new HashMap<>();
          for (int i = 0; i < 1000; i++) {
            byte[] key = new byte[random.nextInt(4)];
            random.nextBytes(key);
            int known = model.getOrDefault(Arrays.toString(key), Arena.NONE);
            assertThat(table.get(key)).isEqualTo(known);
            if (known == Arena.NONE) {
              int blob = Blobs.add(arena, key);
              table.add(key, blob);
              model.put(Arrays.toString(key), blob);
            }
          }
        });
  }

  @Test
  void readersFindEverythingThatWasPublishedBeforeTheyLooked() throws Exception {
    LongMap<Long> longs = new LongMap<>();
    Memtable bytes = new Memtable(0);
    AtomicLong published = new AtomicLong();
    ExecutorService readers = Executors.newFixedThreadPool(2);
    try {
      List<Future<Long>> reads = new ArrayList<>();
      for (int reader = 0; reader < 2; reader++) {
        long step = 7919L + reader;
        reads.add(readers.submit(() -> read(longs, bytes, published, step)));
      }
      for (long key = 1; key <= 300_000; key++) {
        longs.put(key, key);
        bytes.put(Tables.SESSIONS, Tables.recordKey(key), key, null);
        published.set(key);
      }
      published.set(Long.MAX_VALUE);
      for (Future<Long> read : reads) {
        assertThat(read.get()).isZero();
      }
    } finally {
      readers.shutdownNow();
    }
  }

  /** Looks up published keys until the end; returns how many were not found. */
  private static long read(LongMap<Long> longs, Memtable bytes, AtomicLong published, long step) {
    long missed = 0;
    long at = 0;
    for (long upTo = published.get(); upTo != Long.MAX_VALUE; upTo = published.get()) {
      if (upTo > 0) {
        at = (at + step) % upTo;
        long key = at + 1;
        Version version = bytes.find(Tables.SESSIONS, Tables.recordKey(key), upTo);
        boolean found = longs.get(key) == key && version != null && version.timestamp == key;
        missed += found ? 0 : 1;
      }
    }
    return missed;
  }
}
