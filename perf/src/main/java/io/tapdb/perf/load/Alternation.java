// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measurements that take turns, so that changes in the speed of the machine affect all alike. Every
 * other round has the reverse order.
 */
public final class Alternation {
  private final Map<String, Turn> turns = new LinkedHashMap<>();
  private final Map<String, List<Double>> values = new LinkedHashMap<>();

  /** One turn of a side, which results in a rate or a time. */
  @FunctionalInterface
  public interface Turn {
    double measure() throws IOException, InterruptedException;
  }

  /** Adds a side. */
  public Alternation with(String side, Turn turn) {
    turns.put(side, turn);
    return this;
  }

  /** Gives each side this many turns. */
  public Alternation run(int rounds) throws IOException, InterruptedException {
    List<String> sides = List.copyOf(turns.keySet());
    for (int round = 0; round < rounds; round++) {
      for (String side : round % 2 == 0 ? sides : sides.reversed()) {
        add(side, turns.get(side).measure());
      }
    }
    return this;
  }

  /** Adds a value that was measured in another way, such as a second result of a turn. */
  public void add(String side, double value) {
    values.computeIfAbsent(side, unused -> new ArrayList<>()).add(value);
  }

  /** Whether the side has been measured. */
  public boolean has(String side) {
    return values.containsKey(side);
  }

  /** The sides that have been measured, in the order of their first values. */
  public List<String> sides() {
    return List.copyOf(values.keySet());
  }

  public double median(String side) {
    List<Double> sorted = values.get(side).stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  /** The values of one side divided by those of another, round by round. */
  public PairedRatio ratio(String side, String comparedWith) {
    return ratio(values.get(side), values.get(comparedWith));
  }

  /** The values of a side divided by its own in other turns, round by round. */
  public PairedRatio ratioTo(Alternation other, String side) {
    return ratio(values.get(side), other.values.get(side));
  }

  private static PairedRatio ratio(List<Double> dividends, List<Double> divisors) {
    PairedRatio ratio = new PairedRatio();
    for (int round = 0; round < dividends.size(); round++) {
      ratio.add(dividends.get(round), divisors.get(round));
    }
    return ratio;
  }
}
