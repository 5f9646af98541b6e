// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all queries of a node share for large values that cannot be spilled, such as a
 * computed array or the result of a join. Queries take it through a {@link MemoryClaim}.
 * Thread-safe.
 */
public final class SharedMemory {
  /** For the node's internal work. */
  public static final SharedMemory UNLIMITED = new SharedMemory(Long.MAX_VALUE / 2);

  private final long capacity;
  private final AtomicLong used = new AtomicLong();

  public SharedMemory(long capacity) {
    this.capacity = capacity;
  }

  public long capacity() {
    return capacity;
  }

  public long used() {
    return used.get();
  }

  /** Takes this many bytes if they are free, or gives them back if negative. */
  boolean change(long bytes) {
    long before = used.getAndUpdate(now -> now + bytes > capacity ? now : now + bytes);
    return before + bytes <= capacity;
  }
}
