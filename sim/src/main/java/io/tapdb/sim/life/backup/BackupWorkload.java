// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.backup;

import io.tapdb.sim.life.backup.BackupCli.Source;
import io.tapdb.sim.life.backup.BackupCli.Span;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.RequestLoop;
import io.tapdb.sim.life.model.Workload;
import io.tapdb.sim.set.FaultKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Backs up a set as the manual and the chart do: by a nightly command with {@code --keep}, and by a
 * follower. The host of the tools shares some of the members' crashes.
 */
public final class BackupWorkload implements Workload {
  private static final int[] KEEPS = {1, 2, 2, 2, 2, 3, 3, 7};
  private static final long MAX_DELAY_MILLIS = 15_000;
  private static final long PROBE_MILLIS = 3000;
  private static final long MAX_SUPERVISION_MILLIS = 8000;

  /** About as long as a backup takes. */
  private static final long MAX_CRASH_DELAY_MILLIS = 60;

  /** The tool waits ten minutes for a source to open a backup. */
  private static final long BACKUP_MILLIS = 700_000;

  private final Deployment deployment;
  private final BackupCli cli;
  private final RandomGenerator random;
  private final WriteHistory history = new WriteHistory();
  private final ArticleWriter writer;
  private final RetentionPolicy policy;
  private final RetentionChecker retention;
  private final RestoreChecker restores;
  private final Mistakes mistakes;
  private final Optional<Follower> follower;
  private final RequestLoop supervision;

  /** Beside a follower that prunes, the commands may stop, or never begin. */
  private int nightsLeft;

  private boolean isBackupDue;

  public BackupWorkload(Deployment deployment, BackupCli cli) {
    this.deployment = deployment;
    this.cli = cli;
    this.random = deployment.newRandom();
    this.writer = new ArticleWriter(deployment, history);
    boolean follows = deployment.has(Feature.OPLOG_ARCHIVE);
    boolean followerPrunes = follows && random.nextBoolean();
    this.policy = new RetentionPolicy(drawKeep(), followerPrunes ? drawKeep() : 0);
    this.nightsLeft =
        followerPrunes && random.nextBoolean() ? random.nextInt(5) : Integer.MAX_VALUE;
    this.retention = new RetentionChecker(deployment, cli, policy);
    this.restores = new RestoreChecker(deployment, cli, history);
    this.mistakes = new Mistakes(deployment, writer, restores);
    this.follower =
        follows
            ? Optional.of(
                new Follower(
                    deployment, cli, policy.followerKeep(), backup -> checkReported(backup, false)))
            : Optional.empty();
    this.supervision = new RequestLoop(deployment, MAX_SUPERVISION_MILLIS, this::supervise);
  }

  private int drawKeep() {
    return KEEPS[random.nextInt(KEEPS.length)];
  }

  @Override
  public void setUp() {
    deployment.log("backups with %s", policy);
    writer.setUp();
    isBackupDue = follower.isEmpty();
    verify();
  }

  @Override
  public void start() {
    writer.start();
    supervision.start();
    isBackupDue = nightsLeft-- > 0;
    if (random.nextBoolean()) {
      deployment.later(random.nextLong(MAX_DELAY_MILLIS), this::tryBackup);
    }
    if (deployment.has(Feature.RESTORES)) {
      deployment.later(random.nextLong(MAX_DELAY_MILLIS), mistakes::playDay);
    }
  }

  @Override
  public void probe() {
    tryBackup();
    deployment.runUntil(PROBE_MILLIS, () -> !cli.isBackingUp());
  }

  @Override
  public void stop() {
    writer.stop();
    supervision.stop();
  }

  @Override
  public void verify() {
    writer.commitBarrier();
    requireBackup();
    long barrier = history.acknowledgedTimestamp();
    follower.ifPresent(service -> service.awaitStored(barrier));
    checkDirectory();
    List<Span> spans = restores.spans();
    retention.checkSpans(spans);
    if (follower.isPresent()) {
      follower.get().checkContinuity(spans);
      restores.restoreNewest(barrier);
    }
    restores.sample(spans);
    restores.judge();
  }

  private void supervise(Runnable done) {
    follower.ifPresent(Follower::supervise);
    maybeCrash();
    done.run();
  }

  private void maybeCrash() {
    Set<FaultKind> faults = deployment.faults().kinds();
    if ((faults.contains(FaultKind.KILL) || faults.contains(FaultKind.POWER_LOSS))
        && random.nextInt(3) == 0) {
      deployment.later(random.nextLong(MAX_CRASH_DELAY_MILLIS), this::crash);
    }
  }

  /** At times the follower stays down for the day, so that it can fall off the oplog. */
  private void crash() {
    deployment.log("the backup host loses power");
    cli.losePower();
    checkDirectory();
    if (random.nextInt(3) == 0) {
      supervision.stop();
    }
  }

  /** Starts the backup of the day on a set that may have faults, so it may fail. */
  private void tryBackup() {
    if (isBackupDue && !cli.isBackingUp()) {
      List<Source> sources = List.of(Source.values());
      new Nightly(sources.get(random.nextInt(sources.size())), false).start();
      maybeCrash();
    }
  }

  /** On a repaired set, only the lock of the follower's backup is a reason to try again. */
  private void requireBackup() {
    BooleanSupplier isComplete =
        () -> {
          if (isBackupDue && !cli.isBackingUp()) {
            new Nightly(Source.PRIMARY, true).start();
          }
          return !isBackupDue;
        };
    if (!deployment.poll(BACKUP_MILLIS, isComplete)) {
      throw deployment.broken(Guarantee.RESTORES, "a backup of a repaired set does not end");
    }
  }

  private void checkReported(Backup backup, boolean byCommand) {
    if (!cli.list().contains(backup)) {
      throw deployment.broken(
          Guarantee.RESTORES, "%s is reported complete, and is missing", backup);
    }
    if (backup.byCommand() != byCommand) {
      throw deployment.broken(Guarantee.RETENTION, "%s has a wrong takenBy", backup);
    }
    checkDirectory();
    deployment.reached(Feature.BACKUPS);
  }

  private void checkDirectory() {
    retention.checkListing().forEach(restores::restore);
  }

  /** One run of the nightly command. */
  private final class Nightly implements BackupCli.Output {
    private final Source source;
    private final boolean mustSucceed;
    private final long acknowledgedBefore = history.acknowledgedTimestamp();

    Nightly(Source source, boolean mustSucceed) {
      this.source = source;
      this.mustSucceed = mustSucceed;
    }

    void start() {
      cli.backUp(source, policy.commandKeep(), this);
    }

    @Override
    public void completed(Backup backup) {
      if (source == Source.PRIMARY
          && Long.compareUnsigned(backup.timestamp(), acknowledgedBefore) < 0) {
        throw deployment.broken(
            Guarantee.RESTORES,
            "%s lacks a write that a majority had acknowledged before it began",
            backup);
      }
      isBackupDue = false;
      checkReported(backup, true);
    }

    @Override
    public void failed(String message, boolean isLocked) {
      if (mustSucceed && !isLocked) {
        throw deployment.broken(
            Guarantee.RESTORES, "a backup of a repaired set fails: %s", message);
      }
    }
  }
}
