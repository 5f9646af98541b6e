// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.Deque;

/** The long writes that are committed but not yet on a majority's disks. Not thread-safe. */
public final class SyncBacklog {
  /** The base delay is measured anew after this time, since the majority may have moved. */
  private static final long BASE_LIFETIME_MILLIS = 10_000;

  private record Write(OpTime last, long atMillis) {}

  private final Deque<Write> writes = new ArrayDeque<>();
  private long baseMillis;
  private long baseExpiresMillis = Long.MIN_VALUE;

  /** Notes a commit, unless the majority lags: the backlog would then grow without a bound. */
  public void committed(OpTime last, long nowMillis) {
    if (!AdmissionPolicy.isLagging(age(nowMillis))) {
      writes.add(new Write(last, nowMillis));
    }
  }

  /** Forgets the writes up to that entry. */
  public void synced(OpTime stable, long nowMillis) {
    while (!writes.isEmpty() && !writes.element().last().isAfter(stable)) {
      long delay = age(nowMillis);
      writes.remove();
      if (delay <= baseMillis || nowMillis >= baseExpiresMillis) {
        baseMillis = delay;
        baseExpiresMillis = nowMillis + BASE_LIFETIME_MILLIS;
      }
    }
  }

  /** Whether the next long write has to wait. */
  public boolean isFull(long nowMillis) {
    return AdmissionPolicy.awaitsSync(age(nowMillis), baseMillis);
  }

  public boolean isEmpty() {
    return writes.isEmpty();
  }

  /** The wall clock may have been set back. */
  private long age(long nowMillis) {
    return writes.isEmpty() ? 0 : Math.abs(nowMillis - writes.element().atMillis());
  }
}
