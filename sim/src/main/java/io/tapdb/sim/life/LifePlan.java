// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.sim.set.World;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * What a life consists of. A seed draws only some features and faults, as in swarm testing: with
 * all of them, frequent events such as restarts would keep rare states from building up.
 *
 * @param days how many days are played; those between them are skipped
 */
public record LifePlan(long seed, int days, Set<Feature> features, Set<FaultKind> faults) {
  /** The default of {@link #days}. */
  public static final int DAYS = 12;

  /** A feature that is added here leaves all else that a seed draws as it is. */
  private static final EnumSet<Feature> DRAWN_LAST = EnumSet.of(Feature.DISCONNECTS, Feature.UNDO);

  /** Adds the features that every life has, and those that the others depend on. */
  public LifePlan {
    Set<Feature> all = EnumSet.of(Feature.MAJORITY_WRITES, Feature.ADVICE);
    all.addAll(features);
    if (all.contains(Feature.OPLOG_ARCHIVE) || all.contains(Feature.RESTORES)) {
      all.add(Feature.BACKUPS);
    }
    features = Collections.unmodifiableSet(all);
    faults = Collections.unmodifiableSet(new TreeSet<>(faults));
  }

  /** The life of a seed. */
  public static LifePlan draw(long seed) {
    RandomGenerator random = World.random(seed);
    double ofFeatures = random.nextDouble(0.25, 0.75);
    double ofFaults = random.nextDouble(0.15, 0.6);
    Set<Feature> features =
        subset(EnumSet.complementOf(DRAWN_LAST), feature -> chance(feature, ofFeatures), random);
    Set<FaultKind> faults = subset(EnumSet.allOf(FaultKind.class), fault -> ofFaults, random);
    features.addAll(subset(DRAWN_LAST, feature -> ofFeatures, random));
    return new LifePlan(seed, DAYS, features, faults);
  }

  private static double chance(Feature feature, double usual) {
    return switch (feature) {
      // on by default, so few sets lack them
      case SCRUBS, COMPARISONS, HEALING -> 0.9;
      // these double the cost of a life
      case STANDBY, AUTH -> usual / 2;
      default -> usual;
    };
  }

  private static <E extends Enum<E>> Set<E> subset(
      EnumSet<E> all, ToDoubleFunction<E> chance, RandomGenerator random) {
    Set<E> drawn = EnumSet.copyOf(all);
    drawn.removeIf(each -> random.nextDouble() >= chance.applyAsDouble(each));
    return drawn;
  }

  public LifePlan withDays(int count) {
    return new LifePlan(seed, count, features, faults);
  }

  public LifePlan withFeatures(Set<Feature> others) {
    return new LifePlan(seed, days, others, faults);
  }

  public LifePlan withFaults(Set<FaultKind> others) {
    return new LifePlan(seed, days, features, others);
  }

  /** The options of {@code tapdb sim}, besides the seed, that play this life. */
  String options() {
    LifePlan drawn = draw(seed);
    String ofFaults = faults.isEmpty() ? " --no-faults" : " --faults " + names(faults);
    return "--life"
        + (days == drawn.days ? "" : " --steps " + days)
        + (features.equals(drawn.features) ? "" : " --features " + names(features))
        + (faults.equals(drawn.faults) ? "" : ofFaults);
  }

  @Override
  public String toString() {
    return "features " + names(features) + "; faults " + names(faults);
  }

  private static String names(Set<? extends Enum<?>> values) {
    return values.stream()
        .map(Enum::name)
        .collect(Collectors.joining(","))
        .toLowerCase(Locale.ROOT);
  }
}
