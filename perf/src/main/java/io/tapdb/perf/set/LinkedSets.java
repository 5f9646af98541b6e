// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;

/** An origin and a target set of local processes, for benchmarks of links. */
final class LinkedSets implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final long LOOK_NANOS = 15_000_000;

  final TestCluster origin;
  final TestCluster target;
  final TapClient toOrigin;
  final TapClient toTarget;

  /**
   * Starts both sets.
   *
   * @param replicates whether the target is a replica of the origin by cluster replication
   */
  LinkedSets(Path directory, int origins, int targets, boolean replicates) throws IOException {
    SetShape first = SetShape.of(origins).withParameter("clusterReplicationSlaveNum", 1);
    this.origin = TestCluster.start(Files.createDirectory(directory.resolve("origin")), first);
    try {
      SetShape second = SetShape.of(targets);
      this.target =
          TestCluster.start(
              Files.createDirectory(directory.resolve("target")),
              replicates ? second.withParameter("clusterReplicationMasterCtl", uri()) : second);
    } catch (IOException | RuntimeException failed) {
      origin.close();
      throw failed;
    }
    this.toOrigin = origin.connect(TestCluster.TIME_LIMIT);
    this.toTarget = target.connect(TestCluster.TIME_LIMIT);
  }

  private String uri() {
    return IntStream.range(0, origin.size())
        .mapToObj(origin::host)
        .collect(Collectors.joining(",", "tapdb://", ""));
  }

  void awaitHealthy() {
    origin.awaitHealthy();
    target.awaitHealthy();
  }

  /** Creates a mirror of the origin's collection under the same name. */
  void mirror(String database, String collection) {
    Document options = new Document("mirror", uri() + "/" + database + "." + collection);
    toTarget.database(database).createCollection(collection, options);
  }

  /** Compares a mirror with its origin, and returns when that is done. */
  void compare(String database, String collection) {
    Document command = new Document("startReplication", database + "." + collection);
    target.admin(target.awaitPrimary(), command.append("compare", true));
  }

  /** Waits until all members of the target have that many documents. */
  void awaitCount(String database, String collection, long documents) {
    TapCollection<Document> copy = toTarget.database(database).collection(collection);
    await(documents + " documents", () -> copy.estimatedDocumentCount() >= documents);
    target.awaitEqual();
  }

  /** Waits for a condition without asking the sets so often that it slows them down. */
  static void await(String what, BooleanSupplier condition) {
    TestCluster.await(
        what,
        TIMEOUT,
        () -> {
          LockSupport.parkNanos(LOOK_NANOS);
          return condition.getAsBoolean();
        });
  }

  boolean areEqual(String database) {
    return origin
        .hash(origin.awaitPrimary(), database)
        .equals(target.hash(target.awaitPrimary(), database));
  }

  /** The bytes of all replies of the origin's primary so far. */
  long bytesSent() {
    Document status = origin.admin(origin.awaitPrimary(), new Document("serverStatus", 1));
    return status.getEmbedded(List.of("network", "bytesOut"), Number.class).longValue();
  }

  @Override
  public void close() {
    toOrigin.close();
    toTarget.close();
    origin.close();
    target.close();
  }
}
