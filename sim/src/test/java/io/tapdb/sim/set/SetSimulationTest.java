// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.report.Violation;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Goal: a set keeps its guarantees under all faults, and recovers when they are healed. Method:
 * many seeds of sixty seconds of faults.
 */
class SetSimulationTest {
  private static final int FIRST_SEEDS = 2;
  private static final int SEEDS = 130;
  private static final int MIN_OPERATIONS = 100;
  private static final int MIN_FAULTS = 5;
  private static final int THREADS = 2;

  @Test
  void aSetKeepsItsPromises() throws Exception {
    List<Long> seeds = new ArrayList<>(seedsThatOnceFailed());
    LongStream.rangeClosed(1, FIRST_SEEDS).forEach(seeds::add);
    check(seeds);
  }

  @Test
  @Tag("full")
  void aSetKeepsThemInEverySituationThatTheSimulatorCanBringAbout() throws Exception {
    // about one seed in a hundred tears the end of an oplog
    LongStream tearing = LongStream.of(332, 356);
    Coverage total =
        check(LongStream.concat(LongStream.rangeClosed(1, SEEDS), tearing).boxed().toList());
    assertThat(total.missing(Coverage.Event.OF_SET)).as("what never happened").isEmpty();
  }

  private static Coverage check(List<Long> seeds) throws InterruptedException {
    Coverage total = new Coverage();
    for (SetSimulation.Outcome outcome : run(seeds, SetSimulationTest::settings)) {
      assertThat(outcome.millis()).isGreaterThanOrEqualTo(60_000);
      assertThat(outcome.faults()).as(outcome.summary()).isGreaterThanOrEqualTo(MIN_FAULTS);
      assertThat(outcome.coverage().of(Coverage.Event.OPERATION))
          .as(outcome.summary())
          .isGreaterThanOrEqualTo(MIN_OPERATIONS);
      total.add(outcome.coverage());
    }
    System.out.printf("sim: %d seeds of a set: %s%n", seeds.size(), total);
    return total;
  }

  @ParameterizedTest
  @Tag("full")
  @EnumSource(names = {"TWO_PRIMARIES", "RETURNING_PRIMARY"})
  void aSetKeepsThemWhileItsPrimaryIsReplacedAgainAndAgain(SetSimulation.Feature how)
      throws Exception {
    LongFunction<SetSimulation.Settings> replacing =
        seed -> SetSimulation.Settings.of(seed).with(how);
    assertThat(run(List.of(1L, 2L, 3L, 4L), replacing))
        .allSatisfy(outcome -> assertThat(outcome.faults()).isGreaterThanOrEqualTo(MIN_FAULTS));
  }

  @Test
  @Tag("full")
  void aTimeSeriesCollectionStaysEqualToAnOrdinaryOne() throws Exception {
    Coverage total = new Coverage();
    List<Long> seeds = LongStream.rangeClosed(1, Long.getLong("seeds", 4)).boxed().toList();
    run(seeds, seed -> settings(seed).with(SetSimulation.Feature.SERIES))
        .forEach(outcome -> total.add(outcome.coverage()));
    System.out.printf("sim: %d seeds with a time series: %s%n", seeds.size(), total);
    assertThat(
            total.missing(
                Set.of(
                    Coverage.Event.BLOCKS_COMPARED,
                    Coverage.Event.ROLLBACK,
                    Coverage.Event.POWER_LOSS)))
        .isEmpty();
  }

  @Test
  @Tag("release")
  void membersThatCompareTheirDataFindNoDifference() throws Exception {
    Coverage total = new Coverage();
    List<Long> seeds = LongStream.range(4, 4 + Long.getLong("seeds", 3)).boxed().toList();
    run(seeds, SetSimulationTest::comparing).forEach(outcome -> total.add(outcome.coverage()));
    System.out.printf("sim: %d seeds with comparisons: %s%n", seeds.size(), total);
    assertThat(total.missing(Set.of(Coverage.Event.MEMBERS_COMPARED, Coverage.Event.ROLLBACK)))
        .isEmpty();
  }

  private static SetSimulation.Settings comparing(long seed) {
    SetSimulation.Feature also =
        seed % 6 == 0 ? SetSimulation.Feature.LINKS : SetSimulation.Feature.SERIES;
    return settings(seed).with(SetSimulation.Feature.COMPARE).with(also);
  }

  @Test
  @Tag("full")
  void aSetHealsWithoutAnOperator() throws Exception {
    Coverage total = new Coverage();
    LongStream onceFailed = LongStream.of(34, 42, 60, 66, 100);
    List<Long> seeds =
        LongStream.concat(LongStream.rangeClosed(1, Long.getLong("seeds", 8)), onceFailed)
            .boxed()
            .toList();
    run(seeds, seed -> SetSimulation.Settings.of(seed).with(SetSimulation.Feature.DAMAGE))
        .forEach(outcome -> total.add(outcome.coverage()));
    System.out.printf("sim: %d seeds with damage: %s%n", seeds.size(), total);
    assertThat(total.missing(Coverage.Event.OF_DAMAGE)).isEmpty();
  }

  @Test
  @Tag("soak")
  void aSetHealsForAnHour() throws Exception {
    runForAnHour(seed -> SetSimulation.Settings.of(seed).with(SetSimulation.Feature.DAMAGE));
  }

  @Test
  @Tag("soak")
  void aSetKeepsItsPromisesForAnHour() throws Exception {
    runForAnHour(SetSimulationTest::settings);
  }

  static void runForAnHour(LongFunction<SetSimulation.Settings> settings)
      throws InterruptedException {
    long end = System.nanoTime() + Soak.searchTime().toNanos();
    int batch = Soak.scale(50, 10);
    Coverage total = new Coverage();
    long seed = 1_000_000;
    while (System.nanoTime() < end) {
      List<Long> next = new ArrayList<>();
      for (int i = 0; i < batch; i++) {
        next.add(++seed);
      }
      run(next, settings).forEach(outcome -> total.add(outcome.coverage()));
    }
    System.out.printf("sim: %d seeds of a set: %s%n", seed - 1_000_000, total);
  }

  static List<SetSimulation.Outcome> run(
      List<Long> seeds, LongFunction<SetSimulation.Settings> settings) throws InterruptedException {
    List<SetSimulation.Outcome> outcomes = new ArrayList<>();
    List<Violation> violations = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Future<SetSimulation.Outcome>> running =
          seeds.stream()
              .map(seed -> threads.submit(() -> SetSimulation.run(settings.apply(seed))))
              .toList();
      for (Future<SetSimulation.Outcome> each : running) {
        try {
          outcomes.add(each.get());
        } catch (ExecutionException failed) {
          violations.add((Violation) failed.getCause());
        }
      }
    }
    violations.forEach(violation -> System.out.println(violation.getMessage()));
    if (!violations.isEmpty()) {
      throw new AssertionError(violations.size() + " seeds failed", violations.getFirst());
    }
    return outcomes;
  }

  /** Every fifth seed has access control. */
  static SetSimulation.Settings settings(long seed) {
    SetSimulation.Settings open = SetSimulation.Settings.of(seed);
    return seed % 5 == 0 ? open.withAuth() : open;
  }

  /** One seed in each line; what follows a number sign says what it found. */
  private static List<Long> seedsThatOnceFailed() throws IOException {
    try (InputStream file = SetSimulationTest.class.getResourceAsStream("/seeds-that-failed.txt")) {
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      return text.lines()
          .map(line -> line.replaceFirst("#.*", "").strip())
          .filter(line -> !line.isEmpty())
          .map(Long::valueOf)
          .toList();
    }
  }
}
