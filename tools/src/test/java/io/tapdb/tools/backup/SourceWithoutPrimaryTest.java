// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secondary may lag by any amount, so tools copy from it only if the URI allows that. */
@Tag("full")
class SourceWithoutPrimaryTest {
  private static final String IMPATIENT = "serverSelectionTimeoutMS=0";

  @TempDir static Path data;
  private static RunningServer secondary;

  @TempDir Path directory;

  @BeforeAll
  static void stepDown() throws IOException {
    secondary = RunningServer.startSet(data);
    try (RawClient client = secondary.client()) {
      client.ok("{insert: 'c', documents: [{_id: 1}], writeConcern: {w: 'majority'}}");
      client.run(
          "admin",
          Json.parse("{replSetStepDown: 3600, secondaryCatchUpPeriodSecs: 0, force: true}"));
    }
    secondary.awaitRole("secondary");
  }

  @AfterAll
  static void stop() throws IOException {
    secondary.close();
  }

  private static String source(String options) {
    return "tapdb://127.0.0.1:" + secondary.port() + "/?" + options;
  }

  private static void assertFindsNoPrimary(Tool run) {
    assertThat(run.code()).as("%s", run).isNotZero();
    assertThat(run.err()).contains("found no primary", "is not the primary");
  }

  @Test
  void restoreFromASet() throws IOException {
    try (RunningServer target = RunningServer.start(directory, Map.of());
        RawClient client = target.client()) {
      String to = "tapdb://127.0.0.1:" + target.port();
      assertFindsNoPrimary(Tool.run("restore", to, "--from", source(IMPATIENT)));
      assertThat(RawClient.batch(client.ok("{listCollections: 1}"))).isEmpty();

      Tool.ok("restore", to, "--from", source("readPreference=primaryPreferred"));
      assertThat(RawClient.batch(client.ok("{find: 'c'}"))).hasSize(1);
    }
  }

  @Test
  void partialBackup() {
    assertFindsNoPrimary(
        Tool.run("backup", source(IMPATIENT), "--dir", directory, "--ns", "test.c"));

    assertThat(
            Tool.ok(
                "backup", source("directConnection=true"), "--dir", directory, "--ns", "test.c"))
        .anyMatch(line -> line.endsWith(" is complete"));
  }
}
