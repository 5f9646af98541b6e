// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.base;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.io.ChronicleStableStore;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.oplog.OpTime;
import io.tapdb.perf.node.NodeUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Compares the stores under the memtables, Chronicle Map and RocksDB, with a plain ordered map on
 * the heap: throughput of one thread and memory use with records of 1 KiB, one line each.
 *
 * <p>Each store runs in a process of its own, so that its memory can be measured: the argument is
 * {@code chronicle}, {@code rocksdb} or {@code heap}.
 */
public final class StoreComparison {
  private static final int RECORDS = 500_000;
  private static final int PER_FLUSH = 20_000;
  private static final int READS = 1_000_000;
  private static final int SCANS = 10_000;
  private static final int SCANNED = 100;
  private static final int VALUE_BYTES = 1024;
  private static final long BLOCK_CACHE_BYTES = 1L << 30;
  private static final int OPEN_FILES = 10_000;
  private static final int TABLE = Tables.id(20, Tables.RECORDS);

  /** Consumes results, so that the JIT compiler cannot remove the measured code. */
  @SuppressWarnings("UnusedVariable")
  private static volatile long sink;

  private StoreComparison() {}

  /** Runs the comparison; needs about 1 GB in addition to the heap. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createTempDirectory("base");
    try (StableStore store =
        switch (arguments[0]) {
          case "chronicle" ->
              ChronicleStableStore.open(
                  new ChronicleStableStore.Limits(2L << 30, 1L << 30),
                  java.nio.file.Path.of("target", "copies"));
          case "rocksdb" -> RocksStableStore.open(directory, BLOCK_CACHE_BYTES, OPEN_FILES);
          default -> new PlainMap();
        }) {
      System.out.println(arguments[0] + " " + measure(store));
    } finally {
      NodeUnderTest.delete(directory);
    }
  }

  private static String measure(StableStore store) throws IOException {
    double insert = load(store, 1);
    double overwrite = load(store, 2);
    double read = 0;
    double scan = 0;
    for (int round = 0; round < 3; round++) {
      read = read(store);
      scan = scan(store);
    }
    System.gc();
    Runtime heap = Runtime.getRuntime();
    return String.format(
        Locale.ROOT,
        "insert %.0f k/s, overwrite %.0f k/s, read %.0f k/s, scan of 100 %.1f k/s,"
            + " heap %d MB, resident %d MB",
        insert,
        overwrite,
        read,
        scan,
        (heap.totalMemory() - heap.freeMemory()) >> 20,
        residentKilobytes() >> 10);
  }

  /** Writes every record, in batches the size of memtable flushes. */
  private static double load(StableStore store, int pass) throws IOException {
    long begun = System.nanoTime();
    for (int from = 0; from < RECORDS; from += PER_FLUSH) {
      store.flush(new Run(from, pass), OpTime.of(pass * 1_000_000L + from, 1, 1));
    }
    return thousandsPerSecond(RECORDS, begun);
  }

  private static double read(StableStore store) {
    SplittableRandom random = new SplittableRandom(1);
    long bytes = 0;
    long begun = System.nanoTime();
    try (StableSnapshot snapshot = store.snapshot()) {
      for (int i = 0; i < READS; i++) {
        bytes += snapshot.get(TABLE, Tables.recordKey(random.nextInt(RECORDS))).length;
      }
    }
    sink = bytes;
    return thousandsPerSecond(READS, begun);
  }

  private static double scan(StableStore store) {
    SplittableRandom random = new SplittableRandom(2);
    long bytes = 0;
    long begun = System.nanoTime();
    try (StableSnapshot snapshot = store.snapshot()) {
      for (int i = 0; i < SCANS; i++) {
        byte[] low = Tables.recordKey(random.nextInt(RECORDS - SCANNED));
        try (EntryCursor cursor = snapshot.scan(TABLE, new KeyRange(low, null), false)) {
          for (int left = SCANNED; left > 0 && cursor.next(); left--) {
            bytes += cursor.value().length;
          }
        }
      }
    }
    sink = bytes;
    return thousandsPerSecond(SCANS, begun);
  }

  private static double thousandsPerSecond(long count, long begun) {
    return count * 1e6 / (System.nanoTime() - begun);
  }

  private static long residentKilobytes() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("\\D", ""));
      }
    }
    return 0;
  }

  /** Records with consecutive keys; half of each value is random. */
  private static final class Run implements StableStore.Entries {
    private final SplittableRandom random;
    private final int end;
    private int next;
    private byte[] value;

    Run(int from, int pass) {
      next = from;
      end = from + PER_FLUSH;
      random = new SplittableRandom(pass * 31L + from);
    }

    @Override
    public boolean next() {
      if (next == end) {
        return false;
      }
      next++;
      byte[] half = new byte[VALUE_BYTES / 2];
      random.nextBytes(half);
      value = Arrays.copyOf(half, VALUE_BYTES);
      return true;
    }

    @Override
    public int table() {
      return TABLE;
    }

    @Override
    public byte[] key() {
      return Tables.recordKey(next - 1L);
    }

    @Override
    public byte[] value() {
      return value;
    }
  }

  /** The baseline without a store: one ordered map without snapshots. */
  private static final class PlainMap implements StableStore, StableSnapshot {
    private final ConcurrentSkipListMap<byte[], byte[]> entries =
        new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private OpTime flushed = OpTime.NULL;

    @Override
    public OpTime flushed() {
      return flushed;
    }

    @Override
    public StableSnapshot snapshot() {
      return this;
    }

    @Override
    public void flush(Entries sorted, OpTime upTo) {
      while (sorted.next()) {
        entries.put(sorted.key(), sorted.value());
      }
      flushed = upTo;
    }

    @Override
    public void dropTables(java.util.List<Integer> tables) {
      entries.clear();
    }

    @Override
    public void dropBefore(int table, byte[] key) {
      entries.headMap(key).clear();
    }

    @Override
    public Checkpoint checkpoint(long id, java.util.List<String> accepted) {
      throw new UnsupportedOperationException("the comparison makes no checkpoints");
    }

    @Override
    public StableStoreImport beginImport() {
      throw new UnsupportedOperationException("the comparison makes no checkpoints");
    }

    @Override
    public java.util.List<Integer> tables() {
      throw new UnsupportedOperationException("the comparison has only one table");
    }

    @Override
    public long sizeOf(java.util.List<Integer> tables) {
      return 0;
    }

    @Override
    public Map<String, Long> statistics() {
      return Map.of();
    }

    @Override
    public byte[] get(int table, byte[] key) {
      return entries.get(key);
    }

    @Override
    public boolean mayHave(int table, byte[] key) {
      return entries.containsKey(key);
    }

    @Override
    public EntryCursor scan(int table, KeyRange range, boolean reverse) {
      var tail = entries.tailMap(range.low()).entrySet().iterator();
      return new EntryCursor() {
        private Map.Entry<byte[], byte[]> at;

        @Override
        public boolean next() {
          at = tail.hasNext() ? tail.next() : null;
          return at != null;
        }

        @Override
        public byte[] key() {
          return at.getKey();
        }

        @Override
        public byte[] value() {
          return at.getValue();
        }

        @Override
        public void seek(byte[] bound) {
          throw new UnsupportedOperationException("scans here go straight on");
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void close() {}
  }
}
