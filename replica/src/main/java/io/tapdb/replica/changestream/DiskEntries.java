// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import java.io.IOException;

/**
 * Reads the entries after a timestamp from the files of the oplog, without gaps. Used by one thread
 * at a time.
 */
final class DiskEntries {
  private final Oplog oplog;
  private final Loader loader;
  private long at;
  private OplogCursor cursor;

  /** Makes an entry of what a cursor is at. */
  interface Loader {
    Loader WHOLE = cursor -> new StableEntry(cursor.opTime(), cursor.entry());

    StableEntry load(OplogCursor cursor) throws IOException;
  }

  DiskEntries(Oplog oplog, long after, Loader loader) {
    this.loader = loader;
    this.oplog = oplog;
    this.at = after;
  }

  /** Whether it reads that oplog; a node has another one after a rollback or an initial sync. */
  boolean isOf(Oplog present) {
    return oplog == present;
  }

  /**
   * The next entry, null if there is none up to the newest stable one.
   *
   * @throws EntriesDroppedException if it is no longer in the oplog
   */
  StableEntry next(long stable) throws IOException {
    try {
      return Long.compareUnsigned(at, stable) < 0 ? read(stable) : null;
    } catch (IOException failed) {
      // files of dropped segments are closed even while they are read
      requireKept(at + 1);
      throw failed;
    }
  }

  private StableEntry read(long stable) throws IOException {
    if (cursor == null) {
      OpTime near = oplog.indexedBefore(at + 1);
      OplogCursor opened =
          near == null ? oplog.afterTimestamp(at) : oplog.after(new OpTime(at, near.term()));
      // a cursor skips a gap before the first kept entry without an error
      requireKept(at + 1);
      cursor = opened;
    }
    while (cursor.next() && Long.compareUnsigned(cursor.opTime().timestamp(), stable) <= 0) {
      if (Long.compareUnsigned(cursor.opTime().timestamp(), at) > 0) {
        StableEntry entry = loader.load(cursor);
        at = cursor.opTime().timestamp();
        return entry;
      }
    }
    cursor = null;
    return null;
  }

  private void requireKept(long timestamp) throws EntriesDroppedException {
    if (!oplog.hasFullHistory() && Long.compareUnsigned(oplog.first().timestamp(), timestamp) > 0) {
      throw new EntriesDroppedException("the oplog now begins with entry " + oplog.first());
    }
  }
}
