// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * A set of three whose members reach each other through {@link DelayedPort}s. The first is always
 * the primary, and its client is next to it.
 */
final class DistantSet implements Closeable {
  private static final int FOLLOWER = 2;
  private static final int BATCH = 1000;
  private static final String COLLECTION = "loaded";
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private final TestCluster set;
  private final List<DelayedPort> ports = new ArrayList<>();

  DistantSet(Path directory) throws IOException {
    set = TestCluster.begin(directory, SetShape.of(3).withParameter("enableTestCommands", true));
  }

  void initiate() throws IOException {
    List<Document> members = new ArrayList<>();
    for (int member = 0; member < set.size(); member++) {
      ports.add(new DelayedPort(set.process(member).port()));
      members.add(
          new Document("_id", member)
              .append("host", ports.getLast().host())
              .append("priority", member == 0 ? 1 : 0));
      set.hello(member);
    }
    Document config =
        new Document("_id", "rs0")
            .append("members", members)
            .append("settings", new Document("chainingAllowed", false));
    set.admin(0, new Document("replSetInitiate", config));
    set.awaitPrimary();
    set.awaitHealthy();
  }

  TapClient client() {
    return set.direct(0);
  }

  /** Moves the members so far apart, and waits until they replicate again. */
  void roundTrip(int millis) {
    ports.forEach(port -> port.roundTrip(Duration.ofMillis(millis)));
    client()
        .withWriteConcern(TapWriteConcern.of(set.size()))
        .database()
        .collection("marks")
        .insertOne(new Document());
  }

  /** Replaces what was loaded before by so many documents of 1 KiB. */
  void load(int documents) {
    client().database().collection(COLLECTION).drop();
    InsertLoad load = new InsertLoad(client(), TapWriteConcern.MAJORITY, COLLECTION);
    for (int left = documents; left > 0; left -= BATCH) {
      load.insert(Math.min(left, BATCH)).join();
    }
  }

  /** The seconds that a follower needs for a load that it has missed, from its first entry on. */
  double catchUp(int documents) {
    set.awaitEqual();
    cutOff("alwaysOn");
    Object before = written();
    load(documents);
    cutOff("off");
    TestCluster.await("the follower to begin", () -> !written().equals(before));
    long begun = System.nanoTime();
    set.awaitEqual();
    return (System.nanoTime() - begun) / 1e9;
  }

  private Object written() {
    return set.status(FOLLOWER).get("optimes", Document.class).get("writtenOpTime");
  }

  private void cutOff(String mode) {
    set.admin(
        FOLLOWER,
        new Document("configureFailPoint", "dropConnections")
            .append("mode", mode)
            .append("data", new Document("hosts", List.of(ports.getFirst().host()))));
  }

  /** The seconds in which a follower with an empty directory copies the data. */
  double initialSync() throws IOException {
    set.process(FOLLOWER).kill();
    NodeUnderTest.delete(set.dataDirectory(FOLLOWER));
    set.admin(0, new Document("fsync", 1));
    set.startMember(FOLLOWER);
    TestCluster.await("the follower to begin", () -> !set.state(FOLLOWER).isEmpty());
    long begun = System.nanoTime();
    TestCluster.await("an initial sync", LONGEST, () -> set.state(FOLLOWER).equals("SECONDARY"));
    return (System.nanoTime() - begun) / 1e9;
  }

  @Override
  public void close() throws IOException {
    try (set) {
      for (DelayedPort port : ports) {
        port.close();
      }
    }
  }
}
