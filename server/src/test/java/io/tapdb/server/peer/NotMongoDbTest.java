// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.proto.probe.MongoProbe;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node speaks MongoDB's protocol too, but is not taken for it. */
@Tag("full")
class NotMongoDbTest {
  @Test
  void theProbeKnowsTapdb(@TempDir Path directory) throws IOException {
    try (RunningServer node = RunningServer.startSet(directory)) {
      assertThat(MongoProbe.isMongoDb("127.0.0.1", node.port(), null)).isFalse();
    }
  }
}
