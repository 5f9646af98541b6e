// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.commands.SafetyRules;
import io.tapdb.engine.follow.LinkRules;
import io.tapdb.links.feed.FeedRules;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.changestream.StreamRules;
import io.tapdb.sim.member.Strategies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs of links. Method: that of {@link PlantedBugsTest}, with one rule
 * broken in all members of two sets.
 */
@Tag("release")
class PlantedLinkBugsTest {
  private static final int SECONDS = 30;

  private static void assertFound(long seed, SafetyRules rules, String... invariants) {
    PlantedBugsTest.assertFound(
        seed,
        settings ->
            settings
                .with(SetSimulation.Feature.LINKS)
                .withSeconds(SECONDS)
                .withStrategies(Strategies.HONEST.with(rules)),
        invariants);
  }

  @Test
  void markingOnlyTheLastEntryOfATaskIsFound() {
    LinkRules piecemeal =
        new LinkRules() {
          @Override
          public boolean logsTogether() {
            return false;
          }
        };
    assertFound(1, SafetyRules.SOUND.with(piecemeal), "TasksInSequence", "CopyIsHistory");
  }

  @Test
  void planningWithoutTheRowIsFound() {
    LinkRules forgetful =
        new LinkRules() {
          @Override
          public boolean reliesOnRow() {
            return false;
          }
        };
    assertFound(1, SafetyRules.SOUND.with(forgetful), "CopyIsHistory");
  }

  @Test
  void sendingWhatIsNotCommittedIsFound() {
    StreamRules hasty =
        new StreamRules() {
          @Override
          public OpTime shown(OpTime stable, OpTime published) {
            return published;
          }
        };
    assertFound(1, SafetyRules.SOUND.with(hasty), "OnlyCommittedTravels");
  }

  @Test
  void holdingTheLogFromTheNewestPositionIsFound() {
    FeedRules generous =
        new FeedRules() {
          @Override
          public OpTime acknowledged(OpTime committed, OpTime newest) {
            return newest;
          }
        };
    assertFound(1, SafetyRules.SOUND.with(generous), "HoldReaches");
  }

  @Test
  void sendingDocumentsAheadOfTheEntriesIsFound() {
    FeedRules ahead =
        new FeedRules() {
          @Override
          public boolean entriesFirst() {
            return false;
          }
        };
    assertFound(
        18, SafetyRules.SOUND.with(ahead), "CopyIsHistory", "CloneIsHistory", "ReplicaIsHistory");
  }

  /** Both ends leave expiry out, so both have to be broken. */
  @Test
  void carryingExpiryToAMirrorIsFound() {
    FeedRules sends =
        new FeedRules() {
          @Override
          public boolean carriesExpiry() {
            return true;
          }
        };
    LinkRules takes =
        new LinkRules() {
          @Override
          public boolean keepsExpired() {
            return false;
          }
        };
    assertFound(1, SafetyRules.SOUND.with(sends).with(takes), "CopyIsHistory");
  }
}
