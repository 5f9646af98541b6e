// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the log of a stopped node without changing it, damaged or not.
 *
 * <p>It runs the scan that a node runs at startup, to see whether a node could start with this log.
 * If not, it reads on after the damage and reports what is lost and what is still readable.
 */
public final class LogInspection {
  /** How much of the newest segments is read unless all are requested. */
  private static final long MAX_BYTES = 512L << 20;

  private static final int TAIL_BYTES = 64 * 1024;

  private final LogFiles files;
  private final int firstRead;
  private LogScan.Result found;
  private String refusal;

  private LogInspection(LogFiles files, int firstRead) {
    this.files = files;
    this.firstRead = firstRead;
  }

  /**
   * Opens the log.
   *
   * @param stable the newest entry that the stores hold; a start replays only later ones
   * @param all whether {@link #report} is to read every segment, not only the newest ones
   */
  public static LogInspection open(LogDisk disk, OpTime stable, boolean all) throws IOException {
    LogFiles files = LogFiles.read(disk);
    List<LogFiles.Part> parts = files.parts();
    int first = all || parts.isEmpty() ? 0 : firstOfNewest(parts);
    LogInspection inspection = new LogInspection(files, first);
    OpTime from = parts.isEmpty() || all ? OpTime.NULL : parts.get(first).header().first();
    inspection.scan(disk, from.isAfter(stable) ? from : stable);
    return inspection;
  }

  private static int firstOfNewest(List<LogFiles.Part> parts) {
    int at = parts.size() - 1;
    long bytes = parts.get(at).file().size();
    while (at > 0 && bytes + parts.get(at - 1).file().size() <= MAX_BYTES) {
      at--;
      bytes += parts.get(at).file().size();
    }
    return at;
  }

  private void scan(LogDisk disk, OpTime from) throws IOException {
    try {
      found = LogScan.run(disk, from);
      files.keep(found.segments());
    } catch (OplogDamagedException damaged) {
      refusal = damaged.getMessage();
    }
    files.checkChain();
  }

  /** Reads the segments and reports their contents and damage. */
  public LogReport report() throws IOException {
    List<LogReport.SegmentFacts> segments = new ArrayList<>();
    List<LogReport.Damage> damage = new ArrayList<>(files.damage());
    OpTime last = OpTime.NULL;
    long forced = 0;
    for (int at = 0; at < files.parts().size(); at++) {
      LogFiles.Part part = files.parts().get(at);
      if (at < firstRead) {
        segments.add(unread(at));
        continue;
      }
      SegmentWalk walk = walk(at);
      long entries = 0;
      OpTime first = OpTime.NULL;
      while (walk.next()) {
        first = entries++ == 0 ? walk.opTime() : first;
      }
      forced = Math.max(forced, Math.max(walk.forced(), forcedBefore(part)));
      checkEnd(at, walk, forced);
      damage.addAll(walk.damage());
      last = entries > 0 ? walk.opTime() : last;
      segments.add(facts(part, first, walk.opTime(), entries));
    }
    if (refusal != null && damage.isEmpty()) {
      damage.add(new LogReport.Damage("", 0, refusal, last, OpTime.NULL));
    }
    String torn = found == null ? null : found.torn();
    OpTime end = found == null ? last : found.last();
    return new LogReport(segments, damage, end, torn, isComplete(), refusal);
  }

  private boolean isComplete() {
    return files.parts().isEmpty() || files.parts().getFirst().header().number() == 1;
  }

  private static LogReport.SegmentFacts facts(
      LogFiles.Part part, OpTime first, OpTime last, long entries) {
    return new LogReport.SegmentFacts(part.name(), part.file().size(), first, last, entries);
  }

  private long forcedBefore(LogFiles.Part part) throws IOException {
    return Math.max(
        part.header().forced(), SegmentHeader.readMark(part.file(), files.generation().number()));
  }

  /**
   * Describes a segment without reading all of it: the header contains the first optime, and the
   * last entry is found by searching backwards from the end.
   */
  private LogReport.SegmentFacts unread(int at) throws IOException {
    LogFiles.Part part = files.parts().get(at);
    SegmentHeader next = next(at);
    OpTime last = next == null ? OpTime.NULL : lastEntry(part, next);
    return facts(part, part.header().first(), last, -1);
  }

  private static OpTime lastEntry(LogFiles.Part part, SegmentHeader next) throws IOException {
    long end = Math.min(next.previousEnd() - part.header().base(), part.file().size());
    long from = end;
    for (long length = TAIL_BYTES; from > SegmentHeader.BYTES; length *= 16) {
      from = Math.max(SegmentHeader.BYTES, end - length);
      byte[] tail = new byte[(int) (end - from)];
      part.file().read(from, tail, 0, tail.length);
      for (int i = tail.length - RecordFormat.HEADER_BYTES & ~7; i >= 0; i -= 8) {
        if (RecordFormat.checksum(tail, i) == next.link()
            && i + RecordFormat.bytesFor(RecordFormat.payload(tail, i)) == tail.length) {
          return RecordFormat.frame(tail, i).opTime();
        }
      }
    }
    return OpTime.NULL;
  }

  /** The header of the segment after that one, or null if there is none that can be read. */
  private SegmentHeader next(int at) {
    List<LogFiles.Part> parts = files.parts();
    boolean follows =
        at + 1 < parts.size()
            && parts.get(at + 1).readable()
            && parts.get(at + 1).header().number() == parts.get(at).header().number() + 1;
    return follows ? parts.get(at + 1).header() : null;
  }

  private SegmentWalk walk(int at) {
    LogFiles.Part part = files.parts().get(at);
    SegmentHeader next = next(at);
    long end = part.limit();
    if (next != null) {
      end = next.previousEnd();
    } else if (found != null) {
      end = found.end();
    }
    return new SegmentWalk(
        part.name(), part.file(), part.header(), files.generation(), end - part.header().base());
  }

  /** Reports entries that are missing at the end of a segment. */
  private void checkEnd(int at, SegmentWalk walk, long forced) {
    LogFiles.Part part = files.parts().get(at);
    SegmentHeader next = next(at);
    long end = part.position(walk.end());
    if (next != null && (end != next.previousEnd() || walk.link() != next.link())) {
      walk.note("the last entries of the segment cannot be read", OpTime.NULL);
    } else if (next == null && found == null) {
      // bytes that were never synced are not damage
      walk.damage().removeIf(each -> part.position(each.offset()) >= forced);
      if (forced > end) {
        walk.note("entries that had been synced are missing from here on", OpTime.NULL);
      }
    }
  }

  /** The readable entries from that timestamp on. */
  public LogEntries entriesFrom(long timestamp) throws IOException {
    int at = files.parts().size() - 1;
    while (at > 0
        && Long.compareUnsigned(files.parts().get(at).header().first().timestamp(), timestamp)
            > 0) {
      at--;
    }
    List<SegmentWalk> walks = new ArrayList<>();
    for (int i = Math.max(at, 0); i < files.parts().size(); i++) {
      walks.add(walk(i));
    }
    return new LogEntries(walks, timestamp);
  }
}
