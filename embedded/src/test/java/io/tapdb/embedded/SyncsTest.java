// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the syncs of the oplog with the JVM's flight recorder. */
@Tag("full")
class SyncsTest {
  private static final EmbeddedOptions ONE = EmbeddedOptions.ofMembers(1);
  private static final int WRITES = 10;

  @TempDir private Path directory;

  private long syncsOfWritesThatSurviveAKill(EmbeddedOptions options) throws IOException {
    Path events = directory.resolve("events.jfr");
    try (EmbeddedTapDb set = EmbeddedTapDb.start(options);
        Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      for (int i = 0; i < WRITES; i++) {
        set.command(0, "test", "{insert: 'c', documents: [{}], writeConcern: {j: true}}");
      }
      recording.dump(events);
      set.kill(0);
      set.restart(0);
      assertThat(set.command(set.primary(), "test", "{count: 'c'}")).contains("\"n\": " + WRITES);
      String oplog = set.directory().resolve("member0/oplog").toString();
      return RecordingFile.readAllEvents(events).stream()
          .filter(event -> String.valueOf(event.getString("path")).startsWith(oplog))
          .count();
    }
  }

  @Test
  void onlyASetThatKeepsItsDirectorySyncs() throws IOException {
    assertThat(syncsOfWritesThatSurviveAKill(ONE)).isZero();
    assertThat(syncsOfWritesThatSurviveAKill(ONE.withDirectory(directory.resolve("kept"))))
        .isGreaterThanOrEqualTo(WRITES);
  }
}
