// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.backup.client.KeepRule;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ordinary lives find faults that are planted in the backup tool. */
@Tag("release")
class PlantedBackupFaultsTest {
  @Test
  void countingTheBackupsOfAFollowerIsFound() {
    MutantLives.with(Feature.OPLOG_ARCHIVE, Feature.RESTORES)
        .from(4)
        .assertFound(
            Mutant.of(
                KeepRule.class,
                "backups.indexOf(oldestKept(backups, followed))",
                "count == 0 ? 0 : Math.max(0, backups.size() - count)"),
            Guarantee.RETENTION);
  }
}
