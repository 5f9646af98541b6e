// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.util.function.Predicate;

/** One file of an open log. */
final class Segment {
  private static final int ERASE_BYTES = 1 << 20;

  /** The end of a log: the position after its last record, and that record's checksum. */
  record End(long position, int checksum) {
    /** The end of an empty log. */
    static final End OF_NOTHING = new End(0, 0);
  }

  private final SegmentHeader header;
  private final LogFile file;
  private final SharedPayloads shared = new SharedPayloads();
  private SparseIndex index;
  private volatile long end;

  /**
   * @param end position after the last record
   * @param index null when the segment has not been read since the log was opened
   */
  Segment(SegmentHeader header, LogFile file, long end, SparseIndex index) {
    this.header = header;
    this.file = file;
    this.end = end;
    this.index = index;
  }

  SegmentHeader header() {
    return header;
  }

  LogFile file() {
    return file;
  }

  long base() {
    return header.base();
  }

  /** Position after the last byte of the file. */
  long limit() {
    return header.base() + file.size();
  }

  /** Position after the last record appended. */
  long end() {
    return end;
  }

  void end(long position) {
    end = position;
  }

  boolean holds(OpTime opTime) {
    return !header.first().isAfter(opTime);
  }

  /** The position to read from to find the first entry after that optime. */
  synchronized long floor(OpTime opTime) throws IOException {
    if (index == null) {
      index = readIndex();
    }
    return base() + index.floor(opTime);
  }

  /**
   * A reader at exactly that entry, or null if the segment does not have it.
   *
   * @param written position after the last record that has been written
   */
  RecordReader find(OpTime opTime, long written) throws IOException {
    RecordReader records = new RecordReader(file);
    long offset = floor(opTime) - base();
    long limit = Math.min(written, end) - base();
    while (moveTo(records, offset, limit, opTime) && !records.frame().opTime().isAfter(opTime)) {
      if (records.frame().opTime().equals(opTime)) {
        return records;
      }
      offset = records.next();
    }
    return null;
  }

  /** The entry that a reader of this segment is at; a large one is shared with other readers. */
  byte[] entry(RecordReader record) throws IOException {
    return record.isLarge() ? shared.of(record) : record.payload();
  }

  /**
   * The newest entry of an earlier timestamp, or {@link OpTime#NULL}.
   *
   * @param written position after the last record that has been written
   */
  OpTime lastBefore(long timestamp, long written) throws IOException {
    OpTime found = OpTime.NULL;
    OpTime mark = indexedBefore(timestamp);
    RecordReader records = new RecordReader(file);
    long offset = mark == null ? SegmentHeader.BYTES : floor(mark) - base();
    long limit = Math.min(written, end) - base();
    while (moveTo(
            records, offset, limit, next -> Long.compareUnsigned(next.timestamp(), timestamp) < 0)
        && Long.compareUnsigned(records.frame().opTime().timestamp(), timestamp) < 0) {
      found = records.frame().opTime();
      offset = records.next();
    }
    return found;
  }

  /** An entry shortly before that timestamp, or null if there is none in the index. */
  synchronized OpTime indexedBefore(long timestamp) throws IOException {
    if (index == null) {
      index = readIndex();
    }
    return index.before(timestamp);
  }

  /** The number of its entries; 0 if it has not been read since the log was opened. */
  synchronized long knownEntries() {
    return index == null ? 0 : index.entries();
  }

  synchronized void offer(OpTime opTime, long position) {
    index.offer(opTime, (int) (position - base()));
  }

  /**
   * The end of the log after a truncation that keeps this entry, which is in the segment, as the
   * last.
   */
  End endAfter(OpTime last) throws IOException {
    RecordReader records = new RecordReader(file);
    End found = new End(floor(last), 0);
    while (moveTo(records, found.position() - base(), end - base(), last)
        && !records.frame().opTime().isAfter(last)) {
      found = new End(base() + records.next(), records.checksum());
    }
    return found;
  }

  /**
   * Writes zeros from that position to the end of the file: otherwise every later start would
   * report the bytes after a truncation as a torn write.
   */
  void eraseFrom(long position) throws IOException {
    long size = file.size();
    byte[] zeros = LargeBuffers.allocate(ERASE_BYTES);
    for (long at = position - base(); at < size; at += zeros.length) {
      file.write(at, zeros, 0, (int) Math.min(zeros.length, size - at));
    }
    file.force();
  }

  /** Drops the records at and after that position from the index. */
  synchronized void truncate(long position) throws IOException {
    if (index == null) {
      index = readIndex();
    }
    index.truncate((int) (position - base()));
    end = position;
  }

  private SparseIndex readIndex() throws IOException {
    SparseIndex read = new SparseIndex();
    RecordReader records = new RecordReader(file);
    long offset = SegmentHeader.BYTES;
    OpTime last = OpTime.NULL;
    while (offset >= 0 && offset < end - base()) {
      if (records.moveTo(offset, end - base())) {
        last = records.frame().opTime();
        read.offer(last, (int) offset);
        offset = records.next();
      } else {
        read.afterGap();
        offset = records.nextAfter(last, offset, end - base());
      }
    }
    return read;
  }

  /** Moves to the record at that offset, on the way to an entry. */
  boolean moveTo(RecordReader records, long offset, long limit, OpTime goal) throws IOException {
    return moveTo(records, offset, limit, next -> !next.isAfter(goal));
  }

  /**
   * Whether there is a record at that offset. Damage must not look like the end of the log; it is
   * passed over only if the reader has no use for anything before the next record.
   */
  private boolean moveTo(RecordReader records, long offset, long limit, Predicate<OpTime> isEarly)
      throws IOException {
    if (offset < limit
        && !records.moveTo(offset, limit)
        && (records.nextAfter(OpTime.NULL, offset, limit) < 0
            || !isEarly.test(records.frame().opTime()))) {
      throw damagedAt(offset);
    }
    return offset < limit;
  }

  private OplogDamagedException damagedAt(long offset) {
    String name = SegmentHeader.fileName(header.number());
    return new OplogDamagedException(
        name, "segment " + name + " of the oplog cannot be read at byte " + offset);
  }
}
