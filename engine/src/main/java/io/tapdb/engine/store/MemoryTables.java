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
  private final long maxBytes;
  private volatile State state = new State(null, Map.of());

  /**
   * All tables at one flush.
   *
   * @param flushed the state of the stable store that they belong to; null before the first
   */
  record State(OpTime flushed, Map<Integer, PSortedMap<byte[], byte[]>> tables) {}

  /** Empty tables that may take about that much of the heap. */
  public MemoryTables(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Whether they continue that store; otherwise all that they held is lost. */
  public boolean belongTo(StableStore disk) {
    return disk.flushed().equals(state.flushed());
  }

  /** A store of these tables and those on disk. */
  public StableStore with(StableStore disk) {
    if (!belongTo(disk)) {
      state = new State(disk.flushed(), Map.of());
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
    for (boolean more = any; more; more = rest.next()) {
      PSortedMap<byte[], byte[]> table = tables.get(rest.table());
      if (table == null) {
        table = TreePMap.empty(Arrays::compareUnsigned);
      }
      byte[] value = rest.value();
      tables.put(
          rest.table(), value == null ? table.minus(rest.key()) : table.plus(rest.key(), value));
    }
    state = new State(upTo, tables);
  }

  void drop(List<Integer> gone) {
    Map<Integer, PSortedMap<byte[], byte[]>> tables = new HashMap<>(state.tables());
    gone.forEach(tables::remove);
    state = new State(state.flushed(), tables);
  }
}
