// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.harness.node.SmallDisk;
import io.tapdb.sim.model.Ledger;
import io.tapdb.sim.model.StampedDocuments;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: on a full disk writes fail with a clear error, reads continue, no acknowledged write is
 * lost, and the node recovers without a restart when space is freed. Method: a node on a small
 * tmpfs that is filled up. Where mounting is not permitted, only the test with the simulated disk
 * covers this.
 */
@Tag("full")
class DiskFullTest {
  private static final int OUT_OF_DISK_SPACE = 14031;
  private static final int SIZE_MEGABYTES = 384;
  private static final int BALLAST_MEGABYTES = 120;
  private static final int MAX_WRITES = 10_000;
  private static final StampedDocuments STAMPED = new StampedDocuments(32 << 10, 256 << 10);

  @TempDir private Path directory;

  private final Ledger ledger = new Ledger();
  private long next = 1;

  /**
   * A disk of that size, mounted on a directory; the test is skipped where mounting is not
   * permitted.
   */
  static SmallDisk mount(Path place, int megabytes) throws IOException {
    Optional<SmallDisk> disk = SmallDisk.mount(place, megabytes);
    System.out.println(
        disk.isPresent()
            ? "disk full: on a tmpfs of " + megabytes + " MB"
            : "disk full: mounting is not allowed here, only the simulated disk is tested");
    Assumptions.assumeTrue(disk.isPresent(), "mounting is not permitted");
    return disk.get();
  }

  @Test
  void writesAreRefusedUntilThereIsSpaceAgain() throws Exception {
    try (SmallDisk disk = mount(directory.resolve("disk"), SIZE_MEGABYTES)) {
      fillAndHeal(disk.place());
    }
  }

  private void fillAndHeal(Path disk) throws Exception {
    Path ballast = disk.resolve("ballast");
    Files.write(ballast, new byte[BALLAST_MEGABYTES << 20]);
    NodeInChild.Setup setup =
        new NodeInChild.Setup(
            directory,
            disk.resolve("data"),
            256,
            List.of("--oplogSize", "990", "--setParameter", "syncdelay=1"));
    try (NodeInChild node = NodeInChild.start(setup);
        TapClient client = node.connect()) {
      Verification.prepare(client);
      long written = fill(client);
      System.out.println("disk full: after " + written + " writes");
      assertThat(written).isGreaterThan(100);
      assertThat(count(client)).as("reads go on").isEqualTo(ledger.acknowledgements());
      node.kill();
    }
    try (NodeInChild node = NodeInChild.start(setup);
        TapClient client = node.connect()) {
      Verification.check(client, STAMPED, ledger);
      fill(client);
      Files.delete(ballast);
      awaitWrite(client);
      assertThat(count(client)).isEqualTo(ledger.acknowledgements());
      Verification.checkValid(client);
    }
  }

  private static long count(TapClient client) {
    return client.database("test").collection("c").countDocuments(new Document());
  }

  /** Writes until the node reports a full disk; returns the number of writes. */
  private long fill(TapClient client) {
    for (long writes = 0; writes < MAX_WRITES; writes++) {
      if (!insert(client)) {
        return writes;
      }
    }
    throw new AssertionError("the disk does not get full");
  }

  private void awaitWrite(TapClient client) {
    Eventually.until("a write", () -> insert(client));
  }

  /** Inserts a document; false if the node reports a full disk. */
  private boolean insert(TapClient client) {
    TapCollection<RawBsonDocument> collection = client.database("test").collection("c").withRaw();
    long id = next++;
    RawBsonDocument document =
        new RawBsonDocument(STAMPED.document(id, ledger.beginWrite(id)).toByteArray());
    try {
      collection.insertOne(document);
      ledger.acknowledge(id);
      return true;
    } catch (TapCommandException refused) {
      ledger.refuse(id);
      assertThat(refused.code()).as(refused.getMessage()).isEqualTo(OUT_OF_DISK_SPACE);
      assertThat(refused.codeName()).isEqualTo("OutOfDiskSpace");
      assertThat(refused.errmsg()).contains("disk is full", "free space");
      return false;
    }
  }
}
