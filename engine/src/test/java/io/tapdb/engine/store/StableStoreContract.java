// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The contract of every stable store. */
public abstract class StableStoreContract {
  private static final int RECORDS = Tables.id(20, Tables.RECORDS);
  private static final int INDEX = Tables.id(21, Tables.RANGE);

  protected abstract StableStore open() throws IOException;

  /** Reopens the store after the process ended; the previous instance has been closed. */
  protected abstract StableStore reopen() throws IOException;

  /** Whether a store keeps its content when the process ends; if not, it is empty afterwards. */
  protected boolean isDurable() {
    return true;
  }

  /** A flush of rows given in any order. */
  private static final class Rows implements StableStore.Entries {
    private record Row(int table, byte[] key, byte[] value) {}

    private final List<Row> rows = new ArrayList<>();
    private Iterator<Row> left;
    private Row row;

    Rows put(int table, String key, String value) {
      byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
      rows.add(new Row(table, key.getBytes(StandardCharsets.UTF_8), bytes));
      return this;
    }

    @Override
    public boolean next() {
      if (left == null) {
        rows.sort(
            (a, b) ->
                a.table != b.table ? a.table - b.table : Arrays.compareUnsigned(a.key, b.key));
        left = rows.iterator();
      }
      row = left.hasNext() ? left.next() : null;
      return row != null;
    }

    @Override
    public int table() {
      return row.table;
    }

    @Override
    public byte[] key() {
      return row.key;
    }

    @Override
    public byte[] value() {
      return row.value;
    }
  }

  private static OpTime at(long seconds) {
    return OpTime.of(seconds, 1, 1);
  }

  private static String get(StableSnapshot snapshot, int table, String key) {
    byte[] value = snapshot.get(table, key.getBytes(StandardCharsets.UTF_8));
    return value == null ? null : new String(value, StandardCharsets.UTF_8);
  }

  private static String walk(StableSnapshot snapshot, int table, KeyRange range, boolean reverse) {
    StringBuilder found = new StringBuilder();
    try (EntryCursor cursor = snapshot.scan(table, range, reverse)) {
      while (cursor.next()) {
        found
            .append(new String(cursor.key(), StandardCharsets.UTF_8))
            .append(new String(cursor.value(), StandardCharsets.UTF_8))
            .append(' ');
      }
      assertThat(cursor.next()).isFalse();
    }
    return found.toString();
  }

  private static KeyRange range(String low, String high) {
    return new KeyRange(
        low == null ? null : low.getBytes(StandardCharsets.UTF_8),
        high == null ? null : high.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void anEmptyStoreHoldsNothing() throws IOException {
    try (StableStore store = open();
        StableSnapshot snapshot = store.snapshot()) {
      assertThat(store.flushed()).isEqualTo(OpTime.NULL);
      assertThat(get(snapshot, RECORDS, "a")).isNull();
      assertThat(walk(snapshot, RECORDS, KeyRange.ALL, false)).isEmpty();
    }
  }

  @Test
  void aReaderThatHasWaitedForTheMemoryOfLargeValuesGoesOn() throws IOException {
    String large = "x".repeat(1 << 20);
    try (StableStore store = open()) {
      store.flush(
          new Rows().put(RECORDS, "a", large).put(RECORDS, "b", "1").put(RECORDS, "c", large),
          at(5));
      LargeBuffers.setGate((bytes, beforeWaiting) -> beforeWaiting.run());
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(get(snapshot, RECORDS, "c")).isEqualTo(large);
        assertThat(walk(snapshot, RECORDS, KeyRange.ALL, false).replace(large, "L"))
            .isEqualTo("aL b1 cL ");
        assertThat(walk(snapshot, RECORDS, KeyRange.ALL, true).replace(large, "L"))
            .isEqualTo("cL b1 aL ");
      } finally {
        LargeBuffers.setGate(null);
      }
    }
  }

  @Test
  void aFlushMovesToTheNextStateWithItsOptime() throws IOException {
    try (StableStore store = open()) {
      store.flush(new Rows().put(RECORDS, "a", "1").put(INDEX, "x", "2"), at(5));
      store.flush(new Rows().put(RECORDS, "b", "3").put(RECORDS, "a", null), at(6));
      assertThat(store.flushed()).isEqualTo(at(6));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(get(snapshot, RECORDS, "a")).isNull();
        assertThat(get(snapshot, RECORDS, "b")).isEqualTo("3");
        assertThat(get(snapshot, INDEX, "x")).isEqualTo("2");
        assertThat(get(snapshot, INDEX, "b")).isNull();
        assertThat(snapshot.mayHave(RECORDS, "b".getBytes(StandardCharsets.UTF_8))).isTrue();
      }
    }
    try (StableStore store = reopen();
        StableSnapshot snapshot = store.snapshot()) {
      assertThat(store.flushed()).isEqualTo(isDurable() ? at(6) : OpTime.NULL);
      assertThat(walk(snapshot, RECORDS, KeyRange.ALL, false)).isEqualTo(isDurable() ? "b3 " : "");
    }
  }

  @Test
  void aSnapshotDoesNotChange() throws IOException {
    try (StableStore store = open()) {
      store.flush(new Rows().put(RECORDS, "a", "1").put(RECORDS, "b", "1"), at(5));
      try (StableSnapshot before = store.snapshot()) {
        store.flush(
            new Rows().put(RECORDS, "a", "2").put(RECORDS, "b", null).put(RECORDS, "c", "2"),
            at(6));
        store.dropTables(List.of(INDEX));
        assertThat(get(before, RECORDS, "a")).isEqualTo("1");
        assertThat(get(before, RECORDS, "c")).isNull();
        assertThat(walk(before, RECORDS, KeyRange.ALL, false)).isEqualTo("a1 b1 ");
        assertThat(walk(before, RECORDS, KeyRange.ALL, true)).isEqualTo("b1 a1 ");
        store.flush(new Rows().put(RECORDS, "a", "3").put(RECORDS, "b", "3"), at(7));
        assertThat(walk(before, RECORDS, KeyRange.ALL, false)).isEqualTo("a1 b1 ");
        try (StableSnapshot now = store.snapshot()) {
          assertThat(walk(now, RECORDS, KeyRange.ALL, false)).isEqualTo("a3 b3 c2 ");
        }
      }
    }
  }

  @Test
  void rangesAreHalfOpenAndStayInTheirTable() throws IOException {
    try (StableStore store = open()) {
      Rows rows = new Rows().put(RECORDS, "z", "0").put(Tables.id(22, Tables.RANGE), "a", "0");
      for (String key : List.of("a", "b", "c", "d")) {
        rows.put(INDEX, key, "1");
      }
      store.flush(rows, at(1));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(walk(snapshot, INDEX, range("b", "d"), false)).isEqualTo("b1 c1 ");
        assertThat(walk(snapshot, INDEX, range("b", "d"), true)).isEqualTo("c1 b1 ");
        assertThat(walk(snapshot, INDEX, range(null, "b"), false)).isEqualTo("a1 ");
        assertThat(walk(snapshot, INDEX, range("c", null), true)).isEqualTo("d1 c1 ");
        assertThat(walk(snapshot, INDEX, range("bb", "bc"), false)).isEmpty();
      }
    }
  }

  @Test
  void aCursorCanSeekAhead() throws IOException {
    try (StableStore store = open()) {
      Rows rows = new Rows();
      for (int i = 10; i < 60; i++) {
        rows.put(INDEX, "k" + i, "");
      }
      store.flush(rows, at(1));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(sought(snapshot, false, "k30")).isEqualTo("k10 k30 k31");
        assertThat(sought(snapshot, false, "k305")).isEqualTo("k10 k31 k32");
        assertThat(sought(snapshot, true, "k30")).isEqualTo("k59 k29 k28");
        assertThat(sought(snapshot, true, "k305")).isEqualTo("k59 k30 k29");
        assertThat(sought(snapshot, false, "k0")).isEqualTo("k10 k10 k11");
        assertThat(sought(snapshot, true, "k6")).isEqualTo("k59 k59 k58");
      }
    }
  }

  private static String sought(StableSnapshot snapshot, boolean reverse, String bound) {
    try (EntryCursor cursor = snapshot.scan(INDEX, KeyRange.ALL, reverse)) {
      String found = key(cursor);
      cursor.seek(bound.getBytes(StandardCharsets.UTF_8));
      return found + " " + key(cursor) + " " + key(cursor);
    }
  }

  private static String key(EntryCursor cursor) {
    assertThat(cursor.next()).isTrue();
    return new String(cursor.key(), StandardCharsets.UTF_8);
  }

  @Test
  void aDroppedTableIsEmpty() throws IOException {
    try (StableStore store = open()) {
      store.flush(new Rows().put(RECORDS, "a", "1").put(INDEX, "x", "2"), at(5));
      store.dropTables(List.of(RECORDS));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(walk(snapshot, RECORDS, KeyRange.ALL, false)).isEmpty();
        assertThat(get(snapshot, INDEX, "x")).isEqualTo("2");
      }
    }
    try (StableStore store = reopen();
        StableSnapshot snapshot = store.snapshot()) {
      assertThat(walk(snapshot, RECORDS, KeyRange.ALL, false)).isEmpty();
    }
  }

  @Test
  void theBeginningOfATableIsDropped() throws IOException {
    try (StableStore store = open()) {
      store.flush(
          new Rows()
              .put(RECORDS, "a", "0")
              .put(INDEX, "a", "1")
              .put(INDEX, "b", "2")
              .put(INDEX, "c", "3"),
          at(5));
      store.flush(new Rows().put(INDEX, "aa", "4").put(INDEX, "d", "5"), at(6));
      store.dropBefore(INDEX, "c".getBytes(StandardCharsets.UTF_8));
      store.dropBefore(Tables.id(23, Tables.RANGE), "c".getBytes(StandardCharsets.UTF_8));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(walk(snapshot, INDEX, KeyRange.ALL, false)).isEqualTo("c3 d5 ");
        assertThat(walk(snapshot, RECORDS, KeyRange.ALL, false)).isEqualTo("a0 ");
      }
      assertThat(store.flushed()).isEqualTo(at(6));
      store.flush(new Rows().put(INDEX, "e", "6"), at(7));
      store.dropBefore(INDEX, "z".getBytes(StandardCharsets.UTF_8));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(walk(snapshot, INDEX, KeyRange.ALL, false)).isEmpty();
      }
    }
    try (StableStore store = reopen();
        StableSnapshot snapshot = store.snapshot()) {
      assertThat(walk(snapshot, INDEX, KeyRange.ALL, false)).isEmpty();
    }
  }

  @Test
  void aTableIsCutToItsLastBytesAndNoFurther() throws IOException {
    try (StableStore store = open()) {
      Random random = new Random(1);
      Rows rows = new Rows();
      for (int i = 100; i < 200; i++) {
        byte[] value = new byte[5000];
        random.nextBytes(value);
        rows.put(INDEX, "k" + i, HexFormat.of().formatHex(value));
      }
      store.flush(rows, at(5));
      // some stores count only what is in files, which a drop leaves them with
      store.dropBefore(INDEX, new byte[1]);
      long quarter = store.sizeOf(List.of(INDEX)) / 4;
      for (int round = 0; round < 3; round++) {
        store.dropBefore(INDEX, store.keyOfLast(INDEX, quarter));
        try (StableSnapshot snapshot = store.snapshot();
            EntryCursor left = snapshot.scan(INDEX, KeyRange.ALL, false)) {
          assertThat(left.next()).isTrue();
          assertThat(new String(left.key(), StandardCharsets.UTF_8)).isBetween("k168", "k182");
        }
      }
    }
  }

  @Test
  void largeAndEmptyValuesAreKept() throws IOException {
    String large = "x".repeat(17 << 20);
    try (StableStore store = open()) {
      store.flush(new Rows().put(RECORDS, "a", large).put(RECORDS, "b", ""), at(5));
      store.flush(new Rows().put(INDEX, "a", large), at(6));
      try (StableSnapshot snapshot = store.snapshot()) {
        assertThat(get(snapshot, RECORDS, "a")).isEqualTo(large);
        assertThat(get(snapshot, RECORDS, "b")).isEmpty();
        assertThat(get(snapshot, INDEX, "a")).isEqualTo(large);
      }
    }
  }

  @Test
  void manyFlushesAgreeWithAMap() throws IOException {
    try (StableStore store = open()) {
      Map<String, String> model = new TreeMap<>();
      var random = Seeds.random(7);
      List<StableSnapshot> snapshots = new ArrayList<>();
      List<String> expected = new ArrayList<>();
      for (int flush = 1; flush <= 60; flush++) {
        Map<String, String> changes = new TreeMap<>();
        for (int i = random.nextInt(1, 40); i > 0; i--) {
          changes.put(
              "k" + random.nextInt(100, 300),
              random.nextInt(3) == 0 ? null : "v" + random.nextInt(100));
        }
        Rows rows = new Rows();
        changes.forEach((key, value) -> rows.put(RECORDS, key, value));
        store.flush(rows, at(flush));
        model.putAll(changes);
        model.values().removeIf(java.util.Objects::isNull);
        StringBuilder all = new StringBuilder();
        model.forEach((key, value) -> all.append(key).append(value).append(' '));
        snapshots.add(store.snapshot());
        expected.add(all.toString());
        int check = random.nextInt(snapshots.size());
        assertThat(walk(snapshots.get(check), RECORDS, KeyRange.ALL, false))
            .isEqualTo(expected.get(check));
      }
      snapshots.forEach(StableSnapshot::close);
    }
  }
}
