// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupFile;
import io.tapdb.backup.source.FileSum;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of the followed oplog: batches of entries. Where files can grow, it is only ever appended
 * to. Elsewhere it is written whole, and has its end in its name. Such files may overlap, so
 * followers need no lock.
 *
 * @param after the entry before its first one
 * @param first whether it begins a stretch of the oplog, instead of continuing the file before it
 * @param last the last entry of a file that was written whole; otherwise null
 * @param millis the time of that file's last batch
 */
record LogSegment(OpTime after, boolean first, OpTime last, long millis, long bytes)
    implements BackupFile {
  private static final String DIRECTORY = BackupDisk.LOG_DIRECTORY;
  private static final String NUMBER = "([0-9a-f]{16})";
  private static final String ENTRY = NUMBER + "-" + NUMBER;
  private static final Pattern NAME =
      Pattern.compile(ENTRY + "(-first)?(?:-" + ENTRY + "-" + NUMBER + ")?\\.log");

  private static final Comparator<OpTime> BY_TIME =
      Comparator.comparing(OpTime::timestamp, Long::compareUnsigned)
          .thenComparing(OpTime::term, Long::compareUnsigned);

  private static final Comparator<LogSegment> BY_END =
      Comparator.comparing(LogSegment::last, Comparator.nullsLast(BY_TIME))
          .thenComparingLong(LogSegment::millis);

  /** A file that is about to be begun and appended to. */
  static LogSegment growing(OpTime after, boolean first) {
    return new LogSegment(after, first, null, 0, 0);
  }

  /** Those that add something to the ones before them, oldest first. */
  static List<LogSegment> list(BackupDisk disk) throws IOException {
    return needed(all(disk));
  }

  /** All of them, oldest first; of those that begin at one entry, the longest first. */
  static List<LogSegment> all(BackupDisk disk) throws IOException {
    return listing(disk).all();
  }

  /** {@link #all} of them, and those that are in an archive storage class. */
  record Listing(List<LogSegment> all, Set<LogSegment> archived) {}

  /** Lists them; on any thread. */
  static Listing listing(BackupDisk disk) throws IOException {
    Listing found = new Listing(new ArrayList<>(), new HashSet<>());
    disk.listAll(
        DIRECTORY,
        file -> {
          Optional<LogSegment> segment = named(file.name(), file.bytes());
          segment.ifPresent(found.all::add);
          segment.filter(each -> !file.readable()).ifPresent(found.archived::add);
        });
    found.all.sort(
        Comparator.comparing(LogSegment::after, BY_TIME).thenComparing(BY_END.reversed()));
    return found;
  }

  /** The file of that name in the subdirectory; empty if it is none of the oplog. */
  static Optional<LogSegment> named(String file, long bytes) {
    Matcher name = NAME.matcher(file);
    if (!name.matches()) {
      return Optional.empty();
    }
    boolean whole = name.group(4) != null;
    return Optional.of(
        new LogSegment(
            new OpTime(number(name, 1), number(name, 2)),
            name.group(3) != null,
            whole ? new OpTime(number(name, 4), number(name, 5)) : null,
            whole ? number(name, 6) : 0,
            bytes));
  }

  private static long number(Matcher name, int group) {
    return HexFormat.fromHexDigitsToLong(name.group(group));
  }

  /** Leaves out of {@link #all} the files that lie within an earlier one. */
  static List<LogSegment> needed(List<LogSegment> all) {
    List<LogSegment> needed = new ArrayList<>();
    for (LogSegment each : all) {
      if (needed.isEmpty() || !each.liesWithin(needed.getLast())) {
        needed.add(each);
      }
    }
    return needed;
  }

  /** A directory that was copied from or to a bucket may have files of both kinds. */
  private boolean liesWithin(LogSegment earlier) {
    return isWhole()
        && (earlier.isWhole() ? BY_END.compare(this, earlier) <= 0 : last.equals(earlier.after));
  }

  boolean isWhole() {
    return last != null;
  }

  /** How far it reaches at least, by its name. */
  Position namedEnd() {
    return new Position(isWhole() ? last : after, millis);
  }

  @Override
  public String path() {
    return DIRECTORY + "/" + name();
  }

  String name() {
    String end = isWhole() ? "-" + text(last) + "-" + HexFormat.of().toHexDigits(millis) : "";
    return text(after) + (first ? "-first" : "") + end + ".log";
  }

  private static String text(OpTime entry) {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(entry.timestamp()) + "-" + hex.toHexDigits(entry.term());
  }

  /** Whether nothing between that entry and this file is missing in it. */
  boolean reachesBackTo(OpTime entry) {
    return !LogBatch.isLater(after, entry);
  }

  /** Whether it continues the file that ends with that entry. */
  boolean follows(OpTime end) {
    return isWhole() ? reachesBackTo(end) : after.equals(end);
  }

  /** Reads all of it, and returns its last entry. */
  OpTime end(BackupDirectory directory) throws IOException {
    OpTime end = after;
    long time = 0;
    String shown = directory.disk().show(path());
    try (InputStream in = directory.open(path())) {
      for (LogBatch each = LogBatch.read(in, shown);
          each != null;
          each = LogBatch.read(in, shown)) {
        end = each.last();
        time = each.millis();
      }
    }
    if (isWhole() && !(end.equals(last) && time == millis)) {
      throw isNotWhole(directory);
    }
    return end;
  }

  /** The error for a file that does not end where its name says. */
  TapdbException isNotWhole(BackupDirectory directory) {
    return FileSum.damaged(directory.disk().show(path()), "it is cut, or is another file");
  }

  /** The error for a file that does not follow the entry at which the one before it ends. */
  TapdbException doesNotFollow(LogSegment before, BackupDirectory directory) {
    return new TapdbException(
        ErrorCode.CHECKSUM_MISMATCH,
        "the oplog between "
            + directory.disk().show(before.path())
            + " and "
            + directory.disk().show(path())
            + " is missing: a file is gone, or the first one is too short");
  }
}
