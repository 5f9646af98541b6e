// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.StoredFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Carries out a {@link PrunePlan}. Markers go before manifests, and manifests before what they
 * need. So wherever it is interrupted, or watched by another tool, nothing looks lost.
 */
public final class Pruning {
  /** The names of a long oplog would not fit into the heap together. */
  private static final int NAMES_AT_ONCE = 1000;

  private Pruning() {}

  /** Locks a directory and prunes it, without a new backup. */
  public static PrunePlan run(BackupDirectory directory, KeepRule rule, long toolMillis)
      throws IOException {
    Closeable lock = directory.lock();
    try (lock) {
      PrunePlan plan = PrunePlan.of(directory, rule, toolMillis);
      carryOut(plan, directory.disk());
      return plan;
    }
  }

  /** The caller has held the lock since before the plan was made. */
  static void carryOut(PrunePlan plan, BackupDisk disk) throws IOException {
    RootListing root = plan.root();
    List<String> kept = plan.keptNames();
    List<String> boundary = plan.prunedBefore().stream().toList();
    for (String marker : markers(RootListing.COMPLETE, kept, root.completed())) {
      disk.create(marker).close();
    }
    if (!plan.mayRemove()) {
      return;
    }
    for (String marker : markers(RootListing.PRUNED, boundary, root.pruned())) {
      disk.create(marker).close();
    }
    disk.deleteLocked(markers(RootListing.COMPLETE, root.completed(), kept));
    disk.deleteLocked(plan.dropped().stream().map(BackupNames::manifestOf).toList());
    disk.deleteLocked(markers(RootListing.PRUNED, root.pruned(), boundary));
    disk.deleteLocked(
        plan.files().stream().map(file -> StoredFile.DIRECTORY + "/" + file).toList());
    List<LogSegment> log = plan.log();
    for (int from = 0; from < log.size(); from += NAMES_AT_ONCE) {
      List<LogSegment> some = log.subList(from, Math.min(from + NAMES_AT_ONCE, log.size()));
      disk.deleteLocked(some.stream().map(LogSegment::path).toList());
    }
  }

  private static List<String> markers(
      String kind, Collection<String> backups, Collection<String> except) {
    return backups.stream()
        .filter(name -> !except.contains(name))
        .map(name -> kind + name)
        .toList();
  }
}
