// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapDatabase;
import java.io.IOException;
import java.nio.file.Path;
import org.bson.Document;

/** A set and its replica by cluster replication as the target of bulk loads. */
final class ReplicatedBulkTarget implements BulkTarget {
  private final LinkedSets sets;
  private final SetBulkTarget origin;
  private long loaded;
  private boolean wereEqual = true;

  ReplicatedBulkTarget(Path directory, int origins, int replicas) throws IOException {
    this.sets = new LinkedSets(directory, origins, replicas, true);
    this.origin = new SetBulkTarget(sets.origin);
  }

  @Override
  public void create(String collection) {
    origin.create(collection);
    Document enable =
        new Document("setClusterReplication", BulkLoad.DATABASE).append("enabled", true);
    sets.origin.admin(sets.origin.awaitPrimary(), enable);
    sets.awaitHealthy();
    awaitReplica(collection, true);
    loaded = 0;
  }

  @Override
  public void load(String collection, int documents) throws InterruptedException {
    origin.load(collection, documents);
    loaded += documents;
    sets.awaitCount(BulkLoad.DATABASE, collection, loaded);
  }

  @Override
  public void drop(String collection) {
    wereEqual &= sets.areEqual(BulkLoad.DATABASE);
    origin.drop(collection);
    awaitReplica(collection, false);
  }

  private void awaitReplica(String collection, boolean exists) {
    TapDatabase replica = sets.toTarget.database(BulkLoad.DATABASE);
    LinkedSets.await(
        "the replica", () -> replica.listCollectionNames().contains(collection) == exists);
    sets.target.awaitEqual();
  }

  /** Whether both sets had the same hash of each collection before it was dropped. */
  boolean wereEqual() {
    return wereEqual;
  }

  @Override
  public void close() {
    sets.close();
  }
}
