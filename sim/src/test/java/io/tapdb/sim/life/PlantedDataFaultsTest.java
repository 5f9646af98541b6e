// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.commands.dispatch.LookupStep;
import io.tapdb.commands.dispatch.StreamArrival;
import io.tapdb.engine.plan.DeduplicatingStage;
import io.tapdb.engine.undo.decide.Reversal;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives find faults of cursors, columns, change streams, index builds and undo. */
@Tag("release")
class PlantedDataFaultsTest {
  @Test
  void cursorReturnsMovedDocumentTwice() {
    MutantLives.with(Feature.CURSORS)
        .from(2)
        .assertFound(
            Mutant.of(
                DeduplicatingStage.class,
                "return met().add(row.recordId);",
                "met().add(row.recordId); return true;"),
            Guarantee.CURSORS);
  }

  @Test
  void unsortedCursorMissesMovedDocument() {
    MutantLives.with(Feature.CURSORS)
        .from(4)
        .assertFound(
            Mutant.of(DeduplicatingStage.class, "missed = secondPass().ascending();", ""),
            Guarantee.CURSORS);
  }

  @Test
  void sortedLoopMeetsItsOwnInserts() {
    MutantLives.with(Feature.CURSORS)
        .from(12)
        .assertFound(
            Mutant.of(DeduplicatingStage.class, "stays && row.recordId > lastRecordId", "false"),
            Guarantee.CURSORS);
  }

  @Test
  void flushLeavesColumnStale() {
    MutantLives.with(Feature.CURSORS)
        .from(2)
        .assertFound(
            Mutant.of("io.tapdb.engine.store.cache.ColumnPages", "stale[i] |= marks[i];", ""),
            Guarantee.CONSISTENCY);
  }

  @Test
  void streamBeginsWhenWorkerOpensIt() {
    MutantLives.with(Feature.CHANGE_STREAMS)
        .assertFound(
            Mutant.of(StreamArrival.class, "invocation.arrivedAt(place())", "{}"),
            Guarantee.CHANGE_STREAMS);
  }

  @Test
  void indexBuildEndsWithItsClient() {
    MutantLives.with(Feature.DISCONNECTS)
        .from(4)
        .assertFound(
            Mutant.of(LookupStep.class, "!found.outlivesClient(invocation.command())", "true"),
            Guarantee.INDEX_BUILDS);
  }

  @Test
  void undoOverwritesLaterWrite() {
    MutantLives.with(Feature.UNDO)
        .assertFound(
            Mutant.of(Reversal.class, "Fields.changed(before, after).forEach(written::add);", ""),
            Guarantee.UNDO);
  }

  @Test
  void streamOmitsWritesInProgress() {
    MutantLives.with(Feature.CHANGE_STREAMS)
        .from(11)
        .assertFound(
            Mutant.of(StreamArrival.class, "? finished", "? published"), Guarantee.CHANGE_STREAMS);
  }
}
