// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.node.SmallDisk;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.util.Random;
import org.bson.Document;
import org.bson.types.Binary;

/**
 * A disk filled up by other files. The member has preallocated some of its oplog, so large
 * documents are written until it runs out of space.
 *
 * @param disk the member's disk
 * @param megabytesLeft free space that remains
 */
public record FullDisk(SmallDisk disk, int megabytesLeft) implements Fault {
  /** The database for the large documents. */
  public static final String DATABASE = "flood";

  private static final int DOCUMENT_BYTES = 1 << 20;
  private static final int DOCUMENTS = 8;

  /** Two oplog segments: the current one and the preallocated one. */
  private static final int WRITES = 136;

  @Override
  public boolean begin(TestCluster set, int member) throws IOException {
    disk.fill(megabytesLeft);
    byte[] bytes = new byte[DOCUMENT_BYTES];
    new Random(megabytesLeft).nextBytes(bytes);
    try (TapClient client = set.connect("&serverSelectionTimeoutMS=2000")) {
      TapCollection<Document> large =
          client.database(DATABASE).collection("large").withWriteConcern(TapWriteConcern.W1);
      for (int i = 0; i < WRITES; i++) {
        Document id = new Document("_id", i % DOCUMENTS);
        Document document = new Document(id).append("n", i).append("bytes", new Binary(bytes));
        large.replaceOne(id, document, new TapOptions().upsert(true));
      }
    } catch (TapException refused) {
      // the primary itself is out of space, or there is no primary: the disk is as full as possible
    }
    return true;
  }

  @Override
  public void end(TestCluster set, int member) throws IOException {
    disk.clear();
  }
}
