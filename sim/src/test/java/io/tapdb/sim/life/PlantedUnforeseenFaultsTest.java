// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.commands.housekeeping.TtlMonitor;
import io.tapdb.links.job.Jobs;
import io.tapdb.links.run.Links;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults that no workload or checker was written for. Each shows only beside another event. */
@Tag("release")
class PlantedUnforeseenFaultsTest {
  @Test
  void aLinkThatOutlivesItsTermIsFound() {
    MutantLives.with(Feature.MIRRORS, FaultKind.ELECTION)
        .from(5)
        .assertFound(
            Mutant.of(Links.class, " && toClose.get(id).isFor(definition)", ""),
            Guarantee.MIRRORS,
            Guarantee.STANDBY,
            Guarantee.HEALTH,
            // its workload reads a mirror too
            Guarantee.UNDO);
  }

  @Test
  void expiryThatEndsForGoodOnASecondaryIsFound() {
    MutantLives.with(Feature.EXPIRY)
        .from(2)
        .assertFound(
            Mutant.of(
                TtlMonitor.class,
                "get() || !leads()) {\n      passes.finishRun();",
                "get() || !leads()) {"),
            Guarantee.EXPIRY);
  }

  @Test
  void aMissedNightThatAJobDoesNotRecordIsFound() {
    MutantLives.with(Feature.JOBS)
        .from(7)
        .assertFound(
            Mutant.of(
                Jobs.class, "case MISSED -> JobRecords.miss(edit, job, now);", "case MISSED -> {}"),
            Guarantee.MIRRORS);
  }

  @Test
  void anArchiveOfEntriesThatAreRolledBackIsFound() throws ClassNotFoundException {
    MutantLives.with(Feature.OPLOG_ARCHIVE, FaultKind.ELECTION)
        .from(31)
        .assertFound(
            Mutant.of(
                Class.forName("io.tapdb.backup.source.CommittedLog"),
                "upTo) throws IOException {\n    OpTime committed = end();",
                "upTo) throws IOException {\n    OpTime committed = data.oplog().durable();"),
            Guarantee.RESTORES);
  }
}
