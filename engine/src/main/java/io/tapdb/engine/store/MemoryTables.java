// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The flushed content of the tables that never reach the disk ({@link Tables#isInMemory}). It lives
 * as long as the process, so it outlasts an engine that is reopened for a rollback.
 *
 * <p>Its maps are persistent: a flush makes new ones that share most of their nodes with the old,
 * so a snapshot costs nothing. Changed by the maintenance thread only.
 */
public final class MemoryTables {
  /** The heap size of an entry besides its bytes: node, arrays, a short key. */
  public static final int ENTRY_BYTES = 128;

  /** How many bytes of key and value {@link #ENTRY_BYTES} includes. */
  private static final int SHORT_BYTES = 32;

  private final long maxBytes;
  private volatile State state = new State(null, Map.of(), Map.of());

  /**
   * All tables at one flush.
   *
   * @param flushed the state of the stable store that they belong to; null before the first
   * @param heapBytes about how much of the heap each table takes
   */
  record State(
      OpTime flushed,
      Map<Integer, PSortedMap<byte[], byte[]>> tables,
      Map<Integer, Long> heapBytes) {}

  /** Empty tables that may take about that much of the heap. */
  public MemoryTables(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Whether they continue that store; otherwise all that they held is lost. */
  public boolean belongTo(StableStore disk) {
    return disk.flushed().equals(state.flushed());
  }

  /** Lets them continue no store; only while no engine uses them. */
  public void forget() {
    state = new State(null, Map.of(), Map.of());
  }

  /** A store of these tables and those on disk. */
  public StableStore with(StableStore disk) {
    if (!belongTo(disk)) {
      state = new State(disk.flushed(), Map.of(), Map.of());
    }
    return new SplitStore(disk, this);
  }

  long maxBytes() {
    return maxBytes;
  }

  State state() {
    return state;
  }

  /** Takes the rest of a flush, from the current entry on if there is one. */
  void flush(StableStore.Entries rest, boolean any, OpTime upTo) {
    Map<Integer, PSortedMap<byte[], byte[]>> tables = new HashMap<>(state.tables());
    Map<Integer, Long> heapBytes = new HashMap<>(state.heapBytes());
    for (boolean more = any; more; more = rest.next()) {
      PSortedMap<byte[], byte[]> table = tables.get(rest.table());
      if (table == null) {
        table = TreePMap.empty(Arrays::compareUnsigned);
      }
      byte[] value = rest.value();
      byte[] key = rest.key();
      heapBytes.merge(rest.table(), sizeOf(key, value) - sizeOf(key, table.get(key)), Long::sum);
      tables.put(rest.table(), value == null ? table.minus(key) : table.plus(key, value));
    }
    state = new State(upTo, tables, heapBytes);
  }

  private static long sizeOf(byte[] key, byte[] value) {
    return value == null ? 0 : ENTRY_BYTES + Math.max(0, key.length + value.length - SHORT_BYTES);
  }

  void drop(List<Integer> gone) {
    Map<Integer, PSortedMap<byte[], byte[]>> tables = new HashMap<>(state.tables());
    Map<Integer, Long> heapBytes = new HashMap<>(state.heapBytes());
    gone.forEach(tables::remove);
    gone.forEach(heapBytes::remove);
    state = new State(state.flushed(), tables, heapBytes);
  }
}
