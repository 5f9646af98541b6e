// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

/**
 * Decides when to collect the whole heap although it has room. By itself, the serial collector lets
 * garbage fill the old generation first, so a node would keep its largest heap whatever its data
 * need. Under a heavy load the heap still grows, since pauses are rationed.
 */
final class HeapTrim {
  /** Less is not worth a pause. */
  static final long MIN_GROWTH = 192L << 20;

  /** A full collection is followed by so many times its length without a trim. */
  static final int REST = 100;

  private long pausedMillis;
  private long restsUntil;

  /**
   * The state of the old generation.
   *
   * @param initialBytes the size below which it does not shrink
   * @param liveBytes what the last full collection left; 0 before the first
   * @param pausedMillis the length of all full collections so far
   */
  record Old(long initialBytes, long liveBytes, long usedBytes, long pausedMillis) {}

  /** Must be asked often, because a collection is taken to have ended when it is noticed. */
  boolean isDue(Old old, long uptimeMillis) {
    if (old.pausedMillis() != pausedMillis) {
      restsUntil = uptimeMillis + REST * (old.pausedMillis() - pausedMillis);
      pausedMillis = old.pausedMillis();
    }
    long growth = old.usedBytes() - Math.max(old.liveBytes(), old.initialBytes());
    return uptimeMillis >= restsUntil && growth >= Math.max(MIN_GROWTH, old.liveBytes() / 2);
  }
}
