// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.load.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the cost of a feature that can be switched on and off under load. Short intervals with
 * and without it alternate, so that other changes on the machine affect both alike.
 */
public final class OnOffComparison {
  /** Delay after switching before an interval counts, for features that switch immediately. */
  private static final double AT_ONCE_SECONDS = 0.15;

  /**
   * Fraction of the intervals trimmed at either end, because a flush or a GC pause may fall into
   * them.
   */
  private static final double LEFT_OUT = 0.2;

  /** Number of standard errors on either side that the reported margin covers. */
  private static final double SURE = 2;

  /** With a larger margin of error the run is inconclusive. */
  private static final double MAX_DOUBT_PERCENT = 2;

  private final double takeEffectSeconds;
  private final List<Double> costs = new ArrayList<>();
  private double with;
  private double without;

  /** For a feature that switches immediately. */
  public OnOffComparison() {
    this(AT_ONCE_SECONDS);
  }

  /** For a feature that takes this long to switch completely. */
  public OnOffComparison(double takeEffectSeconds) {
    this.takeEffectSeconds = takeEffectSeconds;
  }

  /** Switches the feature on or off. */
  @FunctionalInterface
  public interface Switch {
    void set(boolean on);
  }

  /** Measures this many pairs of intervals, one with the feature and one without. */
  public OnOffComparison measure(BusyClients clients, int pairs, double seconds, Switch what) {
    for (int pair = 0; pair < pairs; pair++) {
      // alternating order, because the load may slow down or speed up continuously
      boolean first = pair % 2 == 0;
      double one = spell(clients, seconds, what, first);
      double other = spell(clients, seconds, what, !first);
      add(first ? one : other, first ? other : one);
    }
    return this;
  }

  private double spell(BusyClients clients, double seconds, Switch what, boolean on) {
    what.set(on);
    clients.runFor(takeEffectSeconds);
    return clients.rate(seconds);
  }

  /** Adds the throughput of two adjacent intervals. */
  void add(double rateWith, double rateWithout) {
    costs.add(100 * (1 - rateWith / rateWithout));
    with += rateWith;
    without += rateWithout;
  }

  private List<Double> kept() {
    int out = (int) (costs.size() * LEFT_OUT);
    return costs.stream().sorted().toList().subList(out, costs.size() - out);
  }

  /** The cost in per cent of the throughput. */
  public double costPercent() {
    return kept().stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
  }

  /**
   * The margin of error on either side. Trimmed intervals count like the most extreme ones that are
   * kept.
   */
  double marginPercent() {
    List<Double> kept = kept();
    if (kept.size() < 2) {
      return Double.POSITIVE_INFINITY;
    }
    double mean = costPercent();
    int out = (costs.size() - kept.size()) / 2;
    double squares = out * (square(kept.getFirst() - mean) + square(kept.getLast() - mean));
    for (double each : kept) {
      squares += square(each - mean);
    }
    double deviation = Math.sqrt(squares / (costs.size() - 1));
    return SURE * deviation / ((1 - 2.0 * out / costs.size()) * Math.sqrt(costs.size()));
  }

  private static double square(double value) {
    return value * value;
  }

  /** Compares the cost with its target, if the load was steady enough. */
  public void judge(Targets targets, String target, double bound) {
    double cost = costPercent();
    double doubt = marginPercent();
    boolean met = cost < bound && (doubt <= MAX_DOUBT_PERCENT || cost + doubt < bound);
    boolean missed = cost - doubt >= bound;
    if (met || missed) {
      targets.below(target, bound, cost, " %");
    } else {
      String found = String.format(Locale.ROOT, "%.1f %%, give or take %.1f", cost, doubt);
      String wanted = String.format(Locale.ROOT, "below %.0f %%", bound);
      targets.inconclusive(target, wanted, found + "; run more pairs");
    }
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%,.0f/s with, %,.0f/s without: costs %.1f %%, give or take %.1f",
        with / costs.size(),
        without / costs.size(),
        costPercent(),
        marginPercent());
  }
}
