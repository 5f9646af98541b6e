// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.testkit.Mutant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Plays the ordinary lives, seed after seed, on a product with a planted fault. */
final class MutantLives {
  private static final int MAX_LIVES = 40;
  private static final Set<Long> PASS_WITHOUT_FAULT = ConcurrentHashMap.newKeySet();

  private final List<Enum<?>> needed;
  private final long firstSeed;

  private MutantLives(List<Enum<?>> needed, long firstSeed) {
    this.needed = needed;
    this.firstSeed = firstSeed;
  }

  /** Saves the time of lives that have not drawn these features and faults. */
  static MutantLives with(Enum<?>... needed) {
    return new MutantLives(List.of(needed), 1);
  }

  /**
   * Begins with the seed that found the fault last. A change of the product may move it to another
   * seed, which the output names.
   */
  MutantLives from(long seed) {
    return new MutantLives(needed, seed);
  }

  /**
   * Requires that the first life that fails names one of these guarantees, and passes without the
   * fault.
   */
  void assertFound(Mutant mutant, Guarantee... expected) {
    String names = Arrays.stream(expected).map(Enum::name).collect(Collectors.joining("|"));
    LongConsumer faulty = mutant.create(LongConsumer.class, Player.class);
    for (long seed :
        LongStream.iterate(firstSeed, each -> each + 1)
            .filter(this::hasNeeded)
            .limit(MAX_LIVES)
            .toArray()) {
      Throwable found = catchThrowable(() -> faulty.accept(seed));
      if (found != null) {
        System.out.println("sim: found " + found.getMessage());
        assertThat(found).hasMessageFindingMatch(" ms: (" + names + "): ");
        if (!PASS_WITHOUT_FAULT.contains(seed)) {
          new Player().accept(seed);
          PASS_WITHOUT_FAULT.add(seed);
        }
        return;
      }
    }
    throw new AssertionError("none of " + MAX_LIVES + " lives has found the fault");
  }

  private boolean hasNeeded(long seed) {
    LifePlan plan = LifePlan.draw(seed);
    Set<Enum<?>> drawn = new HashSet<>(plan.features());
    drawn.addAll(plan.faults());
    return drawn.containsAll(needed);
  }

  private static final class Player implements LongConsumer {
    @Override
    public void accept(long seed) {
      Life.play(LifePlan.draw(seed), line -> {});
    }
  }
}
