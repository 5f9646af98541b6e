// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every large array that a node allocates has passed the gate. */
@Tag("release")
class UngatedArraysTest {
  @TempDir private Path directory;

  @Test
  void noReaderOrWriterGoesRoundTheGate() throws IOException, InterruptedException {
    SetShape shape =
        SetShape.of(2).withOption("--memoryMB", "2048").withParameter("javascriptEnabled", true);
    try (TestCluster set = TestCluster.start(directory, LargeArrays.recording(shape));
        LargeWork work = new LargeWork(set)) {
      work.writeDocuments();
      work.writeTransactions();
      work.readDocuments();
      work.flush();
      work.readDocuments();
      work.runPipelines();
      work.useOtherClients();
      work.readOplog();
      work.watch();
      work.buildIndexes();
      work.useOtherCollections();
      work.copy();
      work.check();
      work.backUp(directory.resolve("backup"));
      LargeArrays recorded = LargeArrays.of(set);

      // a secondary that recovers, and one that is copied
      int secondary = 1 - set.primary();
      set.process(secondary).kill();
      set.startMember(secondary);
      set.awaitEqual();

      assertThat(recorded.gated()).isPositive();
      recorded.checkAllGated();
      LargeArrays.of(set).checkAllGated();
    }
  }

  @Test
  void thePathsWhoseGateIsTakenOutAreFound() throws IOException, ClassNotFoundException {
    Mutant ungated =
        Mutant.of(
                Class.forName("io.tapdb.oplog.SharedPayloads"),
                "LargeBuffers.take(record.payloadBytes(), record::shrink, () -> load(place, record))",
                "load(place, record)")
            .and(
                Class.forName("io.tapdb.engine.store.Arena"),
                "LargeBuffers.allocate(count)",
                "new byte[count]")
            .and(
                DocWriter.class,
                "LargeBuffers.copyOf(bytes, Math.max(size + more,",
                "Arrays.copyOf(bytes, Math.max(size + more,");

    try (TestCluster set =
            TestCluster.start(
                directory, LargeArrays.recording(SetShape.of(1)), launcherOf(ungated));
        LargeWork work = new LargeWork(set)) {
      work.writeDocuments();
      work.writeTransactions();
      work.readOplog();

      assertThatThrownBy(LargeArrays.of(set)::checkAllGated)
          .hasMessageContainingAll("RecordReader.loadPayload", "Arena.read", "DocWriter.reserve");
    }
  }

  /** A launcher whose nodes run the faulty classes. */
  private String launcherOf(Mutant mutant) throws IOException {
    Path classes = directory.resolve("classes");
    mutant.writeTo(classes);
    Path launcher = directory.resolve("tapdb");
    Files.writeString(
        launcher,
        """
        #!/bin/sh
        shift
        exec '%s/bin/java' '@%s/dist/src/main/jvm/modules.flags' -Xmx1g $TAPDB_JAVA_OPTS \
        -cp '%s:%s' io.tapdb.server.Main "$@"
        """
            .formatted(
                System.getProperty("java.home"),
                System.getProperty("tapdb.root"),
                classes,
                System.getProperty("java.class.path")));
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    return launcher.toString();
  }
}
