// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.life;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.tapdb.acceptance.bucket.Bucket;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The course of a life: workloads and backups begin, the set is upgraded, and each event occurs.
 */
final class RealLife implements AutoCloseable {
  private static final String DATABASE = "shop";

  /** With this latency window, the read preference {@code nearest} chooses among all members. */
  private static final String CLIENT_OPTIONS =
      Members.URI_OPTIONS
          + "&readConcernLevel=majority&localThresholdMS=10000"
          + "&heartbeatFrequencyMS=2000&socketTimeoutMS=30000";

  /** A fault or an operator's task, with the guarantee that its failure violates. */
  private enum Event {
    KILL(Guarantee.AVAILABILITY),
    PAUSE(Guarantee.AVAILABILITY),
    FLIPPED_BIT(Guarantee.HEALING),
    LOST_SEARCH_FILES(Guarantee.SEARCH),
    OVERSIZED_SEARCH(Guarantee.SEARCH),
    IMPORT(Guarantee.IMPORTS),
    WRONG_UPDATE(Guarantee.RESTORES);

    private final Guarantee guarantee;

    Event(Guarantee guarantee) {
      this.guarantee = guarantee;
    }
  }

  private final TestCluster set;
  private final Path directory;
  private final Members members;
  private final MongoClient client;
  private final MongoDatabase database;
  private final Violations violations = new Violations();
  private final List<WorkloadThread> threads = new ArrayList<>();
  private CatalogWorkload catalog;
  private Backups backups;

  RealLife(TestCluster set, Path directory) {
    this.set = set;
    this.directory = directory;
    this.members = new Members(set);
    this.client = MongoClients.create(set.uri(CLIENT_OPTIONS).replace("tapdb://", "mongodb://"));
    this.database = client.getDatabase(DATABASE);
  }

  /** Returns the violations. The life ends early only if the set does not recover. */
  List<String> play(Bucket bucket, boolean skipsUpgrade, RandomGenerator random)
      throws IOException, InterruptedException {
    startWorkloads(random);
    violations.enter("backup");
    backups = new Backups(set, bucket);
    RandomGenerator order = fork(random);
    if (!skipsUpgrade && !violations.check(Guarantee.UPGRADES, () -> upgrade(order))) {
      return violations.all();
    }
    List<Event> events = shuffled(Event.values(), random);
    // every life has at least one unplanned failover
    Event failover = random.nextBoolean() ? Event.KILL : Event.PAUSE;
    for (Event event : events) {
      boolean hitsPrimary = event == failover || random.nextBoolean();
      violations.check(event.guarantee, () -> inject(event, hitsPrimary, fork(random)));
      if (!violations.check(Guarantee.AVAILABILITY, this::recover)) {
        return violations.all();
      }
      violations.check(Guarantee.MIRRORS, catalog::awaitMirrored);
      violations.check(Guarantee.HEALTH, members::awaitHealthy);
    }
    verify();
    return violations.all();
  }

  /** A generator for a part whose number of draws depends on timing. */
  private static RandomGenerator fork(RandomGenerator random) {
    return Seeds.random(random.nextLong());
  }

  private static <T> List<T> shuffled(T[] values, RandomGenerator random) {
    List<T> all = new ArrayList<>(List.of(values));
    Collections.shuffle(all, random);
    return all;
  }

  private void startWorkloads(RandomGenerator random) {
    IntStream.range(0, set.size()).forEach(members::awaitReady);
    catalog = new CatalogWorkload(client, database);
    for (Workload workload :
        List.of(
            catalog,
            new AppendWorkload(database),
            new TransferWorkload(client, database),
            new CursorWorkload(database),
            new StreamWorkload(database))) {
      threads.add(new WorkloadThread(workload, fork(random), violations));
    }
  }

  /** Follows docs/operate/upgrading.md: the secondaries, then the primary, then the tools. */
  private void upgrade(RandomGenerator random) throws IOException {
    int primary = set.awaitPrimary();
    List<Integer> order =
        new ArrayList<>(
            IntStream.range(0, set.size()).filter(member -> member != primary).boxed().toList());
    Collections.shuffle(order, random);
    order.add(primary);
    set.install(NodeUnderTest.launcher());
    for (int member : order) {
      violations.enter("upgrade of member " + member);
      members.stepDown(member);
      set.process(member).stop();
      WorkloadThread.awaitProgress(threads);
      start(member);
    }
    violations.enter("upgrade of the follower");
    backups.restartFollower();
    WorkloadThread.awaitProgress(threads);
  }

  private void inject(Event event, boolean hitsPrimary, RandomGenerator random)
      throws IOException, InterruptedException {
    int offset = hitsPrimary ? 0 : random.nextInt(1, set.size());
    int victim = (set.awaitPrimary() + offset) % set.size();
    boolean hasVictim = event != Event.IMPORT && event != Event.WRONG_UPDATE;
    violations.enter(event + (hasVictim ? " on member " + victim + ", " + set.state(victim) : ""));
    switch (event) {
      case KILL -> {
        set.process(victim).kill();
        checkOutage();
        start(victim);
      }
      case PAUSE -> {
        set.freeze(victim, true);
        checkOutage();
        set.freeze(victim, false);
      }
      case FLIPPED_BIT -> {
        members.damageAndHeal(victim, random);
        checkReadiness(victim);
      }
      case LOST_SEARCH_FILES -> {
        set.process(victim).stop();
        NodeUnderTest.delete(set.dataDirectory(victim).resolve("search"));
        start(victim);
      }
      case OVERSIZED_SEARCH -> {
        try (MongoClient direct = members.connect(victim)) {
          OversizedSearch.check(
              direct.getDatabase(DATABASE).getCollection(CatalogWorkload.PRODUCTS), random);
        }
      }
      case IMPORT -> {
        for (TableImport.Notation notation :
            shuffled(TableImport.Notation.values(), random).subList(0, 2)) {
          TableImport table = new TableImport(notation, directory, random);
          violations.check(Guarantee.IMPORTS, () -> table.check(set, database));
        }
      }
      case WRONG_UPDATE -> catalog.overwriteAndRestore(backups, random);
    }
  }

  /** While one member is out, the others serve every workload, and health reports a problem. */
  private void checkOutage() {
    violations.check(Guarantee.AVAILABILITY, () -> WorkloadThread.awaitProgress(threads));
    violations.check(Guarantee.HEALTH, members::awaitUnhealthy);
  }

  private void start(int member) throws IOException {
    set.startMember(member);
    checkReadiness(member);
  }

  /** A member that has become ready answers its first search. */
  private void checkReadiness(int member) {
    try (MongoClient direct = members.connect(member)) {
      members.awaitReady(member);
      violations.check(Guarantee.HEALTH, () -> catalog.assertSearchable(direct));
    }
  }

  /** Reports and restarts the members that have ended, and waits until the whole set serves. */
  private void recover() throws IOException {
    WorkloadThread.awaitProgress(threads);
    for (int member = 0; member < set.size(); member++) {
      if (!set.isAlive(member)) {
        violations.add(
            Guarantee.AVAILABILITY,
            new AssertionError("a member has ended; see " + set.log(member)));
        set.startMember(member);
      }
    }
    IntStream.range(0, set.size()).forEach(members::awaitReady);
    set.awaitEqual();
  }

  private void verify() {
    violations.enter("final checks");
    threads.forEach(WorkloadThread::stop);
    threads.forEach(WorkloadThread::verify);
    violations.check(
        Guarantee.DURABILITY, () -> catalog.assertEqualsModel(CatalogWorkload.PRODUCTS));
    violations.check(Guarantee.MIRRORS, catalog::awaitMirrored);
    violations.check(Guarantee.HEALING, members::assertIntact);
    violations.check(Guarantee.CONSISTENCY, () -> members.assertEqual(DATABASE));
    violations.check(Guarantee.RESTORES, backups::verify);
    violations.check(Guarantee.HEALTH, members::awaitHealthy);
  }

  @Override
  public void close() {
    threads.forEach(WorkloadThread::stop);
    client.close();
  }
}
