// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Decides which tasks may read large records. A record is copied to the heap before a request can
 * charge it, so a burst of requests would fill the heap with one copy for each thread. Tasks get
 * their leases in the order of their arrival. A lease expires, so that a long scan keeps nobody
 * waiting, and no deadlock can include one. Not thread-safe.
 *
 * @param <T> a task
 */
public final class RecordLeases<T> {
  /** Shorter records of all threads together fit into the heap. */
  public static final int LARGE_BYTES = 4 << 20;

  /** Several times what it takes to read the largest document and to make a reply of it. */
  static final long LEASE_NANOS = 200_000_000;

  /** The largest documents of all holders take an eighth of the heap. */
  private static final long HEAP_BYTES_PER_LEASE = 128L << 20;

  private final long maxLeases;
  private final SequencedMap<T, Long> expiries = new LinkedHashMap<>();
  private final SequencedSet<T> waiting = new LinkedHashSet<>();

  public RecordLeases(long heapBytes) {
    this.maxLeases = Math.max(2, heapBytes / HEAP_BYTES_PER_LEASE);
  }

  /**
   * Gives the task a lease, or keeps its place in the queue.
   *
   * @return 0 if it has the lease; otherwise the nanoseconds after which it has to ask again,
   *     unless another task takes or releases a lease earlier
   */
  public long take(T task, long nowNanos) {
    expiries.values().removeIf(expiry -> expiry - nowNanos <= 0);
    waiting.add(task);
    if (expiries.size() >= maxLeases) {
      return expiries.firstEntry().getValue() - nowNanos;
    }
    if (!waiting.getFirst().equals(task)) {
      return LEASE_NANOS;
    }
    waiting.removeFirst();
    expiries.put(task, nowNanos + LEASE_NANOS);
    return 0;
  }

  /** Gives up the lease of a task, or its place in the queue. */
  public void release(T task) {
    expiries.remove(task);
    waiting.remove(task);
  }
}
