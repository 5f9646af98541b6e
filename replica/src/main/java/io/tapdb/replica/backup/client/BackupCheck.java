// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup.client;

import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.backup.BackupManifest;
import io.tapdb.replica.backup.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * What reading a whole backup directory has found.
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
  public static long bytes(BackupDirectory directory) throws IOException {
    return directory.disk().list(StoredFile.DIRECTORY).values().stream()
            .mapToLong(each -> each)
            .sum()
        + LogSegment.list(directory.disk()).stream().mapToLong(LogSegment::bytes).sum();
  }

  /** Checks a directory without showing progress. */
  public static BackupCheck run(BackupDirectory directory) throws IOException {
    return run(directory, bytes -> {});
  }

  /**
   * Compares every file with its checksum, and checks that the oplog has no gaps but those that it
   * knows of.
   *
   * @param progress receives the number of bytes of each piece that has been read
   * @throws TapdbException if the directory has no backup
   */
  public static BackupCheck run(BackupDirectory directory, LongConsumer progress)
      throws IOException {
    if (directory.names().isEmpty()) {
      throw directory.nothingComplete();
    }
    Reading reading = new Reading(directory, progress);
    reading.followedLog();
    List<Checked> backups = new ArrayList<>();
    for (String name : directory.names()) {
      try {
        backups.add(reading.backup(directory.description(name)));
      } catch (TapdbException unreadable) {
        reading.problems.add(unreadable.getMessage());
      }
    }
    return new BackupCheck(backups, List.copyOf(reading.problems));
  }

  private static final class Reading {
    final Set<String> problems = new LinkedHashSet<>();
    private final BackupDirectory directory;
    private final LongConsumer progress;
    private final Map<StoredFile, Boolean> sound = new HashMap<>();
    private final byte[] buffer = new byte[BUFFER_BYTES];

    Reading(BackupDirectory directory, LongConsumer progress) {
      this.directory = directory;
      this.progress = progress;
    }

    void followedLog() throws IOException {
      LogSegment before = null;
      OpTime end = null;
      for (LogSegment segment : LogSegment.list(directory.disk())) {
        if (end != null && !segment.first() && !segment.after().equals(end)) {
          problems.add(segment.doesNotFollow(before, directory).getMessage());
        }
        before = segment;
        try {
          end = segment.end(directory);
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
        RestorePlan plan = RestorePlan.of(directory, backup.name());
        new LogWalk(directory, backup.baseAt(), plan.upTo(), (opTime, entry) -> true)
            .throughBackup(backup);
      }
      return new Checked(backup, all, Math.max(reach(backup), backup.end().millis()));
    }

    private long reach(BackupManifest backup) throws IOException {
      LogWalk walk = new LogWalk(directory, backup.end().entry(), null, (opTime, entry) -> true);
      try {
        walk.throughFollowed();
      } catch (TapdbException damaged) {
        problems.add(damaged.getMessage());
      }
      return walk.millis();
    }

    private boolean isSound(StoredFile file) throws IOException {
      try {
        directory.read(file, buffer, (offset, bytes, length) -> progress.accept(length));
        return true;
      } catch (TapdbException damaged) {
        problems.add(damaged.getMessage());
        return false;
      }
    }
  }
}
