// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/**
 * A stable store on the heap for simulations and tests: each flush creates a new immutable state,
 * and only that survives a crash, as with the real one.
 */
public final class HeapStableStore implements StableStore {
  private record State(OpTime flushed, Map<Integer, NavigableMap<byte[], byte[]>> tables) {}

  private static final NavigableMap<byte[], byte[]> EMPTY =
      Collections.unmodifiableNavigableMap(new TreeMap<>(Arrays::compareUnsigned));

  private volatile State state = new State(OpTime.NULL, Map.of());
  private boolean full;
  private boolean broken;
  private Executor beside;
  private final LongAdder slowLookups = new LongAdder();
  private int maxKeyLength = Integer.MAX_VALUE;
  private final Map<Long, Checkpoint> checkpoints = new TreeMap<>();

  /**
   * The part of an unfinished copy that has been received; it survives the process like the rest.
   */
  private byte[] copied = new byte[0];

  /** Another store with what this one has flushed. */
  public HeapStableStore copy() {
    HeapStableStore copy = new HeapStableStore();
    copy.state = state;
    return copy;
  }

  /** Makes every flush fail with a full disk, or succeed again. */
  public void full(boolean isFull) {
    full = isFull;
  }

  /** Makes every flush fail for another reason, or succeed again. */
  public void broken(boolean isBroken) {
    broken = isBroken;
  }

  /** Makes its next snapshots ask for no longer keys. */
  public void maxKeyLength(int bytes) {
    maxKeyLength = bytes;
  }

  /** Makes its next snapshots slow, and has them pass the reads for other threads to that. */
  public void slow(Executor otherThreads) {
    beside = otherThreads;
  }

  /** How many keys have been looked up in slow snapshots. */
  public long slowLookups() {
    return slowLookups.sum();
  }

  @Override
  public OpTime flushed() {
    return state.flushed();
  }

  @Override
  public StableSnapshot snapshot() {
    return new Frozen(state, maxKeyLength, beside, slowLookups);
  }

  @Override
  public void flush(Entries sorted, OpTime upTo) throws IOException {
    if (full) {
      throw new DiskFullException("simulated full disk");
    }
    if (broken) {
      throw new IOException("simulated disk failure");
    }
    Map<Integer, NavigableMap<byte[], byte[]>> tables = new TreeMap<>(state.tables());
    int touched = -1;
    while (sorted.next()) {
      if (sorted.table() != touched) {
        touched = sorted.table();
        NavigableMap<byte[], byte[]> fresh = new TreeMap<>(Arrays::compareUnsigned);
        fresh.putAll(tables.getOrDefault(touched, EMPTY));
        tables.put(touched, fresh);
      }
      if (sorted.value() == null) {
        tables.get(touched).remove(sorted.key());
      } else {
        tables.get(touched).put(sorted.key(), sorted.value());
      }
    }
    state = new State(upTo, tables);
  }

  @Override
  public void dropTables(List<Integer> tables) {
    Map<Integer, NavigableMap<byte[], byte[]>> left = new TreeMap<>(state.tables());
    tables.forEach(left::remove);
    state = new State(state.flushed(), left);
  }

  @Override
  public void dropBefore(int table, byte[] key) {
    Map<Integer, NavigableMap<byte[], byte[]>> tables = new TreeMap<>(state.tables());
    NavigableMap<byte[], byte[]> left = new TreeMap<>(Arrays::compareUnsigned);
    left.putAll(tables.getOrDefault(table, EMPTY).tailMap(key, true));
    tables.put(table, left);
    state = new State(state.flushed(), tables);
  }

  @Override
  public Checkpoint checkpoint(long id, List<String> accepted) throws IOException {
    EntriesFile.checkAccepted(accepted);
    Checkpoint made = new HeapCheckpoint(id, snapshot(), () -> checkpoints.remove(id));
    checkpoints.put(id, made);
    return made;
  }

  @Override
  public List<Checkpoint> leftoverCheckpoints() {
    return List.copyOf(checkpoints.values());
  }

  @Override
  public StableStoreImport beginImport() {
    return new HeapImport(new Copy());
  }

  /** Receives a copy and installs it. */
  private final class Copy implements HeapImport.Target {
    @Override
    public byte[] present() {
      return copied;
    }

    @Override
    public void present(byte[] bytes) throws IOException {
      if (full && bytes.length > copied.length) {
        throw new DiskFullException("simulated full disk");
      }
      copied = bytes;
    }

    @Override
    public void replace(EntriesFile.Reader entries) {
      Map<Integer, NavigableMap<byte[], byte[]>> tables = new TreeMap<>();
      while (entries.next()) {
        tables
            .computeIfAbsent(entries.table(), any -> new TreeMap<>(Arrays::compareUnsigned))
            .put(entries.key(), entries.value());
      }
      state = new State(entries.at(), tables);
    }
  }

  @Override
  public long sizeOf(List<Integer> tables) {
    long bytes = 0;
    for (int table : tables) {
      for (Map.Entry<byte[], byte[]> entry : state.tables().getOrDefault(table, EMPTY).entrySet()) {
        bytes += entry.getKey().length + entry.getValue().length;
      }
    }
    return bytes;
  }

  @Override
  public Map<String, Long> statistics() {
    return Map.of();
  }

  @Override
  public void close() {}

  private record Frozen(State state, int maxKeyLength, Executor beside, LongAdder slowLookups)
      implements StableSnapshot {
    private NavigableMap<byte[], byte[]> table(int table) {
      return state.tables().getOrDefault(table, EMPTY);
    }

    @Override
    public OpTime flushed() {
      return state.flushed();
    }

    @Override
    public List<Integer> tables() {
      return List.copyOf(state.tables().keySet());
    }

    @Override
    public byte[] get(int table, byte[] key) {
      if (isSlow()) {
        slowLookups.increment();
      }
      return table(table).get(key);
    }

    @Override
    public boolean isSlow() {
      return beside != null;
    }

    @Override
    public boolean tryReadBeside(Runnable read) {
      beside.execute(read);
      return true;
    }

    @Override
    public boolean mayHave(int table, byte[] key) {
      return table(table).containsKey(key);
    }

    @Override
    public EntryCursor scanFromMemory(int table, KeyRange range, boolean reverse) {
      return scan(table, range, reverse);
    }

    @Override
    public EntryCursor scan(int table, KeyRange range, boolean reverse) {
      return new Walk(table(table), range, reverse);
    }

    @Override
    public void close() {}
  }

  private static final class Walk implements EntryCursor {
    private final NavigableMap<byte[], byte[]> entries;
    private final boolean reverse;
    private KeyRange range;
    private Iterator<Map.Entry<byte[], byte[]>> left;
    private Map.Entry<byte[], byte[]> entry;

    Walk(NavigableMap<byte[], byte[]> entries, KeyRange range, boolean reverse) {
      this.entries = entries;
      this.reverse = reverse;
      this.range = range;
      open();
    }

    private void open() {
      NavigableMap<byte[], byte[]> inside = new TreeMap<>(Arrays::compareUnsigned);
      entries.forEach(
          (key, value) -> {
            if (range.contains(key)) {
              inside.put(key, value);
            }
          });
      left = (reverse ? inside.descendingMap() : inside).entrySet().iterator();
    }

    @Override
    public boolean next() {
      if (!left.hasNext()) {
        return false;
      }
      entry = left.next();
      return true;
    }

    @Override
    public byte[] key() {
      return entry.getKey();
    }

    @Override
    public byte[] value() {
      return entry.getValue();
    }

    @Override
    public void seek(byte[] bound) {
      range = range.from(bound, reverse);
      open();
    }
  }
}
