// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.report.Coverage;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: links, clones and backups repeat the committed history of their origin under all faults.
 * Method: that of {@link SetSimulationTest}, with two sets.
 */
class LinkSimulationTest {
  private static final int SEEDS = Integer.getInteger("seeds", 4);

  private static SetSimulation.Settings settings(long seed) {
    return SetSimulationTest.settings(seed)
        .with(SetSimulation.Feature.LINKS)
        .with(SetSimulation.Feature.BACKUPS);
  }

  @Test
  void copiesAreTheHistoryOfTheirOrigins() throws Exception {
    List<Long> seeds = LongStream.rangeClosed(1, SEEDS).boxed().toList();
    Coverage total = new Coverage();
    SetSimulationTest.run(seeds, LinkSimulationTest::settings)
        .forEach(outcome -> total.add(outcome.coverage()));
    System.out.printf("sim: %d seeds of two sets: %s%n", seeds.size(), total);
    assertThat(total.missing(Coverage.Event.OF_LINKS)).as("what never happened").isEmpty();
    assertThat(total.missing(Coverage.Event.OF_BACKUPS)).as("what never happened").isEmpty();
  }

  @Test
  void aSeedRepeatsItsRun() {
    SetSimulation.Settings settings = settings(1).withSeconds(10);
    assertThat(SetSimulation.run(settings).traceHash())
        .isEqualTo(SetSimulation.run(settings).traceHash());
  }

  @Test
  @Tag("soak")
  void theyAreForAnHour() throws Exception {
    SetSimulationTest.runForAnHour(LinkSimulationTest::settings);
  }
}
