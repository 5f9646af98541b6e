// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.concurrent.atomic.LongAdder;

/** The demand on a node, and how often its long work has given way. Thread-safe. */
public final class AdmissionState {
  /** Requests come from all processors, so most of them must only read the shared fields. */
  private static final long RESOLUTION_NANOS = 10_000_000;

  /** How often long work had to wait for a slot. */
  public final LongAdder preemptions = new LongAdder();

  public final LongAdder preemptedNanos = new LongAdder();

  /** The plans that have taken turns in the commit lane. */
  public final LongAdder longWrites = new LongAdder();

  /** Those of them that had to wait, for another one or for the oplog. */
  public final LongAdder deferredWrites = new LongAdder();

  /** How often a task had to wait for room for a large buffer. */
  public final LongAdder bufferWaits = new LongAdder();

  private volatile long lastReadNanos;
  private volatile long lastWriteNanos;

  /** Begins without demand. */
  public AdmissionState(long nowNanos) {
    lastReadNanos = nowNanos - Long.MAX_VALUE / 2;
    lastWriteNanos = lastReadNanos;
  }

  /** Notes a short request. */
  public void served(boolean writes, long nowNanos) {
    if (writes && nowNanos - lastWriteNanos > RESOLUTION_NANOS) {
      lastWriteNanos = nowNanos;
    } else if (!writes && nowNanos - lastReadNanos > RESOLUTION_NANOS) {
      lastReadNanos = nowNanos;
    }
  }

  public Demand demand(long nowNanos) {
    return AdmissionPolicy.demand(nowNanos - lastReadNanos, nowNanos - lastWriteNanos);
  }
}
