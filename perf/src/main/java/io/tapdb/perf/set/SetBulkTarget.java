// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapDatabase;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.bson.Document;

/** One set as the target of bulk loads. */
record SetBulkTarget(TestCluster set) implements BulkTarget {
  static SetBulkTarget start(Path directory, int members) throws IOException {
    return new SetBulkTarget(TestCluster.start(directory, SetShape.of(members)));
  }

  private TapDatabase database() {
    return set.direct(set.awaitPrimary()).database(BulkLoad.DATABASE);
  }

  @Override
  public void create(String collection) {
    set.awaitHealthy();
    database().createCollection(collection);
    set.awaitEqual();
  }

  @Override
  public void load(String collection, int documents) throws InterruptedException {
    new BulkLoad(set.uri(""), collection, 2).run(documents);
    set.awaitEqual();
  }

  /** Builds an index until all members have it, and drops it again. */
  double secondsToIndex(String collection) {
    TapDatabase database = database();
    long begun = System.nanoTime();
    String index = database.collection(collection).createIndex(new Document("SecurityID", 1));
    set.awaitEqual();
    for (int i = 0; i < set.size(); i++) {
      int member = i;
      TestCluster.await("the index of member " + i, () -> indexes(member, collection) == 2);
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    database.collection(collection).dropIndex(index);
    set.awaitEqual();
    return seconds;
  }

  private int indexes(int member, String collection) {
    Document list =
        new Document("listIndexes", collection)
            .append("$readPreference", new Document("mode", "secondaryPreferred"));
    Document reply = set.direct(member).database(BulkLoad.DATABASE).runCommand(list);
    return reply.get("cursor", Document.class).getList("firstBatch", Document.class).size();
  }

  @Override
  public void drop(String collection) {
    database().collection(collection).drop();
    set.awaitEqual();
  }

  @Override
  public void close() {
    set.close();
  }
}
