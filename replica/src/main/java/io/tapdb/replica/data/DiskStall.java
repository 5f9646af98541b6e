// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.Engine;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodeClock;

/** Measures for how long writes have waited for the disk while none got there. Thread-safe. */
public final class DiskStall {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Engine engine;
  private final Oplog oplog;
  private final NodeClock clock;

  /** The newest durable entry since writes began to wait; null while none waits. */
  private OpTime waitingAt;

  private long sinceNanos;
  private volatile long millis;

  DiskStall(Engine engine, Oplog oplog, NodeClock clock) {
    this.engine = engine;
    this.oplog = oplog;
    this.clock = clock;
  }

  /** Takes a new look; the node does that several times a second. */
  public synchronized void look() {
    OpTime durable = oplog.durable();
    boolean waits = oplog.last().isAfter(durable) || engine.maintenance().waitsForRoom();
    long now = clock.nanos();
    if (!waits || !durable.equals(waitingAt)) {
      waitingAt = waits ? durable : null;
      sinceNanos = now;
    }
    millis = (now - sinceNanos) / NANOS_PER_MILLI;
  }

  /** How long that had lasted at the last look. */
  public long millis() {
    return millis;
  }
}
