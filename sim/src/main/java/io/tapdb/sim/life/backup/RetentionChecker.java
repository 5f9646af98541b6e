// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.backup;

import io.tapdb.sim.life.backup.BackupCli.Span;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Guarantee;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks {@link Guarantee#RETENTION}: the directory has exactly the backups that {@code --keep}
 * promises, with the oplog since the oldest of them, and nothing older.
 */
final class RetentionChecker {
  private final Deployment deployment;
  private final BackupCli cli;
  private final RetentionPolicy policy;
  private List<Backup> backups = List.of();
  private List<Long> oplogFileStarts = List.of();

  /** For each backup, up to when the oplog has continued it at the last check. */
  private final Map<String, Long> spanEnds = new TreeMap<>();

  RetentionChecker(Deployment deployment, BackupCli cli, RetentionPolicy policy) {
    this.deployment = deployment;
    this.cli = cli;
    this.policy = policy;
  }

  /**
   * Lists the directory, which must be done whenever a process that may have pruned it reports or
   * ends. Returns the backups that are new.
   */
  List<Backup> checkListing() {
    List<Backup> listed = cli.list();
    List<Backup> added = listed.stream().filter(each -> !backups.contains(each)).toList();
    for (Backup backup : added) {
      backups = policy.kept(Stream.concat(backups.stream(), Stream.of(backup)).toList());
    }
    if (!listed.equals(backups)) {
      throw deployment.broken(
          Guarantee.RETENTION, "%s must leave %s, but has left %s", policy, backups, listed);
    }
    List<Long> starts = cli.oplogFileStarts();
    if (!added.isEmpty() && policy.keepOf(added.getLast()) > 0) {
      // a follower that lags may have stored old entries since the pruning
      checkRemoved(starts.stream().filter(oplogFileStarts::contains).toList());
    }
    oplogFileStarts = starts;
    return added;
  }

  private void checkRemoved(List<Long> starts) {
    Set<String> unreferenced = cli.unreferencedFiles();
    if (!unreferenced.isEmpty()) {
      throw deployment.broken(Guarantee.RETENTION, "pruning has left the files %s", unreferenced);
    }
    Backup oldest = backups.getFirst();
    if (starts.size() > 1 && Long.compareUnsigned(starts.get(1), oldest.timestamp()) < 0) {
      throw deployment.broken(
          Guarantee.RETENTION, "pruning has left oplog files that end before %s", oldest);
    }
  }

  /** Requires that a backup that stays also keeps the oplog after it. */
  void checkSpans(List<Span> spans) {
    long maxSkew = 2 * deployment.faults().maxClockErrorMillis();
    for (Span span : spans) {
      Long before = spanEnds.put(span.backup().name(), span.endMillis());
      if (before != null && span.endMillis() < before - maxSkew) {
        throw deployment.broken(
            Guarantee.RETENTION,
            "the oplog after %s ended at %s, and now ends at %s",
            span.backup(),
            Instant.ofEpochMilli(before),
            Instant.ofEpochMilli(span.endMillis()));
      }
    }
  }
}
