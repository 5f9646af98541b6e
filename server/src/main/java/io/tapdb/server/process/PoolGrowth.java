// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import java.util.function.BooleanSupplier;

/**
 * Decides how many threads a pool has during one stretch in which tasks wait for it. Threads that
 * only compete for processors would take them from the event loops, so the pool grows for two
 * reasons alone: its tasks are long ones, or they leave processors idle, as when they read from
 * disk. One thread at a time uses this.
 */
final class PoolGrowth {
  /** How often {@link #next} is to be called. */
  static final int LOOK_MILLIS = 10;

  /**
   * A task that has run for so many looks in a pool that has not grown is a long one. Copying the
   * largest document takes fewer, and a pause of the garbage collector counts as one.
   */
  private static final int LOOKS_OF_LONG_TASK = 10;

  /** The system counts the time of processors in steps of 10 ms. */
  static final int LOOKS_FOR_IDLENESS = 10;

  /**
   * The numbers of threads of a pool.
   *
   * @param first before it grows
   * @param forWaiting the most for tasks that leave processors idle
   * @param max the most beside long tasks
   */
  record Sizes(int first, int forWaiting, int max) {}

  private final Sizes sizes;
  private final BooleanSupplier wereIdle;
  private int size;

  /** The size that idle processors have allowed. */
  private int min;

  private int looks;
  private int looksWithoutEnd;
  private long endedBefore;

  /**
   * Begins a stretch.
   *
   * @param wereIdle whether processors had time to spare since it was last asked
   * @param ended the number of tasks that have ended so far
   */
  PoolGrowth(Sizes sizes, BooleanSupplier wereIdle, long ended) {
    this.sizes = sizes;
    this.wereIdle = wereIdle;
    this.size = sizes.first();
    this.min = size;
    this.endedBefore = ended;
  }

  /**
   * For how many looks a long task has run. Threads that share processors make each other slow,
   * which must not call for yet more.
   */
  int looksOfLongTask() {
    return LOOKS_OF_LONG_TASK * size / min;
  }

  /** The size from now on, given the tasks that have ended, that run or wait, and that are long. */
  int next(long ended, long pending, int longTasks) {
    looksWithoutEnd = ended == endedBefore ? looksWithoutEnd + 1 : 0;
    // threads that were added for tasks which then end are not needed
    size = (int) Math.max(min, size - (ended - endedBefore));
    endedBefore = ended;
    boolean asks = size < sizes.forWaiting() && looks++ % LOOKS_FOR_IDLENESS == 0;
    // the first answer is about the time before this stretch
    boolean idle = asks && wereIdle.getAsBoolean() && looks > 1;
    if (pending > size && looksWithoutEnd >= looksOfLongTask()) {
      looksWithoutEnd = 0;
      size = Math.min(2 * size, sizes.max());
    } else if (pending > size && idle) {
      size = Math.min(2 * size, sizes.forWaiting());
      min = size;
    }
    size = Math.clamp((long) sizes.first() + longTasks, size, sizes.max());
    return size;
  }
}
