// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

/**
 * How many threads a node has for its clients.
 *
 * @param loops event loops, which also answer the short requests that memory can serve
 * @param workers the usual number in each pool of workers
 */
record ThreadCounts(int loops, int workers) {
  private static final int MIN_LOOPS = 2;
  private static final int MAX_LOOPS = 16;

  /** Each worker that computes may sort, and build a reply. */
  private static final long HEAP_BYTES_PER_WORKER = 32L << 20;

  /** Half of the processors get a loop, and each gets a worker as far as the heap affords it. */
  static ThreadCounts of(int processors, int minWorkers, long heapBytes) {
    long affordable = heapBytes / HEAP_BYTES_PER_WORKER;
    return new ThreadCounts(
        Math.clamp(processors / 2, MIN_LOOPS, MAX_LOOPS),
        (int) Math.max(minWorkers, Math.min(processors, affordable)));
  }
}
