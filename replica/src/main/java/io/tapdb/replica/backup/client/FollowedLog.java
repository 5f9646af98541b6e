// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup.client;

import io.tapdb.oplog.OpTime;
import io.tapdb.replica.backup.LogBatch;
import java.io.Closeable;
import java.io.IOException;

/** Appends batches to the followed oplog of a backup directory. Confined to the loop. */
final class FollowedLog implements Closeable {
  private final BackupDisk disk;
  private final long segmentBytes;
  private OpTime at;
  private boolean first;
  private BackupDisk.Output file;
  private OpTime fileAfter;
  private long written;

  /**
   * Continues after an entry, in a new file, because the last one may end with half a batch.
   *
   * @param first whether the directory's oplog does not end with that entry
   */
  FollowedLog(BackupDisk disk, OpTime after, boolean first, long segmentBytes) {
    this.disk = disk;
    this.at = after;
    this.first = first;
    this.segmentBytes = segmentBytes;
  }

  /** The last entry. */
  OpTime at() {
    return at;
  }

  /**
   * Appends a batch, durably.
   *
   * @return whether a file has been completed
   */
  boolean append(LogBatch batch) throws IOException {
    if (file == null) {
      begin();
    }
    byte[] bytes = batch.encode();
    file.write(bytes, 0, bytes.length);
    file.force();
    written += bytes.length;
    at = batch.last();
    if (written < segmentBytes || at.equals(fileAfter)) {
      return false;
    }
    close();
    return true;
  }

  /** A file that begins at the same entry has no entries, and is replaced. */
  private void begin() throws IOException {
    LogSegment segment =
        LogSegment.list(disk).stream()
            .filter(each -> each.after().equals(at))
            .findFirst()
            .orElse(new LogSegment(at, first, 0));
    file = disk.create(segment.path());
    fileAfter = at;
    first = false;
    written = 0;
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
