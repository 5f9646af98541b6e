// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.update.DocumentLimits;

/**
 * The limits of a node on requests, clients and their memory; most depend on the size of the heap.
 *
 * @param documentBytes size of a stored document
 * @param messageBytes size of a request
 * @param nesting depth of nested documents and arrays
 * @param batchStatements statements of one insert, update or delete
 * @param sessions logical sessions
 * @param memory the limits of the memory accounts
 * @param borrowableBytes how far the heap can grow beyond its base size, at the cost of the cache
 * @param sortBytes memory of one sort or grouping, beyond which it spills if it may
 * @param replyBytes size of one batch of documents
 * @param roundDocuments documents, and entries, in one round of a feed
 * @param connections open connections
 * @param connectionCalls concurrent calls and streams of one connection
 * @param connectionRequests requests of one connection that are accepted before the first is
 *     answered
 * @param connectionBytes requests in progress of one stream, and the replies expected for them
 * @param workers least number of threads for requests that may wait for the disk; more start if all
 *     run for long
 * @param workerQueue requests that may wait for such a thread
 */
public record Limits(
    int documentBytes,
    int messageBytes,
    int nesting,
    int batchStatements,
    int sessions,
    MemoryShares memory,
    long borrowableBytes,
    long sortBytes,
    int replyBytes,
    int roundDocuments,
    int connections,
    int connectionCalls,
    int connectionRequests,
    int connectionBytes,
    int workers,
    int workerQueue) {

  private static final int MESSAGE_BYTES = 48_000_000;

  /** Open calls and streams of all connections, besides the first few of each. */
  public int calls() {
    return 2 * Math.max(connections, connectionCalls);
  }

  /** A copy with another size of the rounds of feeds. */
  public Limits withRoundDocuments(int count) {
    return new Limits(
        documentBytes,
        messageBytes,
        nesting,
        batchStatements,
        sessions,
        memory,
        borrowableBytes,
        sortBytes,
        replyBytes,
        count,
        connections,
        connectionCalls,
        connectionRequests,
        connectionBytes,
        workers,
        workerQueue);
  }

  /** The limits of a node with a heap of that size. */
  public static Limits ofHeap(long heapBytes) {
    return ofHeap(heapBytes, 0);
  }

  /** The same for a heap that can borrow, which raises the limits of what is held for a while. */
  public static Limits ofHeap(long heapBytes, long borrowableBytes) {
    return new Limits(
        16 << 20,
        MESSAGE_BYTES,
        DocumentLimits.DEFAULT.maxDepth(),
        100_000,
        Math.clamp(heapBytes / 2048, 10_000, 1_000_000),
        MemoryShares.ofHeap(heapBytes, borrowableBytes),
        borrowableBytes,
        // all workers may sort at the same time
        Math.clamp((heapBytes + borrowableBytes) / 64, 4L << 20, 100L << 20),
        // all workers may build replies at the same time, and a reply takes twice its size to grow
        Math.clamp(heapBytes / 256, 1 << 20, 16 << 20),
        1000,
        Math.clamp(heapBytes >> 16, 1000, 100_000),
        1000,
        1024,
        Math.clamp(heapBytes / 16, 16 << 20, 64 << 20),
        16,
        10_000);
  }
}
