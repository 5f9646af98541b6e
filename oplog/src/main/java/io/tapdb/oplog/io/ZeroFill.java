// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.LogFile;
import java.io.IOException;

/**
 * Decides where the segments of a log get zeros before their entries. A sync into blocks that were
 * never written also has to sync the file system's journal. Zeros spare small syncs that, but for
 * large ones they only double what is written.
 *
 * <p>So after a segment's worth of large syncs, the next segment only has its blocks reserved. If
 * small syncs come to such a segment, it gets its zeros a little ahead of them. Thread-safe.
 */
final class ZeroFill {
  /**
   * Linux caches a file in pieces as large as the writes that made it. Each later write and sync
   * walks through a whole piece, and is counted as that much in the statistics of the process.
   */
  static final int PIECE_BYTES = 32 << 10;

  private static final int LARGE_SYNC_BYTES = 128 << 10;
  private static final int AHEAD_BYTES = 8 * PIECE_BYTES;

  /** So many small syncs in a row are no longer the gaps of a bulk load. */
  private static final int SMALL_IN_A_ROW = 8;

  private static final byte[] ZEROS = new byte[PIECE_BYTES];

  /** Since the last decision. */
  private long bytes;

  private long syncs;

  /** Whether the next segment, of that size, should be filled. */
  synchronized boolean fillsNext(long size) {
    boolean isBulk = bytes >= size / 2 && bytes >= syncs * LARGE_SYNC_BYTES;
    bytes = 0;
    syncs = 0;
    return !isBulk;
  }

  private synchronized void noteSync(long synced) {
    bytes += synced;
    syncs++;
  }

  /** Writes zeros from one position to before another. */
  static void write(LogFile file, long from, long to) throws IOException {
    for (long at = from; at < to; at += PIECE_BYTES) {
      file.write(at, ZEROS, 0, (int) Math.min(PIECE_BYTES, to - at));
    }
  }

  /** A new segment, whose syncs count from now on. */
  LogFile watch(LogFile file, boolean isFilled) {
    return new Watched(file, isFilled ? file.size() : 0);
  }

  private final class Watched implements LogFile {
    private final LogFile file;

    /** Nothing has been written from here on, not even zeros. */
    private long filled;

    /** The end of what the log has written. */
    private long end;

    private long unsynced;
    private long smallSyncs;

    Watched(LogFile file, long filled) {
      this.file = file;
      this.filled = filled;
    }

    @Override
    public synchronized void write(long position, byte[] from, int offset, int length)
        throws IOException {
      end = Math.max(end, position + length);
      filled = Math.max(filled, end);
      unsynced += length;
      file.write(position, from, offset, length);
    }

    @Override
    public void force() throws IOException {
      fillAhead();
      file.force();
    }

    private synchronized void fillAhead() throws IOException {
      noteSync(unsynced);
      smallSyncs = unsynced < PIECE_BYTES ? smallSyncs + 1 : 0;
      unsynced = 0;
      if (smallSyncs >= SMALL_IN_A_ROW && filled - end < PIECE_BYTES) {
        long to = Math.min(file.size(), filled + AHEAD_BYTES);
        ZeroFill.write(file, filled, to);
        filled = to;
      }
    }

    @Override
    public long size() {
      return file.size();
    }

    @Override
    public void read(long position, byte[] into, int offset, int length) throws IOException {
      file.read(position, into, offset, length);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
