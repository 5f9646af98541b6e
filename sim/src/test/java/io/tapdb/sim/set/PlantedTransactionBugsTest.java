// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.engine.write.TransactionRules;
import io.tapdb.sim.member.Strategies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs in transactions. Method: one rule is broken in all members, as in
 * {@link PlantedBugsTest}.
 */
@Tag("release")
class PlantedTransactionBugsTest {
  private static void assertFound(long seed, TransactionRules rules, String... invariants) {
    assertFound(seed, reader -> rules, invariants);
  }

  private static void assertFound(
      long seed, Strategies.TransactionStrategy strategy, String... invariants) {
    PlantedBugsTest.assertFound(seed, Strategies.HONEST.transacting(strategy), invariants);
  }

  @Test
  void writesThatDoNotWaitForTransactionsAreFound() {
    assertFound(
        4,
        new TransactionRules() {
          @Override
          public boolean othersWait() {
            return false;
          }
        },
        "Snapshots",
        "Linearizability",
        "Fault");
  }

  @Test
  void overwritingWhatHasChangedSinceTheBeginningIsFound() {
    assertFound(
        2,
        new TransactionRules() {
          @Override
          public boolean comparesWithNewest() {
            return false;
          }
        },
        "Snapshots",
        "Linearizability",
        "Fault");
  }

  @Test
  void aCommitThatIsVisibleInPartsIsFound() {
    assertFound(
        1,
        reader ->
            new TransactionRules() {
              @Override
              public boolean publishesTogether() {
                reader.run();
                return false;
              }
            },
        "Snapshots");
  }

  @Test
  void forgettingThatASessionHasCommittedIsFound() {
    assertFound(
        1,
        new TransactionRules() {
          @Override
          public boolean recordsCommit() {
            return false;
          }
        },
        "Snapshots");
  }

  @Test
  void answersOfAReplacedPrimaryAboutATransactionAreFound() {
    TransactionRules trusting =
        new TransactionRules() {
          @Override
          public boolean provesLeadership() {
            return false;
          }
        };
    PlantedBugsTest.assertFound(
        18,
        settings ->
            settings
                .with(SetSimulation.Feature.TWO_PRIMARIES)
                .withStrategies(Strategies.HONEST.transacting(reader -> trusting)),
        "Snapshots");
  }

  @Test
  void committingInALaterTermIsFound() {
    TransactionRules lasting =
        new TransactionRules() {
          @Override
          public boolean commitsInItsTerm() {
            return false;
          }
        };
    PlantedBugsTest.assertFound(
        25,
        settings ->
            settings
                .with(SetSimulation.Feature.RETURNING_PRIMARY)
                .withStrategies(Strategies.HONEST.transacting(reader -> lasting)),
        "Snapshots",
        "Linearizability",
        "Fault",
        "Liveness");
  }

  @Test
  void aFollowerThatAppliesAPartIsFound() {
    assertFound(
        1,
        new TransactionRules() {
          @Override
          public boolean applies(int operation) {
            return operation == 0;
          }
        },
        "Snapshots",
        "EqualData",
        "RollbackFilesKeepAll",
        "Fault");
  }

  @Test
  void indexesWithoutTheWritesOfATransactionAreFound() {
    assertFound(
        8,
        new TransactionRules() {
          @Override
          public boolean derivesAgain() {
            return false;
          }
        },
        "Indexes",
        "EqualData");
  }
}
