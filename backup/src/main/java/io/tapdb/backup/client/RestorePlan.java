// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.level.FeatureLevel;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A moment that a backup directory can restore, and what that takes.
 *
 * @param backup whose files are used
 * @param upTo the last entry that is replayed
 * @param millis the time of which the result is the state
 * @param followedBytes the size of the entries after the end of the backup
 * @param passedOver a sentence for each newer backup that cannot be used
 * @param doubts why the result may not be the state that the operator expects
 */
public record RestorePlan(
    BackupDirectory directory,
    BackupManifest backup,
    OpTime upTo,
    long millis,
    long followedBytes,
    List<String> passedOver,
    List<String> doubts) {

  /** The newest moment. */
  public static RestorePlan newest(BackupDirectory directory) throws IOException {
    return new RestorePlanner(directory, null, RestorePlanner.NEWEST).plan();
  }

  /** One backup as of its own moment. */
  public static RestorePlan of(BackupDirectory directory, String name) throws IOException {
    BackupManifest backup = directory.description(name);
    checkLevel(backup, backup.source().featureLevel());
    return new RestorePlan(
        directory, backup, backup.end().entry(), backup.end().millis(), 0, List.of(), List.of());
  }

  /** Everything that was written up to a time, and nothing later. */
  public static RestorePlan until(BackupDirectory directory, long millis) throws IOException {
    return new RestorePlanner(directory, null, millis).plan();
  }

  static void checkLevel(BackupManifest backup, int level) {
    if (level > FeatureLevel.NEWEST) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED,
          "the backup " + backup.name() + " needs " + FeatureLevel.versions(level));
    }
  }

  /** The same for data that nobody will search. */
  public RestorePlan withoutSearchFiles() {
    return new RestorePlan(
        directory,
        backup.withoutSearchFiles(any -> true),
        upTo,
        millis,
        followedBytes,
        passedOver,
        doubts);
  }

  RestorePlan with(List<String> unusable, List<String> moreDoubts) {
    return new RestorePlan(
        directory,
        backup,
        upTo,
        millis,
        followedBytes,
        unusable,
        Stream.concat(doubts.stream(), moreDoubts.stream()).toList());
  }

  /** How many bytes restoring reads. */
  public long bytes() {
    return backup.bytes() + followedBytes;
  }
}
