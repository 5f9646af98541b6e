// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Acknowledgements that wait until an entry is durable: callbacks in a queue, released by progress,
 * so that no thread blocks.
 *
 * <p>They arrive almost in oplog order. One that arrives out of order is released with those before
 * it, at most one fsync too late. Thread-safe.
 */
public final class DurableWaiters {
  private record Waiter(OpTime at, Runnable acknowledge) {}

  private final Queue<Waiter> waiters = new ArrayDeque<>();
  private final AtomicLong finished;
  private OpTime durable;

  public DurableWaiters(OpTime durable) {
    this.durable = durable;
    this.finished = new AtomicLong(durable.timestamp());
  }

  /** The timestamp of the newest entry that is durable, or was acknowledged without that. */
  public long finished() {
    return finished.get();
  }

  /** Notes that an entry is durable, or is about to be acknowledged. */
  public void finish(OpTime at) {
    long known = finished.get();
    while (Long.compareUnsigned(at.timestamp(), known) > 0
        && !finished.compareAndSet(known, at.timestamp())) {
      known = finished.get();
    }
  }

  /**
   * Runs the acknowledgement once the oplog is durable up to that entry: at once, if it is already.
   */
  public void await(OpTime at, Runnable acknowledge) {
    synchronized (this) {
      if (Long.compareUnsigned(at.timestamp(), durable.timestamp()) > 0) {
        waiters.add(new Waiter(at, acknowledge));
        return;
      }
    }
    acknowledge.run();
  }

  /** Removes an acknowledgement that is no longer needed. */
  public synchronized void forget(Runnable acknowledge) {
    waiters.removeIf(waiter -> waiter.acknowledge() == acknowledge);
  }

  /** Starts again with another oplog; waiters of the previous one have already failed. */
  public synchronized void restart(OpTime at) {
    durable = at;
    finished.set(at.timestamp());
  }

  /** Sets how far the oplog is durable, and runs the acknowledgements that this releases. */
  public void advance(OpTime to) {
    finish(to);
    List<Waiter> released = new ArrayList<>();
    synchronized (this) {
      durable = to;
      while (!waiters.isEmpty()
          && Long.compareUnsigned(waiters.peek().at().timestamp(), to.timestamp()) <= 0) {
        released.add(waiters.remove());
      }
    }
    for (Waiter waiter : released) {
      waiter.acknowledge().run();
    }
  }

  public synchronized int size() {
    return waiters.size();
  }
}
