// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.access;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.SetAccess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.transaction.Work;
import io.tapdb.perf.transaction.WorkOnSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.RawBsonDocument;

/**
 * A set of three members with documents of 1 KiB, and a client that reads or changes single ones.
 */
final class PointLoad implements AutoCloseable {
  private static final int DOCUMENTS = 10_000;
  private static final int HEAP_MEGABYTES = 1024;
  private static final Document CHANGE = Document.parse("{$inc: {n: 1}}");

  private final TestCluster set;
  private final TapClient client;
  private final TapCollection<RawBsonDocument> points;

  private PointLoad(TestCluster set) {
    this.set = set;
    this.client = set.connect("&w=majority");
    TapCollection<Document> collection = client.database().collection("points");
    String text = "x".repeat(1000);
    collection.insertMany(
        IntStream.range(0, DOCUMENTS)
            .mapToObj(id -> new Document("_id", id).append("n", 0).append("text", text))
            .toList());
    this.points = collection.withRaw();
    set.awaitHealthy();
    set.awaitEqual();
  }

  static PointLoad start(Path directory, SetAccess access) throws IOException {
    SetShape shape = SetShape.of(3).withHeap(HEAP_MEGABYTES);
    TestCluster set = TestCluster.start(Files.createDirectories(directory), shape, access);
    try {
      return new PointLoad(set);
    } catch (RuntimeException failed) {
      set.close();
      throw failed;
    }
  }

  private static Document any() {
    return new Document("_id", ThreadLocalRandom.current().nextInt(DOCUMENTS));
  }

  Work reads() {
    return WorkOnSet.of(
        set,
        () -> {
          if (points.findOne(any()) == null) {
            throw new IllegalStateException("a document is missing");
          }
        });
  }

  Work writes() {
    return WorkOnSet.of(set, () -> points.updateOne(any(), CHANGE));
  }

  int portOfPrimary() {
    String host = set.host(set.primary());
    return Integer.parseInt(host.substring(host.lastIndexOf(':') + 1));
  }

  @Override
  public void close() {
    client.close();
    set.close();
  }
}
