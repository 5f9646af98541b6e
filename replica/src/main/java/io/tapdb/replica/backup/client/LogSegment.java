// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup.client;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.backup.LogBatch;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of the followed oplog: batches of entries, only ever appended to.
 *
 * @param after the entry before its first one
 * @param first whether it begins a stretch of the oplog, instead of continuing the file before it
 */
record LogSegment(OpTime after, boolean first, long bytes) {
  private static final String DIRECTORY = "log";
  private static final Pattern NAME =
      Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})(-first)?\\.log");

  /** All of them, oldest first. */
  static List<LogSegment> list(BackupDisk disk) throws IOException {
    List<LogSegment> all = new ArrayList<>();
    for (Map.Entry<String, Long> file : new TreeMap<>(disk.list(DIRECTORY)).entrySet()) {
      Matcher name = NAME.matcher(file.getKey());
      if (name.matches()) {
        long timestamp = HexFormat.fromHexDigitsToLong(name.group(1));
        OpTime after = new OpTime(timestamp, HexFormat.fromHexDigitsToLong(name.group(2)));
        all.add(new LogSegment(after, name.group(3) != null, file.getValue()));
      }
    }
    return all;
  }

  String path() {
    HexFormat hex = HexFormat.of();
    String name = hex.toHexDigits(after.timestamp()) + "-" + hex.toHexDigits(after.term());
    return DIRECTORY + "/" + name + (first ? "-first" : "") + ".log";
  }

  /** Whether nothing between that entry and this file is missing in it. */
  boolean reachesBackTo(OpTime entry) {
    return !LogBatch.isLater(after, entry);
  }

  /** Reads all of it, and returns its last entry. */
  OpTime end(BackupDirectory directory) throws IOException {
    OpTime last = after;
    String shown = directory.disk().show(path());
    try (InputStream in = directory.open(path())) {
      for (LogBatch each = LogBatch.read(in, shown);
          each != null;
          each = LogBatch.read(in, shown)) {
        last = each.last();
      }
    }
    return last;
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
