// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.acceptance.chaos.fault.FullDisk;
import io.tapdb.acceptance.chaos.work.Accounts;
import io.tapdb.acceptance.chaos.work.Appends;
import io.tapdb.acceptance.chaos.work.Bank;
import io.tapdb.acceptance.chaos.work.CausalSessions;
import io.tapdb.acceptance.chaos.work.ClientThreads;
import io.tapdb.acceptance.chaos.work.Lists;
import io.tapdb.acceptance.chaos.work.Registers;
import io.tapdb.acceptance.chaos.work.RollbackVisibility;
import io.tapdb.acceptance.chaos.work.Watchers;
import io.tapdb.acceptance.chaos.work.Workload;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.harness.node.SmallDisk;
import io.tapdb.harness.set.SetAccess;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.Document;

/** One run: a set under faults while clients work, then healed, compared and checked. */
final class ChaosRun {
  private static final int DISK_MEGABYTES = 1536;
  private static final Duration EQUAL = Duration.ofMinutes(2);
  static final String OPTIONS = "&w=majority&wtimeoutMS=6000";

  private final ChaosPlan plan;
  private final Path directory;
  private final SetAccess access;
  private final List<String> problems = new ArrayList<>();
  private PrintWriter log;

  /**
   * A run that has not started.
   *
   * @param directory for data and logs
   */
  ChaosRun(ChaosPlan plan, Path directory, SetAccess access) {
    this.plan = plan;
    this.directory = directory;
    this.access = access;
  }

  /** Runs and returns the outcome. */
  Outcome run() throws IOException, InterruptedException {
    Files.createDirectories(directory);
    Optional<SmallDisk> disk = SmallDisk.mount(directory.resolve("m0"), DISK_MEGABYTES);
    try (PrintWriter lines =
        new PrintWriter(
            Files.newBufferedWriter(directory.resolve("chaos.log"), StandardCharsets.UTF_8),
            true)) {
      log = lines;
      return run(disk.orElse(null));
    } finally {
      if (disk.isPresent()) {
        disk.get().close();
      }
    }
  }

  private void log(String line) {
    log.println(Instant.now() + " " + line);
  }

  private Outcome run(SmallDisk disk) throws IOException, InterruptedException {
    try (TestCluster set = TestCluster.start(directory, plan.shape(), access);
        TapClient client = set.connect(OPTIONS);
        CausalSessions diaries = new CausalSessions(client);
        Watchers watchers = new Watchers(set, client)) {
      set.awaitHealthy();
      long firstTerm = term(set);
      List<Workload> workloads =
          List.of(
              new Registers(client),
              new Lists(client),
              new Bank(client),
              new Accounts(client),
              new Appends(client),
              diaries,
              new RollbackVisibility(client),
              watchers);
      ClientThreads crowd = new ClientThreads(workloads, plan.seed(), plan.rate());
      FaultInjector storm = new FaultInjector(set, plan.schedules(0, disk), this::log);
      Thread.sleep(plan.length());
      storm.calm();
      problems.addAll(storm.problems());
      try {
        heal(set, crowd);
      } catch (IllegalStateException | TapException stuck) {
        problems.add("after all faults have ended: " + stuck.getMessage());
      }
      crowd.stop();
      problems.addAll(crowd.problems());
      if (problems.isEmpty()) {
        compare(set, client, workloads);
      }
      return new Outcome(
          problems, storm.struck(), crowd, term(set) - firstTerm, remarks(workloads));
    }
  }

  static long term(TestCluster set) {
    int primary = set.primary();
    return primary < 0 ? 0 : set.status(primary).get("term", 0L);
  }

  private void heal(TestCluster set, ClientThreads crowd) {
    log("all faults have ended");
    set.awaitHealthy();
    TestCluster.await("a primary", () -> set.primary() >= 0);
    crowd.awaitProgress();
    log("all is well");
  }

  private void compare(TestCluster set, TapClient client, List<Workload> workloads) {
    problems.addAll(differences(set, List.of("test", FullDisk.DATABASE)));
    for (Workload workload : workloads) {
      workload.collections().forEach(collection -> validate(set, collection));
      workload
          .check(client.withReadConcern(TapReadConcern.MAJORITY).database())
          .forEach(problem -> problems.add(workload.name() + ": " + problem));
    }
  }

  /** Waits until all members have the same data; names the databases in which they do not. */
  static List<String> differences(TestCluster set, List<String> databases) {
    List<String> found = new ArrayList<>();
    for (String database : databases) {
      try {
        TestCluster.await("equal data", EQUAL, () -> hashes(set, database).size() == 1);
      } catch (IllegalStateException different) {
        found.add("members differ in " + database + ": " + hashes(set, database));
      }
    }
    return found;
  }

  /** Runs {@code validate} on every member, which compares its indexes with its documents. */
  private void validate(TestCluster set, String collection) {
    for (int i = 0; i < set.size(); i++) {
      if (hasData(set, i)) {
        Document command =
            new Document("validate", collection)
                .append("full", true)
                .append("$readPreference", new Document("mode", "secondaryPreferred"));
        Document report = set.direct(i).database("test").runCommand(command);
        if (!report.getBoolean("valid", false)) {
          problems.add("m" + i + ": " + report.toJson());
        }
      }
    }
  }

  private static boolean hasData(TestCluster set, int member) {
    return !set.hello(member).getBoolean("arbiterOnly", false);
  }

  /**
   * The hashes of all data-bearing members; a member that does not answer has a unique one, so that
   * nothing equals it.
   */
  private static Set<String> hashes(TestCluster set, String database) {
    Set<String> hashes = new HashSet<>();
    for (int i = 0; i < set.size(); i++) {
      if (hasData(set, i)) {
        try {
          hashes.add(set.hash(i, database));
        } catch (TapException notNow) {
          hashes.add("m" + i + ": " + notNow.getMessage());
        }
      }
    }
    return hashes;
  }

  static List<String> remarks(List<Workload> workloads) {
    return workloads.stream()
        .filter(workload -> !workload.remark().isEmpty())
        .map(workload -> workload.name() + ": " + workload.remark())
        .toList();
  }
}
