// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup;

import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * What reading a whole backup folder has found.
 *
 * @param backups those whose description can be read, oldest first
 * @param problems a sentence for each file that is damaged or missing
 */
public record BackupCheck(List<Checked> backups, List<String> problems) {
  private static final int BUFFER_BYTES = 1 << 20;

  /**
   * What was found of one backup.
   *
   * @param sound whether all its files are there and undamaged
   * @param reachMillis up to when the followed oplog continues it
   */
  public record Checked(BackupManifest backup, boolean sound, long reachMillis) {}

  /** The size of what a check reads. */
  public static long bytes(BackupFolder folder) throws IOException {
    return folder.disk().list(StoredFile.FOLDER).values().stream().mapToLong(each -> each).sum()
        + LogSegment.list(folder.disk()).stream().mapToLong(LogSegment::bytes).sum();
  }

  /** Checks a folder without showing progress. */
  public static BackupCheck run(BackupFolder folder) throws IOException {
    return run(folder, bytes -> {});
  }

  /**
   * Compares every file with its checksum, and checks that the oplog has no gaps but those that it
   * knows of.
   *
   * @param progress receives the number of bytes of each piece that has been read
   * @throws TapdbException if the folder has no backup
   */
  public static BackupCheck run(BackupFolder folder, LongConsumer progress) throws IOException {
    if (folder.names().isEmpty()) {
      throw folder.nothingComplete();
    }
    Reading reading = new Reading(folder, progress);
    reading.followedLog();
    List<Checked> backups = new ArrayList<>();
    for (String name : folder.names()) {
      try {
        backups.add(reading.backup(folder.description(name)));
      } catch (TapdbException unreadable) {
        reading.problems.add(unreadable.getMessage());
      }
    }
    return new BackupCheck(backups, List.copyOf(reading.problems));
  }

  private static final class Reading {
    final Set<String> problems = new LinkedHashSet<>();
    private final BackupFolder folder;
    private final LongConsumer progress;
    private final Map<StoredFile, Boolean> sound = new HashMap<>();
    private final byte[] buffer = new byte[BUFFER_BYTES];

    Reading(BackupFolder folder, LongConsumer progress) {
      this.folder = folder;
      this.progress = progress;
    }

    void followedLog() throws IOException {
      LogSegment before = null;
      OpTime end = null;
      for (LogSegment segment : LogSegment.list(folder.disk())) {
        if (end != null && !segment.first() && !segment.after().equals(end)) {
          problems.add(segment.doesNotFollow(before, folder).getMessage());
        }
        before = segment;
        try {
          end = segment.end(folder);
        } catch (TapdbException damaged) {
          problems.add(damaged.getMessage());
          end = null;
        }
        progress.accept(segment.bytes());
      }
    }

    Checked backup(BackupManifest backup) throws IOException {
      boolean all = true;
      for (StoredFile file : backup.files()) {
        if (!sound.containsKey(file)) {
          sound.put(file, isSound(file));
        }
        all &= sound.get(file);
      }
      if (all) {
        RestorePlan plan = RestorePlan.of(folder, backup.name());
        new LogWalk(folder, backup.baseAt(), plan.upTo(), (opTime, entry) -> true)
            .throughBackup(backup);
      }
      return new Checked(backup, all, Math.max(reach(backup), backup.end().millis()));
    }

    private long reach(BackupManifest backup) throws IOException {
      LogWalk walk = new LogWalk(folder, backup.end().entry(), null, (opTime, entry) -> true);
      try {
        walk.throughFollowed();
      } catch (TapdbException damaged) {
        problems.add(damaged.getMessage());
      }
      return walk.millis();
    }

    private boolean isSound(StoredFile file) throws IOException {
      try {
        folder.read(file, buffer, (offset, bytes, length) -> progress.accept(length));
        return true;
      } catch (TapdbException damaged) {
        problems.add(damaged.getMessage());
        return false;
      }
    }
  }
}
