// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
   * @param sound whether all files that a restore needs are there and undamaged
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
    List<BackupManifest> readable = new ArrayList<>();
    for (String name : directory.names()) {
      try {
        readable.add(directory.description(name));
      } catch (TapdbException unreadable) {
        reading.problems.add(unreadable.getMessage());
      }
    }
    RootListing root = RootListing.of(directory.disk());
    Optional<LogSegment> oldest = LogSegment.list(directory.disk()).stream().findFirst();
    List<BackupManifest> continued =
        readable.stream()
            .dropWhile(
                each ->
                    root.standsAlone(each.name())
                        && oldest.filter(file -> file.reachesBackTo(each.end().entry())).isEmpty())
            .toList();
    reading.followedLog(continued.isEmpty() ? OpTime.NULL : continued.getFirst().end().entry());
    List<Long> reaches =
        new ArrayList<>(Collections.nCopies(readable.size() - continued.size(), 0L));
    reaches.addAll(reading.reaches(continued));
    List<Checked> backups = new ArrayList<>();
    for (int i = 0; i < readable.size(); i++) {
      BackupManifest backup = readable.get(i);
      try {
        long reach = Math.max(reaches.get(i), backup.end().millis());
        backups.add(new Checked(backup, reading.isSound(backup), reach));
      } catch (TapdbException unusable) {
        reading.problems.add(unusable.getMessage());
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

    /** A follower that was frozen may have stored a file from before the oldest backup. */
    void followedLog(OpTime oldest) throws IOException {
      LogSegment before = null;
      OpTime end = null;
      List<LogSegment> segments = LogSegment.list(directory.disk());
      directory.disk().expect(segments);
      for (LogSegment segment : segments) {
        boolean mayBegin = segment.first() || segment.reachesBackTo(oldest);
        if (end != null && !mayBegin && !segment.follows(end)) {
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

    boolean isSound(BackupManifest backup) throws IOException {
      boolean all = true;
      directory
          .disk()
          .expect(backup.files().stream().filter(file -> !sound.containsKey(file)).toList());
      for (StoredFile file : backup.files()) {
        if (!sound.containsKey(file)) {
          sound.put(file, isSound(file));
        }
        all &= sound.get(file) || file.isDispensable();
      }
      if (all) {
        RestorePlan plan = RestorePlan.of(directory, backup.name());
        new LogWalk(directory, backup.baseAt(), plan.upTo(), (opTime, entry) -> true)
            .throughBackup(backup);
      }
      return all;
    }

    /** Up to when the oplog continues each backup; it is read once for all of them. */
    List<Long> reaches(List<BackupManifest> backups) throws IOException {
      List<Long> reaches = new ArrayList<>();
      OpTime next = null;
      for (BackupManifest backup : backups.reversed()) {
        LogWalk walk = new LogWalk(directory, backup.end().entry(), next, (opTime, entry) -> true);
        try {
          walk.throughFollowed();
        } catch (TapdbException damaged) {
          problems.add(damaged.getMessage());
        }
        reaches.addFirst(Math.max(walk.millis(), walk.at().equals(next) ? reaches.getFirst() : 0));
        next = backup.end().entry();
      }
      return reaches;
    }

    private boolean isSound(StoredFile file) throws IOException {
      try {
        directory.read(file, buffer, (offset, bytes, length) -> progress.accept(length));
        return true;
      } catch (TapdbException damaged) {
        problems.add(
            damaged.getMessage()
                + (file.isDispensable()
                    ? "; a restored node builds that search index instead"
                    : ""));
        return false;
      }
    }
  }
}
