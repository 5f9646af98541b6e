// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

/**
 * The shape of a line, which is the same in both directions.
 *
 * @param megabits a second, of IP packets; 0 for no limit
 * @param loss the share of packets that are lost
 */
public record Line(double megabits, int roundTripMillis, double loss) {
  public static final Line PERFECT = new Line(0, 0, 0);

  /** Drops everything, and tells nobody. */
  public static final Line DEAD = new Line(0, 0, 1);

  /** A packet that would have to wait longer for its turn is dropped. */
  public static final int QUEUE_MILLIS = 100;

  public static Line of(double megabits) {
    return new Line(megabits, 0, 0);
  }

  public double bytesPerSecond() {
    return megabits * 1e6 / 8;
  }
}
