// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Runs a property with many seeds; a failure names the seed that repeats it. */
public final class Seeds {
  private static final long DEFAULT = 20_261_120;

  /** A property over one source of randomness. */
  public interface Property {
    void check(RandomGenerator random) throws Exception;
  }

  private Seeds() {}

  /** For one long run: the seed given with {@code -Dseed=N}, or always the same one. */
  public static RandomGenerator random() {
    return random(Long.getLong("seed", DEFAULT));
  }

  public static RandomGenerator random(long seed) {
    return RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
  }

  /** Checks seeds 1 to count (or to {@code -Dseeds=N}), or only the one of {@code -Dseed=N}. */
  public static void forEach(int count, Property property) {
    Long only = Long.getLong("seed");
    long last = only == null ? Long.getLong("seeds", count) : only;
    for (long seed = only == null ? 1 : only; seed <= last; seed++) {
      try {
        int earlierChecks = FinalChecks.count();
        property.check(random(seed));
        FinalChecks.runAfter(earlierChecks);
      } catch (Throwable failure) {
        throw new AssertionError("failed with -Dseed=" + seed + ": " + failure, failure);
      }
    }
  }

  /**
   * After {@link #forEach}: requires that more than {@code min} cases tested what matters, such as
   * filters that match something. Does nothing if {@code -Dseed} or {@code -Dseeds} chose the
   * cases.
   */
  public static void assertCovered(long cases, long min) {
    boolean areChosen = Long.getLong("seed") != null || Long.getLong("seeds") != null;
    if (!areChosen && cases <= min) {
      throw new AssertionError("only " + cases + " cases, not more than " + min + ", matter");
    }
  }
}
