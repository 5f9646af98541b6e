// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.HeapHeld;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever is bounded by heap bytes takes about that much, regardless of its entries. */
@Tag("full")
@Isolated("measures the heap")
class HeapBudgetsTest {
  private static final int BUDGET = 24 << 20;

  /**
   * Records, short and long, and entries of an index on {@code _id}, which consist mostly of the
   * key.
   */
  @ParameterizedTest
  @CsvSource({"8, 60", "8, 3000", "13, 8", "900, 8", "4000, 8"})
  void cacheStaysWithinItsShareOfTheHeap(int keyBytes, int valueBytes) {
    int enough = 2 * BUDGET / (keyBytes + valueBytes + 150);

    long held =
        HeapHeld.by(
            () -> {
              CaffeineCache cache = new CaffeineCache(BUDGET);
              for (int i = 0; i < enough; i++) {
                RecordCache.Cached value = new RecordCache.Cached(new byte[valueBytes], 1);
                cache.fill(Tables.id(20, Tables.POINT), key(i, keyBytes), value, () -> true);
              }
              return cache;
            });

    assertThat(held).isBetween(BUDGET / 10 * 8L, BUDGET / 10 * 11L);
  }

  @ParameterizedTest
  @CsvSource({"POINT, 13, 8", "POINT, 4000, 8", "RANGE, 20, 0", "RANGE, 900, 0", "RECORDS, 8, 500"})
  void memtableKnowsWhatItHolds(String kind, int keyBytes, int valueBytes) {
    int table = Tables.id(20, kindOf(kind));
    Memtable memtable = new Memtable(0);

    long held =
        HeapHeld.by(
            () -> {
              for (int i = 0; memtable.heapBytes() < BUDGET; i++) {
                memtable.put(table, key(i, keyBytes), i + 1, new byte[valueBytes]);
              }
              return memtable;
            });

    assertThat(held).isBetween(BUDGET / 10 * 8L, BUDGET / 10 * 12L);
  }

  private static int kindOf(String name) {
    return switch (name) {
      case "POINT" -> Tables.POINT;
      case "RANGE" -> Tables.RANGE;
      default -> Tables.RECORDS;
    };
  }

  private static byte[] key(int number, int length) {
    return ByteBuffer.allocate(length).putInt(length == Long.BYTES ? 4 : 0, number).array();
  }
}
