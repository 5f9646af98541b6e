// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.SteadyWriter;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secondary that rehearses, in processes with the optimising compiler. */
@Tag("release")
class RehearsalTest {
  private static final Duration LONGEST = Duration.ofMinutes(3);
  private static final String ENDED = "The rehearsal ended";

  @TempDir Path directory;

  private TestCluster start(int seconds) throws IOException {
    SetShape shape =
        SetShape.of(2)
            .withHeap(512)
            .withJvmFlag("-XX:TieredStopAtLevel=4")
            .withParameter("logComponentVerbosity", "{replication: {verbosity: 1}}")
            .withParameter("rehearsalSecs", seconds);
    return TestCluster.start(directory, shape);
  }

  private static SteadyWriter load(TapClient client) {
    return new SteadyWriter(client, "steady", TapWriteConcern.of(1));
  }

  private static Path understudy(TestCluster set, int member) {
    return set.dataDirectory(member).resolve("scratch").resolve("rehearsal");
  }

  private static List<String> log(TestCluster set, int member) {
    try {
      return Files.readAllLines(set.log(member));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Test
  void itLeavesNothingInTheDataTheOplogTheCountersOrTheLog() throws IOException {
    try (TestCluster set = start(2)) {
      int primary = set.awaitPrimary();
      int secondary = 1 - primary;
      try (SteadyWriter writer = load(set.direct(primary))) {
        TestCluster.await(
            "the end of the rehearsal",
            LONGEST,
            () -> log(set, secondary).stream().anyMatch(line -> line.contains(ENDED)));
        assertThat(writer.failures()).isEmpty();
      }
      set.awaitEqual();
      assertThat(log(set, secondary))
          .filteredOn(line -> line.contains("rehearsal"))
          .filteredOn(line -> !line.contains("rehearsalSecs"))
          .singleElement()
          .asString()
          .contains(ENDED, "complete");
      assertThat(understudy(set, secondary)).doesNotExist();
      assertThat(set.hash(secondary, "test")).isEqualTo(set.hash(primary, "test"));
      assertThat(set.admin(secondary, new Document("listDatabases", 1)).toJson())
          .doesNotContain("rehearsal");
      Document status = set.admin(secondary, new Document("serverStatus", 1));
      assertThat(status.getEmbedded(List.of("opcounters", "insert"), Number.class).longValue())
          .isZero();
      List<String> held = List.of("memory", "accounts", "rehearsal", "usedBytes");
      assertThat(status.getEmbedded(held, Number.class).longValue()).isZero();
    }
  }

  @Test
  void aMemberIsElectedInTheMiddleOfItAndDropsIt() throws IOException {
    try (TestCluster set = start(3600)) {
      int primary = set.awaitPrimary();
      int secondary = 1 - primary;
      try (SteadyWriter writer = load(set.direct(primary))) {
        TestCluster.await("an understudy", LONGEST, () -> Files.exists(understudy(set, secondary)));
        assertThat(writer.failures()).isEmpty();
        set.admin(
            primary, Document.parse("{replSetStepDown: 600, secondaryCatchUpPeriodSecs: 60}"));
        TestCluster.await("the election", LONGEST, () -> set.primary() == secondary);
      }
      try (SteadyWriter writer = load(set.direct(secondary))) {
        TestCluster.await(
            "the end of the understudy",
            LONGEST,
            () -> writer.count() > 0 && !Files.exists(understudy(set, secondary)));
      }
    }
  }
}
