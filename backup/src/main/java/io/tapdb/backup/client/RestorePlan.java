// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.level.FeatureLevel;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * A moment that a backup directory can restore, and what that takes.
 *
 * @param backup whose files are used
 * @param upTo the last entry that is replayed
 * @param millis the time of which the result is the state
 * @param followedBytes the size of the entries after the end of the backup
 */
public record RestorePlan(
    BackupDirectory directory,
    BackupManifest backup,
    OpTime upTo,
    long millis,
    long followedBytes) {

  /** The newest backup with all of the oplog that follows it. */
  public static RestorePlan newest(BackupDirectory directory) throws IOException {
    List<String> names = directory.names();
    if (names.isEmpty()) {
      throw directory.nothingComplete();
    }
    return reach(directory, directory.description(names.getLast()), Long.MAX_VALUE);
  }

  /** One backup as of its own moment. */
  public static RestorePlan of(BackupDirectory directory, String name) throws IOException {
    BackupManifest backup = directory.description(name);
    checkLevel(backup, backup.source().featureLevel());
    return new RestorePlan(directory, backup, backup.end().entry(), backup.end().millis(), 0);
  }

  /**
   * Everything that was written up to a time, and nothing later.
   *
   * @throws TapdbException if the directory does not cover that time; the message says what it does
   */
  public static RestorePlan until(BackupDirectory directory, long millis) throws IOException {
    BackupManifest later = null;
    for (String name : directory.names().reversed()) {
      BackupManifest backup = directory.description(name);
      if (backup.end().writtenMillis() <= millis) {
        RestorePlan plan = reach(directory, backup, millis);
        if (plan.millis() < millis) {
          throw notCovered(millis, "the nearest moment before it is " + time(plan.millis()), later);
        }
        return plan;
      }
      later = backup;
    }
    throw later == null
        ? directory.nothingComplete()
        : notCovered(millis, "there is no backup before it", later);
  }

  private static TapdbException notCovered(long millis, String before, BackupManifest later) {
    return new TapdbException(
        ErrorCode.OPERATION_FAILED,
        "the backups do not cover "
            + time(millis)
            + ": "
            + before
            + (later == null ? "" : ", the nearest after it is " + time(later.end().millis())));
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  /** How far a backup gets towards a time. */
  static RestorePlan reach(BackupDirectory directory, BackupManifest backup, long wanted)
      throws IOException {
    long[] written = {backup.end().writtenMillis()};
    LogWalk walk =
        new LogWalk(
            directory,
            backup.end().entry(),
            null,
            (opTime, entry) -> {
              written[0] = Math.max(written[0], LogBatch.wallMillis(entry));
              return written[0] <= wanted;
            });
    try {
      if (wanted > backup.end().millis()) {
        walk.throughFollowed();
      }
    } catch (TapdbException damaged) {
      long sound = Math.max(walk.millis(), backup.end().millis());
      if (sound < wanted) {
        throw new TapdbException(
            damaged.code(),
            damaged.getMessage() + "; --until " + time(sound) + " does not need it");
      }
    }
    checkLevel(backup, Math.max(backup.source().featureLevel(), walk.featureLevel()));
    long covered = Math.max(written[0], Math.max(backup.end().millis(), walk.millis()));
    return new RestorePlan(directory, backup, walk.at(), Math.min(covered, wanted), walk.bytes());
  }

  private static void checkLevel(BackupManifest backup, int level) {
    if (level > FeatureLevel.NEWEST) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED,
          "the backup " + backup.name() + " needs " + FeatureLevel.versions(level));
    }
  }

  /** The same for data that nobody will search. */
  public RestorePlan withoutSearchFiles() {
    return new RestorePlan(
        directory, backup.withoutSearchFiles(any -> true), upTo, millis, followedBytes);
  }

  /** How many bytes restoring reads. */
  public long bytes() {
    return backup.bytes() + followedBytes;
  }
}
