// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import picocli.CommandLine.Option;

/** The options that say how much data there is, and how long and how often rows are measured. */
final class Settings {
  private static final int MAX_ROUNDS = 3;

  @Option(
      names = "--scale",
      description =
          "factor for the number of documents; below 1, big may fit the caches (default: 1)")
  private double scale = 1;

  @Option(
      names = "--warm-up",
      description = "seconds of each operation that do not count (default: 5)")
  private double warmUp = 5;

  @Option(
      names = "--first-warm-up",
      description = "at least so many of those seconds in the first row on the same servers")
  private double firstWarmUp;

  @Option(
      names = "--their-warm-up",
      description = "at most so many of those seconds for MongoDB, which compiles nothing")
  private double theirWarmUp = Double.MAX_VALUE;

  @Option(
      names = "--pairs",
      description =
          "pairs of intervals that are compared; at most 3 of loads, builds, starts and failovers (default: 5)")
  private int pairs = 5;

  @Option(names = "--seconds", description = "least length of an interval (default: 2)")
  private double seconds = 2;

  @Option(
      names = "--young-seconds",
      description = "for which new servers and new primaries are measured (default: 5)")
  private double youngSeconds = 5;

  @Option(
      names = "--life-warm-up",
      description = "seconds of full load before the life of a set is measured (default: 45)")
  private double lifeWarmUp = 45;

  @Option(
      names = "--queue-minutes",
      description = "that each side works the queue before its late row (default: 10)")
  private double queueMinutes = 10;

  /**
   * How a row takes its turns.
   *
   * @param warmUp seconds of a first turn that does not count; with 0 there is none
   * @param isFixed whether that turn is part of what the row measures, and so the same for all
   */
  record Pace(double warmUp, boolean isFixed, double seconds, int turns) {}

  double scale() {
    return scale;
  }

  int scaled(int count) {
    return (int) Math.max(1, Math.round(count * scale));
  }

  /** How long a side warms up for a row. */
  double warmUp(Side side, Pace pace, boolean isFirst) {
    if (pace.isFixed()) {
      return pace.warmUp();
    }
    double wanted = Math.max(pace.warmUp(), isFirst ? firstWarmUp : 0);
    return side.name().equals(Side.THEIRS) ? Math.min(theirWarmUp, wanted) : wanted;
  }

  double lifeWarmUp() {
    return lifeWarmUp;
  }

  double queueSeconds() {
    return queueMinutes * 60;
  }

  /** For an operation that is repeated throughout a turn. */
  Pace steady() {
    return new Pace(warmUp, false, seconds, pairs);
  }

  Pace steadyAfter(double warmUpSeconds) {
    return new Pace(warmUpSeconds, true, seconds, pairs);
  }

  /** For work that takes as long as it takes. */
  Pace tasks() {
    return new Pace(0, true, seconds, Math.min(pairs, MAX_ROUNDS));
  }

  Pace young() {
    return new Pace(0, true, youngSeconds, tasks().turns());
  }

  /** For what cannot be repeated, or would take too long. */
  Pace once() {
    return new Pace(0, true, 0, 1);
  }
}
