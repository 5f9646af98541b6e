// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.FileSum;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Reads the entries that follow the files of a backup, without a gap: those up to its end, and then
 * those of the followed oplog.
 */
final class LogWalk {
  /** Receives the entries. */
  interface Visitor {
    /** Returns false if the walk ends before this entry. */
    boolean visit(OpTime opTime, byte[] entry) throws IOException;

    /** No other entry follows up to that time. Returns false if the walk ends here. */
    default boolean dated(long millis) {
      return true;
    }
  }

  private final BackupDirectory directory;
  private final Visitor visitor;
  private final OpTime last;
  private OpTime at;
  private long millis;
  private long bytes;
  private int featureLevel;
  private boolean ended;

  /** The file of the followed oplog that is being read, or null. */
  private LogSegment reading;

  /** Whether the file that is being read is known to belong to the history of the backup. */
  private boolean joined;

  /**
   * A walk that begins after an entry.
   *
   * @param last nothing is read after this entry; null to read on as far as possible
   */
  LogWalk(BackupDirectory directory, OpTime after, OpTime last, Visitor visitor) {
    this.directory = directory;
    this.at = after;
    this.last = last;
    this.visitor = visitor;
  }

  /** The last entry that was visited. */
  OpTime at() {
    return at;
  }

  /** Up to when the batches that were read to their end have all entries; 0 if there were none. */
  long millis() {
    return millis;
  }

  /** The size of the entries that were visited. */
  long bytes() {
    return bytes;
  }

  int featureLevel() {
    return featureLevel;
  }

  /** Walks from the files of a backup to its end. */
  void throughBackup(BackupManifest backup) throws IOException {
    for (StoredFile file : backup.filesOf(StoredFile.LOG)) {
      through(file.path());
    }
    if (!at.equals(backup.end().entry())) {
      throw FileSum.damaged(
          "the backup " + backup.name(),
          "its data end at " + at + ", not at " + backup.end().entry());
    }
  }

  /**
   * Walks on through the followed oplog, until it ends or has a gap that it knows of.
   *
   * @throws TapdbException if a file is damaged or missing
   */
  void throughFollowed() throws IOException {
    List<LogSegment> all = isOver() ? List.of() : LogSegment.all(directory.disk());
    while (true) {
      try {
        through(LogSegment.needed(all));
        return;
      } catch (TapdbException damaged) {
        if (damaged.code() != ErrorCode.CHECKSUM_MISMATCH
            || !all.remove(reading)
            || !replace(all, reading)) {
          throw damaged;
        }
      }
    }
  }

  /** Whether other files have the rest of one, as when two followers have stored it. */
  private boolean replace(List<LogSegment> others, LogSegment file) {
    Position reach = new Position(at, 0);
    for (LogSegment each : others) {
      if (each.reachesBackTo(reach.entry()) && each.namedEnd().isAfter(reach)) {
        reach = each.namedEnd();
      }
    }
    return file.isWhole() && !file.namedEnd().isAfter(reach);
  }

  private void through(List<LogSegment> segments) throws IOException {
    reading = null;
    int start = 0;
    while (start + 1 < segments.size() && segments.get(start + 1).reachesBackTo(at)) {
      start++;
    }
    directory.disk().expect(segments.subList(start, isOver() ? start : segments.size()));
    for (int i = start; i < segments.size() && !isOver(); i++) {
      LogSegment segment = segments.get(i);
      if (i == start ? segment.reachesBackTo(at) : segment.follows(at)) {
        reading = segment;
        through(segment.path());
        if (segment.isWhole() && !isOver() && LogBatch.isLater(segment.last(), at)) {
          throw segment.isNotWhole(directory);
        }
        reading = null;
      } else if (segment.first()) {
        return;
      } else if (i > 0) {
        throw segment.doesNotFollow(segments.get(i - 1), directory);
      } else {
        throw new TapdbException(
            ErrorCode.CHECKSUM_MISMATCH,
            "the oplog before " + directory.disk().show(segment.path()) + " is missing");
      }
    }
  }

  private boolean isOver() {
    return ended || at.equals(last);
  }

  private void through(String path) throws IOException {
    String shown = directory.disk().show(path);
    joined = false;
    try (InputStream in = directory.open(path)) {
      while (!isOver()) {
        LogBatch batch = LogBatch.read(in, shown);
        if (batch == null) {
          return;
        }
        joined = batch.after().equals(at);
        if (joined || !LogBatch.isLater(at, batch.last())) {
          take(batch);
        }
      }
    }
  }

  private void take(LogBatch batch) throws IOException {
    for (byte[] entry : batch.split()) {
      OpTime opTime = LogBatch.opTime(entry);
      if (!joined) {
        joined = opTime.equals(at);
        continue;
      }
      if (at.equals(last)) {
        return;
      }
      if (!visitor.visit(opTime, entry)) {
        ended = true;
        return;
      }
      at = opTime;
      bytes += entry.length;
      featureLevel = Math.max(featureLevel, batch.featureLevel());
    }
    if (joined) {
      millis = Math.max(millis, batch.millis());
      ended = !visitor.dated(batch.millis());
    }
  }
}
