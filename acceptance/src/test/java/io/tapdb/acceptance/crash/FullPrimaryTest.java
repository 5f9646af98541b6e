// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.harness.node.SmallDisk;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.bson.Document;
import org.bson.types.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a primary whose secondary is down cannot truncate its oplog. It warns before the oplog
 * fills the disk, then refuses writes with a clear error while reads continue; when the secondary
 * returns, writes resume automatically. Method: processes, with the primary on a small tmpfs.
 */
class FullPrimaryTest {
  private static final int DISK_MEGABYTES = 900;
  private static final int OPLOG_MEGABYTES = 128;
  private static final int OUT_OF_DISK_SPACE = 14031;
  private static final int MAX_WRITES = 100_000;
  private static final int DOCUMENT_BYTES = 256 << 10;
  private static final String WARNED = "\"id\":7310017";
  private static final String REFUSED = "\"id\":7310010";

  @TempDir private Path directory;

  private int written;

  @Test
  @Tag("soak")
  void aFullDiskIsAnnouncedAndHealsWhenTheSecondaryIsBack() throws Exception {
    SetShape shape =
        SetShape.of(3)
            .withArbiter()
            .withDuty(0, new Document("priority", 2))
            .withOplog(OPLOG_MEGABYTES)
            .withParameter("syncdelay", 1);
    try (SmallDisk disk = DiskFullTest.mount(directory.resolve("m0"), DISK_MEGABYTES);
        TestCluster set = TestCluster.start(disk.place().getParent(), shape);
        TapClient client = set.connect("&w=1")) {
      set.awaitHealthy();
      TestCluster.await("the member on the small disk to lead", () -> set.primary() == 0);
      set.process(1).kill();
      TapCollection<Document> documents = client.database().collection("c");
      TapCommandException refused = fill(documents);
      assertThat(refused.code()).isEqualTo(OUT_OF_DISK_SPACE);
      assertThat(refused.errmsg()).contains("disk is full", "free space");
      String log = log(set);
      assertThat(log).contains(WARNED, REFUSED);
      assertThat(log.indexOf(WARNED)).as("warned in time").isLessThan(log.indexOf(REFUSED));
      assertThat(documents.countDocuments(new Document())).as("reads").isEqualTo(written);
      set.process(0).kill();
      set.startMember(0);
      TestCluster.await("the primary to lead again", () -> set.primary() == 0);
      assertThat(documents.countDocuments(new Document())).as("after a crash").isEqualTo(written);
      set.startMember(1);
      TestCluster.await("writes to go on", () -> write(documents) == null);
      SetChecks.awaitEqual(set, List.of(0, 1));
    }
  }

  private static String log(TestCluster set) throws IOException {
    return Files.readString(set.log(0)).replace("\": ", "\":");
  }

  /** Writes until it is refused. */
  private TapCommandException fill(TapCollection<Document> documents) {
    for (int i = 0; i < MAX_WRITES; i++) {
      TapCommandException refused = write(documents);
      if (refused != null) {
        System.out.println("disk of the primary full: after " + i + " writes");
        return refused;
      }
    }
    throw new AssertionError("the disk does not get full");
  }

  private TapCommandException write(TapCollection<Document> documents) {
    byte[] bytes = new byte[DOCUMENT_BYTES];
    new Random(written).nextBytes(bytes);
    try {
      documents.insertOne(new Document("_id", written).append("b", new Binary(bytes)));
      written++;
      return null;
    } catch (TapCommandException refused) {
      return refused;
    }
  }
}
