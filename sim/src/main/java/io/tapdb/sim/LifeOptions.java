// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim;

import io.tapdb.sim.life.Life;
import io.tapdb.sim.life.LifePlan;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.PairCoverage;
import io.tapdb.sim.set.FaultKind;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options of {@code tapdb sim --life}, and the pairs that its seeds have reached. */
final class LifeOptions {
  @Option(
      names = "--life",
      required = true,
      description =
          "plays months in the life of a set; the seed draws its members, features and faults")
  boolean life;

  @Option(
      names = "--features",
      split = ",",
      paramLabel = "NAME",
      description = "replaces the features of a life: ${COMPLETION-CANDIDATES}")
  private Set<Feature> features;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "NAME",
      description = "replaces the faults of a life: ${COMPLETION-CANDIDATES}")
  private Set<FaultKind> faults;

  @Option(names = "--no-faults", description = "plays a life without faults")
  private boolean isFaultless;

  @Option(
      names = "--pairs",
      description = "reports which pairs of feature and fault the lives have reached")
  private boolean reportsPairs;

  private final PairCoverage pairs = new PairCoverage();

  /** Plays a life of that many days, or of the default for 0, and returns its summary. */
  String play(long seed, int days, Consumer<String> log) {
    LifePlan plan = LifePlan.draw(seed);
    if (days > 0) {
      plan = plan.withDays(days);
    }
    if (features != null) {
      plan = plan.withFeatures(features);
    }
    if (isFaultless) {
      plan = plan.withFaults(Set.of());
    } else if (faults != null) {
      plan = plan.withFaults(faults);
    }
    Life.Outcome outcome = Life.play(plan, log);
    pairs.add(outcome.pairs());
    return outcome.summary();
  }

  /** The report of all lives so far, if it was asked for. */
  Optional<String> report() {
    return reportsPairs ? Optional.of(pairs.report()) : Optional.empty();
  }
}
