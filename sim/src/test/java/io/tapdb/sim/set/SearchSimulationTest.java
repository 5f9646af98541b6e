// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.set.SetSimulation.Feature;
import io.tapdb.testkit.Mutant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: under all faults, every search matches exactly the documents that a scan of its snapshot
 * matches. Method: see {@link Searches}; members run Lucene on the heap, with a slow indexer.
 */
class SearchSimulationTest {
  @Test
  @Tag("full")
  void everySearchEqualsAScan() {
    Coverage total = new Coverage();
    for (long seed = 1; seed <= Long.getLong("seeds", 3); seed++) {
      total.add(SetSimulation.run(SetSimulation.Settings.of(seed).with(Feature.SEARCH)).coverage());
    }
    System.out.println("sim with search indexes: " + total);
    assertThat(
            total.missing(Set.of(Coverage.Event.SEARCHED, Coverage.Event.SEARCHED_IN_TRANSACTION)))
        .isEmpty();
  }

  @Test
  @Tag("release")
  void showingLaterVersionsToAnEarlierSnapshotIsFound() {
    String overlay = "io.tapdb.engine.searchindex.Overlay";
    Mutant faulty =
        Mutant.of(overlay, "upTo = later(watermarks.newest(), at)", "upTo = at")
            // the member's own check would stop it first
            .and(overlay, "!Invariant.THOROUGH || from == null", "true");
    PlantedBugsTest.assertFound(1, faulty, Feature.SEARCH, "SearchEqualsScan");
  }
}
