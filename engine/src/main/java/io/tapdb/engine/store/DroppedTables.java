// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Tables whose drop has been flushed while their content still takes space in the stable store. The
 * flush of the drop writes a marker for each into the stable store, so that a restart does not
 * forget it; the flush after the content has been deleted removes the marker. Used by maintenance
 * only.
 */
final class DroppedTables {
  private static final byte[] NOTE = {'g'};

  private final List<Integer> full = new ArrayList<>();

  /** Those for which the store is not ready yet, as they were flushed together. */
  private final List<List<Integer>> waiting = new ArrayList<>();

  private final List<Integer> emptied = new ArrayList<>();

  /** The key of a table's marker, among the counters. */
  static byte[] note(int table) {
    return ByteBuffer.allocate(5).put(NOTE).putInt(table).array();
  }

  static boolean isNote(byte[] key) {
    return KeyRange.startsWith(key, NOTE);
  }

  /** Adds a table whose marker was found in the stable store. */
  void load(byte[] note) {
    full.add(ByteBuffer.wrap(note, NOTE.length, Integer.BYTES).getInt());
  }

  /** Tables whose content has been deleted, so that the next flush can remove their markers. */
  List<Integer> emptied() {
    return emptied;
  }

  /**
   * Called after a flush has removed the markers of {@link #emptied} and written those of these
   * tables.
   */
  void flushed(List<Integer> dropped) {
    emptied.clear();
    full.addAll(dropped);
  }

  /** Deletes the content of the dropped tables; false if there is none. */
  boolean empty(StableStore base) throws IOException {
    if (!full.isEmpty()) {
      waiting.add(List.copyOf(full));
      full.clear();
    }
    List<List<Integer>> ready = new ArrayList<>();
    for (List<Integer> batch : waiting) {
      if (base.prepareDrop(batch)) {
        ready.add(batch);
      }
    }
    if (ready.isEmpty()) {
      return false;
    }
    List<Integer> tables = ready.stream().flatMap(List::stream).toList();
    base.dropTables(tables);
    emptied.addAll(tables);
    waiting.removeAll(ready);
    return true;
  }
}
