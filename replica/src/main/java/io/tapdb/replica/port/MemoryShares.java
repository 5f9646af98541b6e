// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

/**
 * The limits of the accounts in {@link NodeMemory}, in bytes. No kind of holder may take all that
 * clients have together, so none starves the others.
 *
 * @param clients all four kinds together
 * @param connections messages being received and replies that are not read yet
 * @param operations requests in progress
 * @param cursors open cursors between their batches
 * @param transactions writes of open transactions
 * @param reserve requests of members, and those with which an administrator looks and intervenes
 */
public record MemoryShares(
    long clients,
    long connections,
    long operations,
    long cursors,
    long transactions,
    long reserve) {

  /** Enough to receive, check and answer one request of the largest size. */
  private static final long MIN_CLIENT_BYTES = 160L << 20;

  /** The shares of a node with a heap of that size. */
  public static MemoryShares ofHeap(long heapBytes) {
    return ofHeap(heapBytes, 0);
  }

  /**
   * The same for a heap that can borrow from the record cache. Clients get more of that part, since
   * the store needs none of it. Connections get nothing of it: their buffers are outside the heap.
   */
  public static MemoryShares ofHeap(long heapBytes, long borrowableBytes) {
    long base = Math.max(heapBytes / 8 * 3, MIN_CLIENT_BYTES);
    long clients = base + borrowableBytes / 8 * 5;
    return new MemoryShares(
        clients, base / 2, clients / 8 * 7, clients / 3, clients / 3, clients / 8);
  }
}
