// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.RandomBson;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.column.SeriesKey;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: a time series table reads like two sorted maps, whatever is flushed when, and stays small.
 */
class SeriesTableTest {
  private static final int RECORDS = Tables.id(20, Tables.SERIES);
  private static final int ORDER = Tables.seriesOrder(RECORDS);

  private static final class Scene {
    final HeapStableStore stable = new HeapStableStore();
    final VersionStore store =
        new VersionStore(
            stable,
            new HeapSpillStore(),
            PageCache.onHeap(1 << 20),
            StoreSettings.ofHeap(1L << 30));
    final NavigableMap<byte[], byte[]> ordered = new TreeMap<>(Arrays::compareUnsigned);
    final NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
    long entry;
    long lastId;

    void put(byte[] key, Doc document) {
      OpTime at = new OpTime(++entry, 1);
      byte[] value = document == null ? null : document.toByteArray();
      byte[] id = Tables.recordKey(SeriesKey.recordId(key));
      store.put(RECORDS, id, at, value);
      store.put(ORDER, key, at, value);
      store.publish(at);
      ordered.compute(key, (any, old) -> value);
      records.compute(id, (any, old) -> value);
    }

    void flush() throws IOException {
      store.seal();
      store.maintenance().advanceStable(store.published());
      while (store.maintenance().maintain(0)) {
        store.maintenance().dropHistory();
      }
    }

    long storedBytes() {
      return stable.sizeOf(List.of(RECORDS, ORDER));
    }
  }

  private static byte[] key(int series, long time, long recordId) {
    return SeriesKey.of(
        new KeyWriter().add(Value.of(series), false).end().toByteArray(), time, recordId);
  }

  @Test
  void anyHistoryReadsLikeSortedMaps() {
    Seeds.forEach(12, SeriesTableTest::live);
  }

  private static void live(RandomGenerator random) throws IOException {
    Scene scene = new Scene();
    int series = 1 << random.nextInt(9);
    LongFunction<byte[]> anyKey = id -> key(random.nextInt(series), random.nextInt(-50, 400), id);
    for (int step = 0; step < 40; step++) {
      int count = 1 << random.nextInt(11);
      switch (random.nextInt(5)) {
        case 0, 1 ->
            IntStream.range(0, count)
                .forEach(i -> scene.put(anyKey.apply(++scene.lastId), document(random)));
        case 2 ->
            change(
                scene,
                scene.ordered.tailMap(anyKey.apply(0)).keySet().stream().limit(count).toList(),
                anyKey,
                random);
        default -> scene.flush();
      }
      try (Snapshot snapshot = scene.store.open()) {
        compare(
            snapshot,
            ORDER,
            scene.ordered,
            () -> Arrays.copyOf(anyKey.apply(0), 1 + random.nextInt(30)),
            random);
        compare(
            snapshot,
            RECORDS,
            scene.records,
            () -> Tables.recordKey(random.nextLong(scene.lastId + 9)),
            random);
        for (long id : random.longs(10, 0, scene.lastId + 2).toArray()) {
          assertThat(snapshot.record(RECORDS, id))
              .isEqualTo(scene.records.get(Tables.recordKey(id)));
        }
      }
    }
    List.copyOf(scene.ordered.keySet()).forEach(key -> scene.put(key, null));
    scene.flush();
    assertThat(scene.storedBytes()).as("only the last number of a series is left").isLessThan(20);
  }

  /** Deletes, replaces or moves. */
  private static void change(
      Scene scene, List<byte[]> keys, LongFunction<byte[]> anyKey, RandomGenerator random) {
    int kinds = 1 + random.nextInt(3);
    for (byte[] key : keys) {
      scene.put(key, null);
      int kind = random.nextInt(kinds);
      if (kind > 0) {
        scene.put(kind == 1 ? key : anyKey.apply(SeriesKey.recordId(key)), document(random));
      }
    }
  }

  private static Doc document(RandomGenerator random) {
    DocWriter document = new DocWriter().put("v", random.nextInt(100));
    int kind = random.nextInt(500);
    if (kind == 0) {
      document.put("long", "x".repeat(1 << random.nextInt(12, 20)));
    } else if (kind < 50) {
      document.put("v", 1).copyAll(new RandomBson(random).document(2));
    }
    return document.build();
  }

  private static void compare(
      Snapshot snapshot,
      int table,
      NavigableMap<byte[], byte[]> model,
      Supplier<byte[]> bounds,
      RandomGenerator random) {
    KeyRange range =
        new KeyRange(
            random.nextBoolean() ? null : bounds.get(), random.nextBoolean() ? null : bounds.get());
    boolean reverse = random.nextBoolean();
    try (EntryCursor cursor = snapshot.scan(table, range, reverse)) {
      for (Map.Entry<byte[], byte[]> row : (reverse ? model.descendingMap() : model).entrySet()) {
        if (!range.contains(row.getKey())) {
          continue;
        }
        assertThat(
                cursor.next()
                    && Arrays.equals(cursor.key(), row.getKey())
                    && Arrays.equals(cursor.value(), row.getValue()))
            .isTrue();
        byte[] bound = random.nextInt(100) == 0 ? bounds.get() : null;
        if (bound != null
            && range.contains(bound)
            && (Arrays.compareUnsigned(bound, row.getKey()) <= 0) == reverse) {
          cursor.seek(bound);
          range = range.from(bound, reverse);
        }
      }
      assertThat(cursor.next()).isFalse();
    }
  }

  /** A document has 36 bytes or more, of which 7 bits are random. */
  @ParameterizedTest
  @CsvSource({
    "20, false, false, 2",
    "20, false, true, 3",
    "20, true, false, 6",
    "1000, false, false, 5"
  })
  void noOrderOrTypeMakesItLarge(
      int series, boolean shuffled, boolean typesChange, double maxBytesPerRow) throws IOException {
    RandomGenerator random = Seeds.random(1);
    List<Integer> arrivals = new ArrayList<>(IntStream.range(0, 10_000).boxed().toList());
    if (shuffled) {
      Collections.shuffle(arrivals, random);
    }
    Scene scene = new Scene();
    for (int i : arrivals) {
      long time = i / series * 60_000L;
      int value = random.nextInt(100);
      scene.put(
          key(i % series, time, ++scene.lastId),
          new DocWriter()
              .put("series", i % series)
              .putDate("time", time)
              .put(
                  "v",
                  typesChange && random.nextBoolean() ? Value.of(value) : Value.of(value / 10.0))
              .build());
      if (scene.lastId % 500 == 0) {
        scene.flush();
      }
    }
    assertThat((double) scene.storedBytes() / arrivals.size()).isLessThan(maxBytesPerRow);
  }
}
