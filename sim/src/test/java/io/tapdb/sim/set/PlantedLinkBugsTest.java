// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.links.run.LinkHost;
import io.tapdb.sim.PlantedFaults;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs of links. Method: that of {@link PlantedBugsTest}, with one fault
 * planted in all members of two sets.
 */
@Tag("release")
class PlantedLinkBugsTest {
  private static final int SECONDS = 30;

  private static final String WRITE = "io.tapdb.engine.write.";
  private static final String FOLLOW = "io.tapdb.engine.follow.";
  private static final String FEED = "io.tapdb.links.feed.";

  private static void assertFound(long seed, Mutant faulty, String... invariants) {
    faulty.run(
        () ->
            PlantedBugsTest.assertFound(
                seed,
                settings -> settings.with(SetSimulation.Feature.LINKS).withSeconds(SECONDS),
                invariants));
  }

  @Test
  void markingOnlyTheLastEntryOfATaskIsFound() {
    Mutant piecemeal = Mutant.of(WRITE + "WritePlan", "steps.size() > 1", "false");
    assertFound(1, piecemeal, "TasksInSequence", "CopyIsHistory");
  }

  @Test
  void planningWithoutTheRowIsFound() {
    Mutant forgetful =
        Mutant.of(FOLLOW + "FollowOrigin", "Continuation.of(row, batch)", "Continuation.CONTINUES")
            .and(FOLLOW + "TaskPlan", "row.position().covers(entry.at())", "false")
            .and(WRITE + "Conflicts", "LinkRows.changedSince(", "false && LinkRows.changedSince(");
    assertFound(1, forgetful, "CopyIsHistory");
  }

  @Test
  void sendingWhatIsNotCommittedIsFound() {
    assertFound(1, PlantedFaults.showingWhatIsNotCommitted(), "OnlyCommittedTravels");
  }

  @Test
  void holdingTheLogFromTheNewestPositionIsFound() {
    Mutant generous =
        Mutant.of(
            LinkHost.class,
            "ReadAt.majority(this::committed)).position()",
            "ReadAt.NEWEST).position()");
    assertFound(1, generous, "HoldReaches");
  }

  @Test
  void sendingDocumentsAheadOfTheEntriesIsFound() {
    Mutant ahead =
        Mutant.of(
            FEED + "FeedBatchBuilder", "log.last().timestamp() == latest.timestamp()", "true");
    assertFound(18, ahead, "CopyIsHistory", "CloneIsHistory", "ReplicaIsHistory");
  }

  /** Both ends leave expiry out, so both have to be broken. */
  @Test
  void carryingExpiryToAMirrorIsFound() {
    Mutant carrying =
        Mutant.of(FEED + "CollectionFilter", "OF_USERS -> ", "OF_USERS -> true || ")
            .and(
                FOLLOW + "TaskChanges",
                "EXPIRE -> link",
                "EXPIRE -> link.kind() == LinkKind.MIRROR || link");
    assertFound(1, carrying, "CopyIsHistory");
  }
}
