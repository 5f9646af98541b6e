// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import io.tapdb.harness.load.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.bson.Document;

/**
 * The ratio of two costs that are measured in turns, so that other changes on the machine affect
 * both alike: the median of the ratios of all pairs, and how sure it is.
 */
public final class PairedRatio {
  private final List<Double> ratios = new ArrayList<>();

  /** Adds the costs of two adjacent intervals. */
  public void add(double cost, double comparedWith) {
    ratios.add(cost / comparedWith);
  }

  /** The value at this rank, between neighbours where it is not whole. */
  private double at(double rank) {
    List<Double> sorted = ratios.stream().sorted().toList();
    double within = Math.clamp(rank, 0, sorted.size() - 1.0);
    double below = sorted.get((int) within);
    return below + (within % 1) * (sorted.get((int) Math.ceil(within)) - below);
  }

  private double middle() {
    return (ratios.size() - 1) / 2.0;
  }

  /** The median. */
  public double median() {
    return ratios.isEmpty() ? Double.NaN : at(middle());
  }

  /** The lower end of the interval that contains the true median in 95 of 100 runs. */
  public double min() {
    return ratios.isEmpty() ? Double.NEGATIVE_INFINITY : at(middle() - Math.sqrt(ratios.size()));
  }

  /** The upper end of that interval. */
  public double max() {
    return ratios.isEmpty() ? Double.POSITIVE_INFINITY : at(middle() + Math.sqrt(ratios.size()));
  }

  /**
   * Compares the median with the highest ratio that is wanted. A miss counts only if it stands out
   * of the noise.
   */
  public void judgeAtMost(Targets targets, String target, double bound) {
    String wanted = String.format(Locale.ROOT, "at most %.2f", bound);
    if (median() <= bound || min() > bound) {
      targets.judge(target, wanted, median() <= bound, toString());
    } else {
      targets.inconclusive(target, wanted, this + "; run more pairs");
    }
  }

  /** Compares the median with the lowest ratio that is wanted, in the same way. */
  public void judgeAtLeast(Targets targets, String target, double bound) {
    String wanted = String.format(Locale.ROOT, "at least %.2f", bound);
    if (median() >= bound || max() < bound) {
      targets.judge(target, wanted, median() >= bound, toString());
    } else {
      targets.inconclusive(target, wanted, this + "; run more pairs");
    }
  }

  /** The result as a finding of a report. */
  public Document toDocument(String name) {
    return new Document("name", name)
        .append("ratio", median())
        .append("from", min())
        .append("to", max())
        .append("pairs", ratios.size());
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%.3f (%.3f to %.3f, %d pairs)", median(), min(), max(), ratios.size());
  }
}
