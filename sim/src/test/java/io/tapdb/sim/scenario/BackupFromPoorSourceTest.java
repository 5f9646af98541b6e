// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.backup.BackupCheck;
import io.tapdb.replica.backup.Following;
import io.tapdb.replica.backup.RestorePlan;
import io.tapdb.replica.backup.SourceAddress.Preference;
import io.tapdb.replica.backup.StoredFile;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Backups from members that lag, or that cannot send a file. */
class BackupFromPoorSourceTest {
  private final TestSet set = TestSet.of(3).initiate();
  private final BackupTool tool = new BackupTool(set);

  @AfterEach
  void stop() {
    set.close();
  }

  @Test
  void aFileThatNeverArrivesEndsTheBackup() throws IOException {
    set.primary().ok("{insert: 'c', documents: [{_id: 1}]}");
    tool.failing =
        request -> request.has("read") && request.get("part").string().equals(StoredFile.LOCAL);

    tool.start(Preference.PRIMARY, 0);
    tool.until(() -> tool.failure != null);

    assertThat(tool.folder.names()).isEmpty();
  }

  @Test
  void theOplogIsKeptSinceTheEarliestMomentOfAllBackups() throws IOException {
    TestMember primary = set.primary();
    primary.ok("{insert: 'c', documents: [{_id: 0}]}");
    tool.follow(new Following.Limits(0, 1000, 1 << 30));
    tool.catchUp();
    set.advance(3000);
    TestMember lagging = set.members().stream().filter(each -> each != primary).toList().getFirst();
    set.isolate(lagging, true);
    for (int id = 1; id <= 3; id++) {
      primary.ok("{insert: 'c', documents: [{_id: " + id + ", s: '" + "x".repeat(1000) + "'}]}");
      tool.catchUp();
    }
    tool.backup();

    tool.start(lagging, 2);

    assertThat(tool.awaitBackup().source().primary()).isFalse();
    assertThat(tool.restore(RestorePlan.newest(tool.folder))).containsExactly(0, 1, 2, 3);
    assertThat(BackupCheck.run(tool.folder).problems()).isEmpty();
  }
}
