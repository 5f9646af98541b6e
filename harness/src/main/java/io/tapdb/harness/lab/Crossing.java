// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import java.util.Map;

/**
 * How data have crossed a line.
 *
 * @param hasEnded false if the wait for it was given up
 * @param seconds from its cause to its end
 * @param flowingSeconds the part of those after its first 100 kB
 * @param received the bytes of all packets that have reached the far host meanwhile
 * @param needed the bytes of the documents
 * @param cores the CPU time of each process in a flowing second
 */
public record Crossing(
    boolean hasEnded,
    double seconds,
    double flowingSeconds,
    long received,
    long needed,
    Map<String, Double> cores) {
  /** The bytes received for each that was needed. */
  public double cost() {
    return received / (double) needed;
  }
}
