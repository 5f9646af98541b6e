// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapDatabase;
import java.io.IOException;
import java.nio.file.Path;

/** One set as the target of bulk loads. */
final class SetBulkTarget implements BulkTarget {
  private final TestCluster set;

  SetBulkTarget(TestCluster set) {
    this.set = set;
  }

  static SetBulkTarget start(Path folder, int members) throws IOException {
    return new SetBulkTarget(TestCluster.start(folder, SetShape.of(members)));
  }

  private TapDatabase database() {
    return set.direct(set.primary()).database(BulkLoad.DATABASE);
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
