// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.MemoryAccount;

/**
 * The memory that writes have besides that of their operations.
 *
 * @param maxKeyBytes how much the keys of one document may take, in all its indexes together
 * @param operations for the validators that the tasks of links evaluate
 * @param transactions for what open transactions have written
 * @param reserve for what other members have written, while it is applied
 */
public record WriteAccounts(
    long maxKeyBytes, MemoryAccount operations, MemoryAccount transactions, MemoryAccount reserve) {
  /** A document of the largest size can have any one of its values in an index. */
  private static final long MIN_KEY_BYTES = 32 << 20;

  /** Writes that hold up all others for more than a few seconds are never admitted. */
  private static final long MAX_KEY_BYTES = 1 << 30;

  /** For a node whose heap can grow to that size. */
  public static WriteAccounts ofHeap(
      long heapBytes, MemoryAccount operations, MemoryAccount transactions, MemoryAccount reserve) {
    return new WriteAccounts(
        Math.clamp(heapBytes / 16 * 3, MIN_KEY_BYTES, MAX_KEY_BYTES),
        operations,
        transactions,
        reserve);
  }

  /** For an engine outside of a node, which has no clients to share its memory with. */
  public static WriteAccounts ofHeap(long heapBytes) {
    MemoryAccount all = MemoryAccount.root("writes", Long.MAX_VALUE);
    return ofHeap(
        heapBytes,
        all.child("operations", heapBytes),
        all.child("transactions", heapBytes),
        all.child("reserve", heapBytes));
  }
}
