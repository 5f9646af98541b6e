// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

/**
 * Some slow requests.
 *
 * @param wallNanos for how long at least one of them was in progress
 */
public record Delayed(long count, TimeSpent time, long wallNanos) {
  public static final Delayed NONE = new Delayed(0, TimeSpent.NONE, 0);

  /** These and others that were in progress at another time. */
  public Delayed plus(Delayed other) {
    return new Delayed(count + other.count, time.plus(other.time), wallNanos + other.wallNanos);
  }

  /** These and others that were in progress at the same time. */
  public Delayed beside(Delayed other) {
    return new Delayed(
        count + other.count, time.plus(other.time), Math.max(wallNanos, other.wallNanos));
  }

  public long meanNanos() {
    return time.totalNanos() / Math.max(1, count);
  }
}
