// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.backup;

import io.tapdb.sim.life.backup.BackupCli.Source;
import io.tapdb.sim.life.backup.BackupCli.Span;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The service that runs {@code backup --follow}, and what it has reported. */
final class Follower implements BackupCli.Output {
  private static final long CATCH_UP_MILLIS = 120_000;

  private final Deployment deployment;
  private final BackupCli cli;
  private final int keep;
  private final Consumer<Backup> onBackup;
  private final Source source;
  private long storedTimestamp;
  private long storedMillis;
  private boolean hasWarnedOfGap;
  private String lastFailure = "none";

  /** The follower has warned of no gap after this entry. */
  private long continuousFrom;

  Follower(Deployment deployment, BackupCli cli, int keep, Consumer<Backup> onBackup) {
    this.deployment = deployment;
    this.cli = cli;
    this.keep = keep;
    this.onBackup = onBackup;
    this.source =
        deployment.newRandom().nextInt(3) == 0 ? Source.SECONDARY_PREFERRED : Source.PRIMARY;
  }

  /** Starts the process, unless it runs. */
  void supervise() {
    if (!cli.isFollowing()) {
      cli.follow(source, keep, this);
    }
  }

  /**
   * Requires that the follower stores an entry of a repaired set, and has a backup to go with it.
   */
  void awaitStored(long timestamp) {
    BooleanSupplier isStored =
        () -> {
          supervise();
          return Long.compareUnsigned(storedTimestamp, timestamp) >= 0
              && cli.list().stream()
                  .anyMatch(each -> Long.compareUnsigned(each.timestamp(), continuousFrom) >= 0);
        };
    if (!deployment.poll(CATCH_UP_MILLIS, isStored)) {
      throw deployment.broken(
          Guarantee.RESTORES,
          "the follower does not catch up with a repaired set; its last failure: %s",
          lastFailure);
    }
  }

  /** Requires that the timeline has no gap but those of which the follower has warned. */
  void checkContinuity(List<Span> spans) {
    for (Span span : spans) {
      long start = span.backup().timestamp();
      if (Long.compareUnsigned(continuousFrom, start) <= 0
          && Long.compareUnsigned(start, storedTimestamp) <= 0
          && span.endMillis() < storedMillis) {
        throw deployment.broken(
            Guarantee.RESTORES,
            "the follower reports the oplog as stored up to %s, but after %s it ends at %s",
            Instant.ofEpochMilli(storedMillis),
            span.backup(),
            Instant.ofEpochMilli(span.endMillis()));
      }
    }
  }

  @Override
  public void completed(Backup backup) {
    onBackup.accept(backup);
  }

  @Override
  public void failed(String message, boolean isLocked) {
    lastFailure = message;
  }

  @Override
  public void stored(long timestamp, long millis) {
    if (hasWarnedOfGap) {
      hasWarnedOfGap = false;
      continuousFrom = cli.lastGapEnd();
    }
    storedTimestamp = timestamp;
    storedMillis = millis;
    deployment.reached(Feature.OPLOG_ARCHIVE);
  }

  @Override
  public void lostOplog() {
    hasWarnedOfGap = true;
  }
}
