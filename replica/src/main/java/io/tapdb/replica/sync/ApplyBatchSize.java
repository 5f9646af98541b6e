// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

/**
 * Decides how many entries are applied in one batch: few enough that readers and the primary see
 * this member advance several times a second, however slow it is, and no more than an operator or a
 * test allows.
 */
final class ApplyBatchSize {
  /** How long to wait when a test allows no entries yet. */
  static final long PAUSE_MILLIS = 5;

  private static final int MIN = 20;
  private static final int MAX = 2000;
  private static final double PORTION_NANOS = 100e6;
  private static final double NANOS = 1e9;

  /** The weight of the newest batch in the moving average. */
  private static final double NEWEST = 0.3;

  private final PlaneContext context;
  private volatile double nanosPerEntry;
  private double allowed = MIN;
  private long allowedAtNanos;

  ApplyBatchSize(PlaneContext context) {
    this.context = context;
    this.allowedAtNanos = context.nowNanos();
  }

  /** Records the duration of a batch. */
  void applied(int entries, long nanos) {
    double each = (double) nanos / entries;
    nanosPerEntry = nanosPerEntry == 0 ? each : nanosPerEntry + NEWEST * (each - nanosPerEntry);
  }

  /** The maximum size of the next batch; 0 if nothing may be applied yet. */
  int nextBatchSize() {
    double each = nanosPerEntry;
    int paced = each == 0 ? MAX : (int) Math.clamp(PORTION_NANOS / each, MIN, MAX);
    int max = (int) Math.min(paced, context.parameters().replBatchLimitOperations.get());
    double rate = context.applyRate();
    if (rate == Double.POSITIVE_INFINITY) {
      return max;
    }
    long now = context.nowNanos();
    double burst = Math.max(1, rate / MIN);
    allowed = Math.min(burst, allowed + (now - allowedAtNanos) / NANOS * rate);
    allowedAtNanos = now;
    int portion = (int) Math.min(max, allowed);
    allowed -= portion;
    return portion;
  }
}
