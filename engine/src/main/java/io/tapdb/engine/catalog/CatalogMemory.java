// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.TapdbException;

/**
 * The accounts of a node's catalogs, the replicated and the local one. What is logged or stored is
 * always charged; only the planning of a new definition can be refused.
 *
 * @param current the newest catalogs
 * @param earlier what only the catalogs of older snapshots hold
 */
public record CatalogMemory(MemoryAccount current, MemoryAccount earlier) {
  /** Room for one definition of the largest size, besides ordinary ones. */
  private static final long MIN_BYTES = 32 << 20;

  private static final long MAX_EARLIER_BYTES = 32 << 20;

  /** Adds the accounts for a heap of that size below another account. */
  public static CatalogMemory ofHeap(MemoryAccount node, long heapBytes) {
    return limitedTo(node, Math.max(heapBytes / 4, MIN_BYTES));
  }

  /** Adds accounts in which the newest catalogs may take that many bytes. */
  public static CatalogMemory limitedTo(MemoryAccount node, long bytes) {
    long earlier = Math.min(bytes / 16, MAX_EARLIER_BYTES);
    MemoryAccount both = node.child("catalog", bytes + earlier);
    return new CatalogMemory(both.child("current", bytes), both.child("earlier", earlier));
  }

  /** Accounts that belong to no node and refuse nothing, for tools. */
  public static CatalogMemory unlimited() {
    return limitedTo(MemoryAccount.root("node", Long.MAX_VALUE), Long.MAX_VALUE / 2);
  }

  /** Throws unless the newest catalogs may grow by that much. */
  void requireRoom(long more) {
    if (more > current.limit() - current.used()) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "not enough memory for this definition: it needs "
              + more
              + " bytes, and the catalog of collections, indexes and views holds "
              + current.used()
              + " of its limit of "
              + current.limit()
              + " bytes; drop some, or start the members with a larger --memoryMB");
    }
  }
}
