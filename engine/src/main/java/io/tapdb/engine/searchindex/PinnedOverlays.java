// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import java.util.IdentityHashMap;

/**
 * Accounts for the overlays that cursors keep on the heap, also after the files have caught up.
 * Cursors often have the same one, so the node pays for it once, within a budget. Beyond that, each
 * cursor pays for its own. Thread-safe.
 */
final class PinnedOverlays {
  private final long budgetBytes;
  private final IdentityHashMap<Searchable, Integer> cursors = new IdentityHashMap<>();
  private long bytes;

  PinnedOverlays(long budgetBytes) {
    this.budgetBytes = budgetBytes;
  }

  /** Pays for a state until {@link #remove}; false if there is no room. */
  synchronized boolean tryAdd(Searchable state) {
    long more = cursors.containsKey(state) ? 0 : state.heapBytes();
    if (bytes + more > budgetBytes) {
      return false;
    }
    bytes += more;
    cursors.merge(state, 1, Integer::sum);
    return true;
  }

  synchronized void remove(Searchable state) {
    if (cursors.merge(state, -1, Integer::sum) == 0) {
      cursors.remove(state);
      bytes -= state.heapBytes();
    }
  }

  synchronized long bytes() {
    return bytes;
  }
}
