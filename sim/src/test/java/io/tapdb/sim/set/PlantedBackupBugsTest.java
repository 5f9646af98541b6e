// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.backup.client.BackupRun;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs of backups. Method: that of {@link PlantedBugsTest}, with one
 * fault planted in the tool.
 */
@Tag("release")
class PlantedBackupBugsTest {
  private static void assertFound(long seed, Mutant faulty) {
    PlantedBugsTest.assertFound(seed, faulty, SetSimulation.Feature.BACKUPS, "BackupIsHistory");
  }

  @Test
  void keepingTheEndOfAnEarlierAttemptIsFound() {
    String field = "private FileFetch fetch;";
    String next = "attempts++;";
    String keep =
        """
        first = first == null ? wanted.end() : first;
        opened = new BackupRequests.Opened(opened.id(), new BackupManifest(
            wanted.name(), wanted.takenBy(), wanted.source(), first, wanted.content(),
            wanted.parts(), wanted.files(), wanted.omitted(), wanted.details()));
        """;
    assertFound(
        3,
        Mutant.of(BackupRun.class, field, field + "private BackupManifest.End first;")
            .and(BackupRun.class, next, keep + next));
  }

  @Test
  void beginningTheOplogBehindTheFilesIsFound() {
    assertFound(
        1,
        Mutant.of(
            "io.tapdb.backup.client.FileFetch",
            "wanted.end().entry().isAfter(wanted.baseAt())",
            "false"));
  }

  @Test
  void describingABackupBeforeItsFilesAreDurableIsFound() {
    String next = "attempts++;";
    String describe =
        "ports.directory().publish(wanted.completed(name, taker, wanted.files(), partial));";
    assertFound(1, Mutant.of(BackupRun.class, next, describe + next));
  }
}
