// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.ReplicaNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.search.index.HeapDirectories;
import io.tapdb.sim.member.DiskSnapshot;
import io.tapdb.sim.member.MemberWorld;
import io.tapdb.sim.member.ReadErrors;
import io.tapdb.sim.member.RottingStore;
import io.tapdb.sim.member.SimMember;
import io.tapdb.testkit.FinalChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One member of a {@link TestSet}, with a client that runs on the same host. */
public final class TestMember {
  private static final long MAX_MILLIS = 60_000;
  private static final long SETTLING_MILLIS = 5;

  private final TestSet set;
  private final SimMember host;
  private final Map<String, String> parameters;
  private final List<NodeLog.Event> events = new ArrayList<>();
  private MemberList listed = MemberList.NONE;

  TestMember(TestSet set, MemberWorld world, Map<String, String> parameters) {
    this.set = set;
    this.parameters = parameters;
    this.host = new SimMember(world);
    for (String other : List.of("also-", "also_")) {
      host.alias(new HostPort(other + host().host(), host().port()));
    }
    FinalChecks.add(this::validate);
  }

  private void validate() {
    if (isAlive()) {
      assertThat(node().data().validateAll()).as("damage on %s", this).isEmpty();
    }
  }

  private void start(String setName) {
    host.settings(
        MemberWorld.settings(setName, TestSet.OPLOG, parameters)
            .withAccess(set.access())
            .withMembers(listed));
    try {
      host.start();
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  /** Ends the process at once, with all that was not forced. */
  public void kill() {
    host.killLosingAll();
  }

  /** Ends the process at once, as {@code kill -9} does: the page cache stays. */
  void killKeepingCache() {
    host.kill();
  }

  /** Ends the process cleanly. */
  void shutDown() throws IOException {
    host.stop();
  }

  /** Starts the process again. */
  public void restart() {
    start(set.name());
  }

  /** Starts the process again, from now on with that list of members. */
  void restartListing(String members) {
    if (isAlive()) {
      kill();
    }
    listed = MemberList.parse(members);
    restart();
  }

  /** Gives its later processes a first user. */
  void firstUser(String name) {
    host.userRequests(
        new UserRequests() {
          @Override
          public Optional<FirstUser> firstUser() {
            return Optional.of(new FirstUser(name, "a password"));
          }
        });
  }

  /** Starts the process again for a set of that name. */
  public void restartFor(String setName) {
    kill();
    start(setName);
  }

  /** Starts the process again as a version that knows feature levels up to this one. */
  public void restartKnowing(int level) {
    if (isAlive()) {
      kill();
    }
    host.install(level);
    restart();
  }

  /** The feature level that its directory is marked with. */
  public int markedLevel() {
    return host.markedLevel();
  }

  /** Ends the process and starts it again without a set. */
  public void restartAlone() {
    kill();
    start("");
  }

  /** Ends the process, and loses its disks too. */
  public void wipe() {
    kill();
    host.wipe();
  }

  /** Takes a snapshot of its disks; the result kills the node and puts that in place. */
  Runnable snapshotDisks() {
    DiskSnapshot snapshot = new DiskSnapshot(host);
    return () -> {
      kill();
      snapshot.restore();
    };
  }

  void rot(RottingStore.Rot how) {
    host.store().rot(how);
  }

  void roomForCopy(boolean has) {
    host.roomForCopy(has);
  }

  /** Sets its wall clock forward. */
  void stepClock(long millis) {
    host.clock().step(millis);
  }

  ReadErrors readErrors() {
    return host.readErrors();
  }

  void failCompaction() {
    host.store().failCompaction();
  }

  MemoryDisk logDisk() {
    return host.logDisk();
  }

  /** Swaps the data directories of two processes that have ended. */
  public void swapDisks(TestMember other) {
    host.swapDisks(other.host);
  }

  /** Leaves no room on the disk of its log, or gives it back. */
  public void diskIsFull(boolean isFull) {
    host.fillLogDisk(isFull);
  }

  /** The same for the disk of its store and its search indexes. */
  public void storeDiskIsFull(boolean isFull) {
    host.fillStoreDisk(isFull);
  }

  /** The same for its search indexes alone. */
  void searchDiskIsFull(boolean isFull) {
    host.fillSearchDisk(isFull);
  }

  /** Ends the process, and deletes the files of its search indexes. */
  void loseSearchFiles() {
    kill();
    host.loseSearchFiles();
  }

  HeapDirectories searchDisk() {
    return host.searchDisk();
  }

  /** Keeps the indexer of this and later processes from its work, or lets it go on. */
  void holdIndexer(boolean isHeld) {
    host.holdIndexer(isHeld);
  }

  /** Lets its disks sync nothing, or lets them go on. */
  public void stallDisk(boolean isStalled) {
    host.stallDisk(isStalled);
  }

  /** Lets each sync take 300 ms, or makes its disks fast again. */
  void slowDisk(boolean isSlow) {
    host.speed().delay(isSlow ? 300 : 0);
  }

  /** The last entry of its oplog. */
  public OpTime last() {
    return host.log().last();
  }

  /** The last entry of its oplog that survives a crash. */
  public OpTime durable() {
    return host.log().durable();
  }

  /** The last entry that it has applied. */
  public OpTime applied() {
    return host.applied();
  }

  /** The last entry that it knows to be committed. */
  public OpTime committed() {
    return host.committed();
  }

  /** All entries of its oplog; they have to be durable. */
  public List<String> entries() {
    List<String> entries = new ArrayList<>();
    try {
      OplogCursor cursor = host.log().after(OpTime.NULL);
      while (cursor.next()) {
        entries.add(cursor.opTime() + " " + new Doc(cursor.entry()));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return entries;
  }

  /** Stops the process as SIGSTOP does, or lets it go on. */
  public void pause(boolean isPaused) {
    if (isPaused) {
      host.pause();
    } else if (host.isPaused()) {
      host.resume();
    }
  }

  /** Has a serial executor of the running node do its work at once. */
  public void runPromptly(String executor) {
    host.threads().runPromptly(executor);
  }

  public boolean isAlive() {
    return host.isRunning();
  }

  public ReplicaNode node() {
    return host.node();
  }

  public HostPort host() {
    return host.address();
  }

  int place() {
    return host.place();
  }

  void logged(NodeLog.Event event) {
    events.add(event);
  }

  /** What its processes have logged. */
  public List<NodeLog.Event> events() {
    return events;
  }

  /** The messages of the events. */
  public List<String> messages() {
    return events.stream().map(NodeLog.Event::message).toList();
  }

  /** The documents in its rollback files. */
  public List<Doc> rolledBack() {
    return host.rolledBack();
  }

  public List<Throwable> faults() {
    return host.faults();
  }

  public MemberState state() {
    return node().membership().view().state();
  }

  public boolean isWritable() {
    return isAlive() && node().membership().view().isWritable();
  }

  /** Hands in a request and does no work for it but what happens at once. */
  public Pending begin(String database, String json) {
    return begin(set.connection(), database, json);
  }

  /** The same on a connection of the test's own. */
  Pending begin(Connection client, String database, String json) {
    Pending pending = new Pending();
    byte[] command = Json.parse(json).toByteArray();
    pending.operation(host.dispatcher().dispatch(client, database, command, pending));
    return pending;
  }

  /** Lets it finish what it has begun, unless that waits for something. */
  void settle() {
    set.advance(SETTLING_MILLIS);
  }

  /** Runs a command to its reply, for at most a minute of the set's time. */
  public Doc run(String database, String json) {
    Pending pending = begin(database, json);
    set.until(pending::isDone, MAX_MILLIS);
    return pending.reply();
  }

  public Doc ok(String database, String json) {
    Doc reply = run(database, json);
    assertThat(reply.get("ok").float64()).as("%s: %s", json, reply).isEqualTo(1.0);
    assertThat(reply.has("writeErrors")).as("%s: %s", json, reply).isFalse();
    assertThat(reply.has("writeConcernError")).as("%s: %s", json, reply).isFalse();
    return reply;
  }

  public Doc ok(String json) {
    return ok("test", json);
  }

  /** The documents of a collection in the order of their records, as relaxed JSON. */
  public List<String> documents(String database, String collection) {
    String find = "{find: '" + collection + "', batchSize: 1000000";
    Doc reply = ok(database, find + ", $readPreference: {mode: 'nearest'}}");
    List<String> documents = new ArrayList<>();
    FieldCursor each = Pending.at(reply, "cursor.firstBatch").doc().fields();
    while (each.next()) {
      documents.add(each.value().toString());
    }
    return documents;
  }

  @Override
  public String toString() {
    return host().toString();
  }
}
