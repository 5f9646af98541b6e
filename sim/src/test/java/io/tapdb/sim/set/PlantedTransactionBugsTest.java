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
@Tag("full")
class PlantedTransactionBugsTest {
  private static void assertFound(TransactionRules rules, String... invariants) {
    assertFound(reader -> rules, invariants);
  }

  private static void assertFound(Strategies.TransactionStrategy strategy, String... invariants) {
    PlantedBugsTest.assertFound(Strategies.HONEST.transacting(strategy), invariants);
  }

  @Test
  void writesThatDoNotWaitForTransactionsAreFound() {
    assertFound(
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
        settings ->
            settings
                .with(SetSimulation.Feature.TWO_PRIMARIES)
                .withStrategies(Strategies.HONEST.transacting(reader -> trusting)),
        "Snapshots");
  }

  @Test
  void committingInALaterTermIsFound() {
    assertFound(
        new TransactionRules() {
          @Override
          public boolean commitsInItsTerm() {
            return false;
          }
        },
        "Snapshots",
        "Linearizability",
        "Fault",
        "Liveness");
  }

  @Test
  void aFollowerThatAppliesAPartIsFound() {
    assertFound(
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
