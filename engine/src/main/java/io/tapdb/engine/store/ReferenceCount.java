// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.Invariant;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/** Counts the references to a resource, which is freed with the last one. It begins with none. */
final class ReferenceCount {
  private static final Invariant NEVER_NEGATIVE =
      new Invariant("a reference count never falls below zero");
  private static final Invariant NEVER_REVIVES =
      new Invariant("what has been freed is never referenced again");
  private static final AtomicIntegerFieldUpdater<ReferenceCount> COUNT =
      AtomicIntegerFieldUpdater.newUpdater(ReferenceCount.class, "count");

  private volatile int count;
  private volatile boolean freed;

  /** Adds the first reference, or one while another is certain to be held. */
  void retain() {
    if (Invariant.THOROUGH && freed) {
      throw NEVER_REVIVES.violated("a new reference after the last was released");
    }
    COUNT.incrementAndGet(this);
  }

  /** Adds a reference; false if the last one was already released. */
  boolean tryRetain() {
    for (int now = count; now > 0; now = count) {
      if (COUNT.compareAndSet(this, now, now + 1)) {
        return true;
      }
    }
    return false;
  }

  /** Removes a reference; true if it was the last, so that the caller has to free the resource. */
  boolean release() {
    int left = COUNT.decrementAndGet(this);
    if (Invariant.THOROUGH && left < 0) {
      throw NEVER_NEGATIVE.violated("%d references", left);
    }
    if (left == 0) {
      freed = true;
    }
    return left == 0;
  }

  /** Whether the last reference has been released. */
  boolean isFreed() {
    return freed;
  }

  int get() {
    return count;
  }
}
