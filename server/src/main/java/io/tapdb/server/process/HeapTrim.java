// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

/**
 * Decides when to collect the whole heap although it has room. By itself, the serial collector lets
 * garbage fill the old generation first, so a node would keep its largest heap whatever its data
 * need. Under a heavy load the heap still grows, since pauses are rationed. Nor does it shrink
 * then: touching the returned memory again would cost more than the collection.
 */
final class HeapTrim {
  /** Less is not worth a pause. */
  static final long MIN_GROWTH = 192L << 20;

  /** A full collection is followed by so many times its length without a trim. */
  static final int REST = 100;

  /** Growth by so much within {@link #BUSY_MILLIS} is a heavy load, for as long again. */
  static final long BUSY_GROWTH = 32L << 20;

  static final long BUSY_MILLIS = 8000;

  private final boolean shrinksAtOnce;
  private long pausedMillis;
  private long restsUntil;
  private long busyUntil;

  /** The use from which growth is measured, and its time. */
  private long markBytes;

  private long markMillis;

  /** Whether the last full collection was not allowed to shrink the heap. */
  private boolean keptSize;

  private boolean busy;

  /**
   * The state of the old generation.
   *
   * @param initialBytes the size below which it does not shrink
   * @param liveBytes what the last full collection left; 0 before the first
   * @param pausedMillis the length of all full collections so far
   */
  record Old(
      long initialBytes, long liveBytes, long usedBytes, long committedBytes, long pausedMillis) {}

  /**
   * Begins with a calm node.
   *
   * @param shrinksAtOnce false if the collector shrinks the heap in steps; keeping the size would
   *     then only reset them
   */
  HeapTrim(boolean shrinksAtOnce) {
    this.shrinksAtOnce = shrinksAtOnce;
  }

  /** Must be asked often, because a collection is taken to have ended when it is noticed. */
  boolean isDue(Old old, long uptimeMillis) {
    if (old.pausedMillis() != pausedMillis) {
      restsUntil = uptimeMillis + REST * (old.pausedMillis() - pausedMillis);
      pausedMillis = old.pausedMillis();
      keptSize = busy;
    }
    noteUse(old.usedBytes(), uptimeMillis);
    long needed = Math.max(old.liveBytes(), old.initialBytes());
    long worthwhile = Math.max(MIN_GROWTH, old.liveBytes() / 2);
    return (uptimeMillis >= restsUntil && old.usedBytes() - needed >= worthwhile)
        || (keptSize && !busy && old.committedBytes() - needed >= worthwhile);
  }

  /** Whether full collections should keep the size of the heap until the next {@link #isDue}. */
  boolean isBusy() {
    return busy;
  }

  private void noteUse(long usedBytes, long uptimeMillis) {
    markBytes = Math.min(markBytes, usedBytes);
    boolean hasGrown = usedBytes - markBytes >= BUSY_GROWTH;
    if (hasGrown) {
      busyUntil = uptimeMillis + BUSY_MILLIS;
    }
    if (hasGrown || uptimeMillis - markMillis >= BUSY_MILLIS) {
      markBytes = usedBytes;
      markMillis = uptimeMillis;
    }
    busy = shrinksAtOnce && uptimeMillis < busyUntil;
  }
}
