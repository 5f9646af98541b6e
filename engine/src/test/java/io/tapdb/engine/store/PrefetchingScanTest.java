// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class PrefetchingScanTest {
  private static final int STRETCH_BYTES = PrefetchingScan.STRETCH_BYTES;
  private static final int STRETCH_IDS = 20;

  /** Tells the scan that so many records make a stretch. */
  private static final CollectionTotals TOTALS =
      new CollectionTotals(1, STRETCH_BYTES / STRETCH_IDS - 100, 0, 0, 0);

  private static final byte[] LARGE = new byte[STRETCH_BYTES];

  private final NavigableMap<Long, byte[]> records = new TreeMap<>(Long::compareUnsigned);

  /** What the prefetcher has been asked for, and not done yet. */
  private final Queue<Runnable> asked = new ArrayDeque<>();

  private long damagedId = -1;
  private int freePrefetchers = 1;
  private int openCursors;
  private long readByPrefetcher;
  private long maxOfAStretch;

  /** A cursor of the store, which refuses what its contract does not allow. */
  private final class Stored implements EntryCursor {
    private final KeyRange range;
    private final boolean ofPrefetcher;
    private long from;
    private long bytes;
    private Map.Entry<Long, byte[]> at;

    Stored(KeyRange range, boolean ofPrefetcher) {
      this.range = range;
      this.ofPrefetcher = ofPrefetcher;
      this.from = range.low() == null ? 0 : Tables.recordId(range.low());
      openCursors++;
    }

    @Override
    public boolean next() {
      at = records.ceilingEntry(from);
      if (at == null || !range.contains(key())) {
        return false;
      }
      if (at.getKey() == damagedId) {
        throw new IllegalStateException("damaged");
      }
      from = at.getKey() + 1;
      if (ofPrefetcher) {
        readByPrefetcher++;
        maxOfAStretch = Math.max(maxOfAStretch, bytes);
        bytes += at.getValue().length;
      }
      return true;
    }

    @Override
    public byte[] key() {
      return Tables.recordKey(at.getKey());
    }

    @Override
    public byte[] value() {
      return at.getValue();
    }

    @Override
    public void seek(byte[] bound) {
      assertThat(range.contains(bound)).isTrue();
      from = Tables.recordId(bound);
    }

    @Override
    public void close() {
      openCursors--;
    }
  }

  private Optional<PrefetchingScan.Prefetcher> prefetcher() {
    if (freePrefetchers == 0) {
      return Optional.empty();
    }
    freePrefetchers--;
    return Optional.of(
        new PrefetchingScan.Prefetcher() {
          @Override
          public void execute(Runnable work) {
            asked.add(work);
          }

          @Override
          public void close() {
            freePrefetchers++;
          }
        });
  }

  private PrefetchingScan scan(KeyRange range) {
    return new PrefetchingScan(
        new Stored(range, false), range, TOTALS, this::prefetcher, this::lend);
  }

  private void lend(KeyRange range, Consumer<EntryCursor> reader) {
    try (EntryCursor cursor = new Stored(range, true)) {
      reader.accept(cursor);
    }
  }

  private void letPrefetcherWork() {
    while (!asked.isEmpty()) {
      asked.remove().run();
    }
  }

  private void fillEvenly(int count) {
    for (long id = 1; id <= count; id++) {
      records.put(id, new byte[20]);
    }
  }

  private void readAll(List<Long> ids) {
    try (PrefetchingScan scan = scan(KeyRange.ALL)) {
      while (scan.next()) {
        ids.add(Tables.recordId(scan.key()));
        letPrefetcherWork();
      }
    }
  }

  /** Mostly neighbours of one size, with gaps and large records among them. */
  private void fillUnevenly(RandomGenerator random) {
    records.clear();
    long id =
        random.nextBoolean() ? 0 : Long.MAX_VALUE - random.nextLong(1L << random.nextInt(1, 30));
    for (int i = 0; i < 3000; i++) {
      id += random.nextInt(100) == 0 ? random.nextLong(1, 1L << random.nextInt(1, 28)) : 1;
      records.put(id, random.nextInt(20) == 0 ? LARGE : new byte[random.nextInt(50)]);
    }
  }

  @Test
  void itReturnsWhatOneCursorWouldWheneverThePrefetcherRuns() {
    Seeds.forEach(
        100,
        random -> {
          fillUnevenly(random);
          List<Long> ids = List.copyOf(records.keySet());
          int last = random.nextBoolean() ? ids.size() : random.nextInt(1, ids.size());
          byte[] high = last == ids.size() ? null : Tables.recordKey(ids.get(last));
          int runEvery = 1 << random.nextInt(8);
          try (PrefetchingScan scan = scan(new KeyRange(null, high))) {
            for (int i = 0; i < last; i++) {
              if (random.nextInt(1500) == 0) {
                i = random.nextInt(last);
                scan.seek(Tables.recordKey(ids.get(i)));
              }
              assertThat(scan.next()).isTrue();
              assertThat(Tables.recordId(scan.key())).isEqualTo(ids.get(i));
              assertThat(scan.value()).isSameAs(records.get(ids.get(i)));
              if (random.nextInt(runEvery) == 0) {
                letPrefetcherWork();
              }
            }
            assertThat(scan.next()).isFalse();
            assertThat(scan.next()).isFalse();
          }
          assertThat(maxOfAStretch).isLessThanOrEqualTo(2 * STRETCH_BYTES);
          assertThat(openCursors).isZero();
          assertThat(freePrefetchers).isOne();
        });
    Seeds.assertCovered(readByPrefetcher, 10_000);
  }

  @Test
  void thePrefetcherReadsTwoThirdsOfALongScan() {
    fillEvenly(10_000);
    readAll(new ArrayList<>());
    assertThat(readByPrefetcher).isBetween(6000L, 7000L);
  }

  @Test
  void aShortScanGetsNoPrefetcher() {
    fillEvenly(3 * STRETCH_IDS);
    readAll(new ArrayList<>());
    assertThat(readByPrefetcher).isZero();
  }

  @Test
  void withoutAFreePrefetcherItReadsAlone() {
    fillEvenly(1000);
    freePrefetchers = 0;
    List<Long> ids = new ArrayList<>();
    readAll(ids);
    assertThat(ids).isEqualTo(List.copyOf(records.keySet()));
    assertThat(readByPrefetcher).isZero();
  }

  @Test
  void damageIsReportedAfterAllRecordsBeforeItWhoeverMeetsItFirst() {
    fillEvenly(1000);
    for (damagedId = 500; damagedId < 540; damagedId++) {
      List<Long> ids = new ArrayList<>();
      assertThatThrownBy(() -> readAll(ids)).hasMessage("damaged");
      assertThat(ids).isEqualTo(List.copyOf(records.headMap(damagedId).keySet()));
      assertThat(openCursors).isZero();
    }
  }

  @Test
  void aPrefetcherThatComesAfterTheEndReadsNothing() {
    fillEvenly(1000);
    try (PrefetchingScan scan = scan(KeyRange.ALL)) {
      while (asked.isEmpty()) {
        assertThat(scan.next()).isTrue();
      }
    }
    letPrefetcherWork();
    assertThat(readByPrefetcher).isZero();
  }
}
