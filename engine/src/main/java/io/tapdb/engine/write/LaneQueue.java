// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The pending work of a lane, in order, and which thread does it: the one that increments the
 * number of pending items from zero. That thread owns the lane until nothing is left, or until the
 * first item has to wait; then nobody owns it, and {@link #resume} gives it to its caller.
 *
 * <p>{@link #add}, {@link #resume} and {@link #failKilledWrites} are for any thread, the rest for
 * the lane's owner.
 */
final class LaneQueue {
  private final Admission admission;
  private final Queue<LaneItem> items = new ConcurrentLinkedQueue<>();
  private final AtomicInteger left = new AtomicInteger();
  private final AtomicBoolean stalled = new AtomicBoolean();

  LaneQueue(Admission admission) {
    this.admission = admission;
  }

  /** Adds an item; true if the caller now owns the lane. */
  boolean add(LaneItem item) {
    items.add(item);
    return left.getAndIncrement() == 0;
  }

  /** True if the lane had stopped because an item had to wait, and the caller now owns it. */
  boolean resume() {
    return stalled.compareAndSet(true, false);
  }

  /** Whether the lane has stopped because an item has to wait. */
  boolean isStalled() {
    return stalled.get();
  }

  /** The item that is next, which must exist. */
  LaneItem first() {
    return items.element();
  }

  /**
   * Takes the next item, which must exist, or returns null if it has to wait; then the lane is
   * released. A batch stays in the queue until it has {@link #passed}.
   */
  LaneItem next() {
    while (true) {
      LaneItem item = items.peek();
      if (!admission.mustWait(item)) {
        return item instanceof OplogBatch ? item : items.remove();
      }
      stalled.set(true);
      if (admission.mustWait(item) || !stalled.compareAndSet(true, false)) {
        return null;
      }
      // There was room again between the check and the mark, and this thread owns the lane again.
      // Others may have continued and stopped meanwhile, so another item may be first now.
    }
  }

  /** Removes a batch from the queue if all of it is done. */
  boolean passed(OplogBatch batch) {
    if (batch.isDone()) {
      items.remove();
      return true;
    }
    return false;
  }

  /** Counts an item as done; true if there are more, otherwise the lane is released. */
  boolean done() {
    return left.decrementAndGet() > 0;
  }

  /** Ends waiting writes whose requests have been killed. */
  void failKilledWrites() {
    if (stalled.get()) {
      for (LaneItem item : items) {
        item.endIfStopped();
      }
    }
  }
}
