// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.store.Footprint;

/**
 * Decides how much the record cache lends to the heap and the memtables. These two share a base
 * size, and need a loan for what they take beyond it.
 *
 * <pre>
 * the loan is                                       | decision
 * --------------------------------------------------+----------------------------------
 * smaller than needed                               | the cache shrinks at once
 * larger than needed, for five seconds              | the cache grows
 * small, or the cache has room                      | it stays: nobody misses the memory
 * taken by the memtables                            | it stays until they are flushed
 * in use: the heap grows, or requests hold much     | it stays
 * missed by the cache, and unused for half a minute | it is recalled
 * </pre>
 *
 * The heap grows without a pause, but shrinks only in a full collection, so that is what a recall
 * costs. Each recall doubles the wait for the next one, until the cache has missed nothing for a
 * while. So work that keeps coming back keeps its loan.
 */
final class LoanPolicy {
  /** Loans are multiples of this, since the cache looks at all its pages to shrink. */
  static final long STEP_BYTES = 16 << 20;

  /** Never lent, so that the busiest pages of a small node stay cached. */
  static final long MIN_CACHE_BYTES = 48 << 20;

  static final long REPAY_MILLIS = 5000;
  static final long MIN_RECALL_MILLIS = 30_000;
  static final long MAX_RECALL_MILLIS = 32 * MIN_RECALL_MILLIS;

  /**
   * The memory of a node at one moment.
   *
   * @param heapBytes what the JVM has committed, garbage included
   * @param chargedBytes what clients and members hold, by their accounts
   */
  record Sample(
      long millis, long heapBytes, long memtableBytes, long chargedBytes, Footprint cache) {}

  /**
   * What to do after a sample.
   *
   * @param cacheBytes the capacity of the cache
   * @param recall whether to shrink the heap by a full collection
   */
  record Decision(long cacheBytes, boolean recall) {}

  private final long baseBytes;
  private final long cacheBytes;
  private long loan;
  private long lastHeapBytes;
  private long recallMillis = MIN_RECALL_MILLIS;

  // when the whole loan was last needed, in use, and missed
  private long neededAt;
  private long usedAt;
  private long missedAt;

  /**
   * A policy whose time begins at 0.
   *
   * @param baseBytes what heap and memtables may take without a loan
   * @param cacheBytes the capacity of the cache without a loan
   */
  LoanPolicy(long baseBytes, long cacheBytes) {
    this.baseBytes = baseBytes;
    this.cacheBytes = cacheBytes;
  }

  Decision decide(Sample now) {
    long needed = needed(now);
    if (needed >= loan || now.millis() - neededAt >= REPAY_MILLIS) {
      loan = needed;
      neededAt = now.millis();
    }
    if (now.heapBytes() > lastHeapBytes + STEP_BYTES || isBusy(now)) {
      usedAt = now.millis();
    }
    lastHeapBytes = now.heapBytes();
    // a collection frees nothing of the memtables
    boolean large = now.heapBytes() - baseBytes > Math.max(cacheBytes / 16, baseBytes / 8);
    boolean missed = large && now.cache().bytes() >= now.cache().maxBytes() / 16 * 15;
    if (missed) {
      missedAt = now.millis();
    } else if (now.millis() - missedAt >= MAX_RECALL_MILLIS) {
      recallMillis = MIN_RECALL_MILLIS;
    }
    boolean recall = missed && now.millis() - usedAt >= recallMillis;
    if (recall) {
      usedAt = now.millis();
      recallMillis = Math.min(2 * recallMillis, MAX_RECALL_MILLIS);
    }
    return new Decision(cacheBytes - loan, recall);
  }

  private boolean isBusy(Sample now) {
    return now.chargedBytes() > baseBytes / 8;
  }

  private long needed(Sample now) {
    // a loan takes time, and the next collection may promote a whole young generation at once
    long expected = isBusy(now) ? Math.min(now.chargedBytes(), baseBytes / 3) : 0;
    long excess = now.heapBytes() + expected + now.memtableBytes() - baseBytes;
    long kept = Math.max(cacheBytes / 8, MIN_CACHE_BYTES);
    long steps = Math.ceilDiv(excess, STEP_BYTES);
    return Math.clamp(steps * STEP_BYTES, 0, Math.max(0, cacheBytes - kept));
  }
}
