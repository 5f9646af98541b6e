// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.LogBatch;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * Where the sound part of an oplog file ends.
 *
 * @param damage what is wrong with the rest; empty if there is no rest
 */
record LogTail(Position end, String damage) {
  /** How much of the end is read to find the last batch; most are short. */
  private static final List<Integer> TAIL_BYTES = List.of(64 << 10, 512 << 10, 5 << 20);

  /**
   * Finds the end of a file that was appended to. If its last batch ends where the next file
   * begins, the others are not read.
   *
   * @param next the entry after which the next file begins; null if there is none
   */
  static LogTail of(LogSegment file, OpTime next, BackupDirectory directory) throws IOException {
    Position end = new Position(file.after(), 0);
    try {
      Optional<Position> meeting = next == null ? Optional.empty() : endAt(next, file, directory);
      if (meeting.isPresent()) {
        return new LogTail(meeting.get(), "");
      }
      String shown = directory.disk().show(file.path());
      try (InputStream in = directory.open(file.path())) {
        for (LogBatch each = LogBatch.read(in, shown);
            each != null;
            each = LogBatch.read(in, shown)) {
          end = new Position(each.last(), each.millis());
        }
      }
      return new LogTail(end, "");
    } catch (TapdbException damaged) {
      return new LogTail(end, damaged.getMessage());
    } catch (IOException failed) {
      return new LogTail(end, directory.damageOrThrow(failed).getMessage());
    }
  }

  private static Optional<Position> endAt(OpTime entry, LogSegment file, BackupDirectory directory)
      throws IOException {
    for (int bytes : TAIL_BYTES) {
      try (InputStream in = directory.open(file.path())) {
        in.skipNBytes(Math.max(0, file.bytes() - bytes));
        LogBatch last = LogBatch.readLast(in.readNBytes(bytes));
        if (last != null && last.last().equals(entry)) {
          return Optional.of(new Position(entry, last.millis()));
        }
      } catch (EOFException | TapdbException changed) {
        // reading all of it tells more
        break;
      }
    }
    return Optional.empty();
  }
}
