// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The contract of every spill store: it returns a layer exactly as the memtable showed it. */
public abstract class SpillStoreContract {
  private static final int[] TABLES = {
    Tables.id(20, Tables.RECORDS), Tables.id(21, Tables.POINT), Tables.id(22, Tables.RANGE)
  };

  /** A realistic timestamp. */
  private static final long BEGIN = 2_200_000_000L << 32;

  protected abstract SpillStore open() throws IOException;

  @Test
  void aSpilledLayerReadsLikeTheMemtable() throws IOException {
    try (SpillStore scratch = open()) {
      Seeds.forEach(
          30,
          random -> {
            Memtable memtable = new Memtable(0);
            for (long timestamp = 1; timestamp <= 300; timestamp++) {
              int table = TABLES[random.nextInt(3)];
              byte[] key = Tables.recordKey(random.nextInt(40));
              memtable.put(
                  table,
                  key,
                  timestamp,
                  random.nextInt(4) == 0 ? null : new byte[] {(byte) timestamp});
            }
            SpilledLayer spilled = SpilledLayer.of(memtable, scratch);
            spilled.retain();
            for (int i = 0; i < 60; i++) {
              int table = TABLES[random.nextInt(3)];
              long read = random.nextLong(1, 301);
              byte[] key = Tables.recordKey(random.nextInt(40));
              assertSame(spilled.find(table, key, read), memtable.find(table, key, read));
              boolean reverse = random.nextBoolean();
              KeyRange range =
                  new KeyRange(key, random.nextBoolean() ? null : Tables.recordKey(40));
              try (EntryCursor expected = memtable.cursor(table, range, reverse, read);
                  EntryCursor actual = spilled.cursor(table, range, reverse, read)) {
                assertSame(actual, expected, random.nextInt(5), key(random.nextInt(40), key));
              }
            }
            spilled.release();
          });
    }
  }

  /** An entry that changes one key several times has one optime, so only its last put counts. */
  @Test
  void ofSeveralPutsOfOneKeyAtOneTimestampTheLastIsKept() throws IOException {
    try (SpillStore scratch = open()) {
      for (int table : TABLES) {
        Memtable memtable = new Memtable(0);
        byte[] key = Tables.recordKey(7);
        memtable.put(table, key, 1, new byte[] {1});
        for (int time = 0; time < 3; time++) {
          memtable.put(table, key, 2, new byte[] {2, (byte) time});
        }
        memtable.put(table, Tables.recordKey(8), 3, new byte[] {3});
        memtable.put(table, Tables.recordKey(8), 3, null);
        memtable.put(table, key, 4, new byte[] {4});
        SpilledLayer spilled = SpilledLayer.of(memtable, scratch);
        assertThat(spilled.find(table, key, 1).value).containsExactly(1);
        assertThat(spilled.find(table, key, 2).value).containsExactly(2, 2);
        assertThat(spilled.find(table, key, 3).value).containsExactly(2, 2);
        assertThat(spilled.find(table, key, 4).value).containsExactly(4);
        assertThat(spilled.find(table, Tables.recordKey(8), 2)).isNull();
        assertThat(spilled.find(table, Tables.recordKey(8), 3).value).isNull();
      }
    }
  }

  /** The catalog and the sessions have such keys; hashed tables are scanned in order too. */
  @Test
  void keysMayBeginLikeOneAnother() throws IOException {
    try (SpillStore scratch = open()) {
      Seeds.forEach(
          60,
          random -> {
            int table = TABLES[random.nextInt(1, 3)];
            Memtable memtable = new Memtable(0);
            for (int put = 1; put <= 100; put++) {
              memtable.put(table, shortKey(random), BEGIN + put, new byte[] {(byte) put});
            }
            SpilledLayer spilled = SpilledLayer.of(memtable, scratch);
            for (int i = 0; i < 40; i++) {
              long read = BEGIN + random.nextInt(1, 101);
              byte[] key = shortKey(random);
              assertSame(spilled.find(table, key, read), memtable.find(table, key, read));
              boolean reverse = random.nextBoolean();
              byte[] high = random.nextBoolean() ? null : shortKey(random);
              boolean ordered = high == null || Arrays.compareUnsigned(key, high) <= 0;
              KeyRange range = ordered ? new KeyRange(key, high) : new KeyRange(high, key);
              try (EntryCursor expected = memtable.cursor(table, range, reverse, read);
                  EntryCursor actual = spilled.cursor(table, range, reverse, read)) {
                assertSame(actual, expected, -1, key);
              }
            }
          });
    }
  }

  private static byte[] shortKey(RandomGenerator random) {
    byte[] key = new byte[random.nextInt(5)];
    for (int i = 0; i < key.length; i++) {
      key[i] = new byte[] {0, 1, 0x65, (byte) 0xff}[random.nextInt(4)];
    }
    return key;
  }

  private static byte[] key(int number, byte[] atLeast) {
    byte[] key = Tables.recordKey(number);
    return Arrays.compareUnsigned(key, atLeast) < 0 ? atLeast : key;
  }

  private static void assertSame(Version actual, Version expected) {
    assertThat(actual == null).isEqualTo(expected == null);
    if (expected != null) {
      assertThat(actual.value).isEqualTo(expected.value);
    }
  }

  private static void assertSame(
      EntryCursor actual, EntryCursor expected, int seekAfter, byte[] bound) {
    for (int step = 0; ; step++) {
      if (step == seekAfter) {
        actual.seek(bound);
        expected.seek(bound);
      }
      boolean more = expected.next();
      assertThat(actual.next()).isEqualTo(more);
      if (!more) {
        return;
      }
      assertThat(actual.key()).isEqualTo(expected.key());
      assertThat(actual.value()).isEqualTo(expected.value());
    }
  }
}
