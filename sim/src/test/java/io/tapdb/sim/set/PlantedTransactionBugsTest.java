// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static io.tapdb.sim.set.PlantedBugsTest.assertFound;

import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.Transactions;
import io.tapdb.replica.session.TransactionUse;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.set.SetSimulation.Feature;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs in transactions. Method: one fault is planted in all members, as
 * in {@link PlantedBugsTest}.
 */
@Tag("release")
class PlantedTransactionBugsTest {
  private static final String WRITE = "io.tapdb.engine.write.";

  @Test
  void writesThatDoNotWaitForTransactionsAreFound() {
    Mutant impatient =
        Mutant.of(
            WRITE + "TransactionWaits", "holder(job.planned.writes(), job.transaction)", "null");
    assertFound(5, impatient, "Snapshots", "Linearizability", "Fault");
  }

  @Test
  void overwritingWhatHasChangedSinceTheBeginningIsFound() {
    Mutant blind = Mutant.of(WRITE + "NewestState", "timestamp == since", "true");
    assertFound(2, blind, "Snapshots", "Linearizability", "Fault");
  }

  /** A commit is one event of the simulator, so the fault itself has to let a client in. */
  @Test
  void aCommitThatIsVisibleInPartsIsFound() {
    String step = "applier.apply(document.write(), at);";
    String read = MidCommit.class.getName() + ".read();";
    Mutant.of(WRITE + "PlanCommitter", step, step + read + "store.publish(at);")
        .run(() -> assertFound(1, Strategies.HONEST.midWrite(MidCommit::readBy), "Snapshots"));
  }

  @Test
  void forgettingThatASessionHasCommittedIsFound() {
    Mutant forgetful =
        Mutant.of(
            WRITE + "Applier",
            "session.record(store, mark, SessionHead.Change.commit(opTime));",
            "");
    assertFound(2, forgetful, "Snapshots");
  }

  @Test
  void answersOfAReplacedPrimaryAboutATransactionAreFound() {
    Mutant trusting =
        Mutant.of(TransactionUse.class, "outcome.unknown(none());", "outcome.failed(none());");
    assertFound(22, trusting, Feature.TWO_PRIMARIES, "Snapshots");
  }

  @Test
  void committingInALaterTermIsFound() {
    Mutant lasting =
        Mutant.of(Transactions.class, "transaction.gate() != lane.gate()", "false")
            .and(Transactions.class, "transaction.gate(),", "lane.gate(),");
    assertFound(
        25,
        lasting,
        Feature.RETURNING_PRIMARY,
        "Snapshots",
        "Linearizability",
        "Fault",
        "Liveness");
  }

  @Test
  void aFollowerThatAppliesAPartIsFound() {
    Mutant partial =
        Mutant.of(
            WRITE + "OplogBatch",
            "all.addAll(entry.operations());",
            "entry.operations().stream().limit(1).forEach(all::add);");
    assertFound(1, partial, "Snapshots", "EqualData", "RollbackFilesKeepAll", "Fault");
  }

  @Test
  void indexesWithoutTheWritesOfATransactionAreFound() {
    Mutant stale =
        Mutant.of(
            PlanBuilder.class, "!isSame(planned, present)", "!isSame(planned, present) && false");
    assertFound(8, stale, "Indexes", "EqualData");
  }
}
