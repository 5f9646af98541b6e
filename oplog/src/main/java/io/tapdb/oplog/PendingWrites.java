// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Bytes appended to the log that have not been written yet, as runs of consecutive bytes.
 *
 * <p>Not thread-safe: the log fills an instance under its lock, replaces it by another, and writes
 * it without the lock.
 */
final class PendingWrites {
  private static final int FIRST_BYTES = 64 * 1024;
  private static final int KEPT_BYTES = 4 * 1024 * 1024;

  /** A longer entry is written from its own array: other writes would wait for the copy. */
  static final int MAX_COPIED_BYTES = 256 * 1024;

  private static final byte[] PADDING = new byte[Long.BYTES];

  /** Consecutive bytes for one segment. */
  private static final class Run {
    final Segment segment;
    final long position;
    byte[] bytes;
    int length;

    /** The long entry whose header is the last of the bytes, or null. It ends the run. */
    byte[] tail;

    Run(Segment segment, long position, byte[] bytes) {
      this.segment = segment;
      this.position = position;
      this.bytes = bytes;
    }

    long end() {
      int rest = tail == null ? 0 : RecordFormat.bytesFor(tail.length) - RecordFormat.HEADER_BYTES;
      return position + length + rest;
    }

    /** Adds so many bytes, for the caller to fill; returns where they begin. */
    int extend(int more) {
      if (bytes.length - length < more) {
        bytes = LargeBuffers.copyOf(bytes, Math.max(length + more, bytes.length * 2));
      }
      length += more;
      return length - more;
    }

    void write() throws IOException {
      LogFile file = segment.file();
      long offset = position - segment.base();
      if (offset == SegmentHeader.BYTES) {
        byte[] header = segment.header().encode(file.size());
        file.write(0, header, 0, header.length);
      }
      file.write(offset, bytes, 0, length);
      if (tail != null) {
        file.write(offset + length, tail, 0, tail.length);
        long padded = offset + length + tail.length;
        file.write(padded, PADDING, 0, (int) (end() - segment.base() - padded));
      }
    }
  }

  private final List<Run> runs = new ArrayList<>();
  private byte[] kept = new byte[FIRST_BYTES];
  private long size;
  private OpTime last = OpTime.NULL;

  boolean isEmpty() {
    return runs.isEmpty();
  }

  long size() {
    return size;
  }

  OpTime last() {
    return last;
  }

  /** Whether exactly that entry is pending; a linear search, since this is rarely called. */
  boolean has(OpTime opTime) {
    return last.compareTo(opTime) >= 0 && opTime.equals(newest(each -> !each.isAfter(opTime)));
  }

  /** The newest entry of an earlier timestamp, or null. */
  OpTime before(long timestamp) {
    return newest(each -> Long.compareUnsigned(each.timestamp(), timestamp) < 0);
  }

  /** The last entry before the first one that does not match; null if there is none. */
  private OpTime newest(Predicate<OpTime> such) {
    OpTime found = null;
    for (Run run : runs) {
      int at = 0;
      while (at < run.length) {
        OpTime each = RecordFormat.frame(run.bytes, at).opTime();
        if (!such.test(each)) {
          return found;
        }
        found = each;
        at += RecordFormat.bytesFor(RecordFormat.payload(run.bytes, at));
      }
    }
    return found;
  }

  /** Position after the last byte. */
  long end() {
    return runs.getLast().end();
  }

  void begin(Segment segment, long position) {
    byte[] bytes = runs.isEmpty() ? kept : new byte[RecordFormat.HEADER_BYTES];
    runs.add(new Run(segment, position, bytes));
  }

  boolean continues(Segment segment) {
    return !runs.isEmpty() && runs.getLast().segment == segment;
  }

  /** Appends one record and returns its checksum. */
  int append(RecordFormat.Frame frame, byte[] entry) {
    if (runs.getLast().tail != null) {
      begin(runs.getLast().segment, end());
    }
    Run run = runs.getLast();
    int needed = RecordFormat.bytesFor(entry.length);
    size += needed;
    last = frame.opTime();
    if (entry.length > MAX_COPIED_BYTES) {
      int at = run.extend(RecordFormat.HEADER_BYTES);
      run.tail = entry;
      return RecordFormat.putHeader(run.bytes, at, entry, frame);
    }
    int at = run.extend(needed);
    System.arraycopy(entry, 0, run.bytes, at + RecordFormat.HEADER_BYTES, entry.length);
    return RecordFormat.seal(run.bytes, at, entry.length, frame);
  }

  /** Writes everything, headers of new segments first, and fsyncs the files it touched. */
  void write() throws IOException {
    for (Run run : runs) {
      run.write();
    }
    Segment forced = null;
    for (Run run : runs) {
      if (run.segment != forced) {
        forced = run.segment;
        run.segment.file().force();
      }
    }
  }

  /** Empties it for reuse, keeping one buffer of moderate size. */
  void clear() {
    if (!runs.isEmpty() && runs.getFirst().bytes.length <= KEPT_BYTES) {
      kept = runs.getFirst().bytes;
    }
    runs.clear();
    size = 0;
    last = OpTime.NULL;
  }
}
