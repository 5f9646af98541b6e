// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.StoreSettings;
import io.tapdb.oplog.OplogSettings;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
  private static final OplogSettings SMALL = OplogSettings.ofSize(1L << 30);
  private static final OplogSettings LARGE = OplogSettings.ofSize(50L << 30);

  @Test
  void memoryDecidesWhereFilesAreMany() {
    assertThat(new OpenFiles(524_288).connections(8192, LARGE)).isEqualTo(8192);
    assertThat(new OpenFiles(Long.MAX_VALUE).connections(100_000, LARGE)).isEqualTo(100_000);
  }

  @Test
  void connectionsLeaveRoomForTheStoresTheLogAndTheRest() {
    for (int max : new int[] {1024, 1300, 4096, 10_240}) {
      int connections = new OpenFiles(max).connections(100_000, SMALL);
      assertThat(connections).isBetween(200, max * 4 / 5 - StoreSettings.openFiles(max) - 16);
    }
    assertThat(new OpenFiles(4096).connections(100_000, LARGE))
        .as("a longer log has more files")
        .isLessThan(new OpenFiles(4096).connections(100_000, SMALL) - 300);
  }

  @Test
  void aFewConnectionsThereAlwaysAre() {
    assertThat(new OpenFiles(256).connections(8192, SMALL)).isPositive();
    assertThat(new OpenFiles(256).memberConnections()).isPositive();
  }

  @Test
  void theProcessHasALimitThatCanBeUsed() {
    assertThat(OpenFiles.ofProcess().max()).isGreaterThan(100);
  }
}
