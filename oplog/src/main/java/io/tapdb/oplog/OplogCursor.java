// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;

/**
 * Iterates over the entries of the log, oldest first, up to what has been written to disk so far;
 * it can be asked again later for newer entries. Used by one thread.
 */
public final class OplogCursor {
  private final Oplog oplog;
  private final OpTime start;
  private Segment segment;
  private RecordReader records;
  private long position;
  private OpTime opTime;
  private byte[] entry;

  OplogCursor(Oplog oplog, OpTime after) throws IOException {
    this.oplog = oplog;
    this.start = after;
    this.opTime = after;
    open(oplog.segmentFor(after));
    if (segment != null) {
      position = segment.floor(after);
    }
  }

  private void open(Segment next) {
    segment = next;
    if (next != null) {
      records = new RecordReader(next.file());
      position = next.base() + SegmentHeader.BYTES;
    }
  }

  /**
   * Steps to the next entry.
   *
   * @return false if there is none yet
   * @throws OplogDamagedException when an entry cannot be read back
   * @throws EntriesDroppedException when the next entries have been dropped
   */
  public boolean next() throws IOException {
    OpTime after = opTime;
    entry = null;
    while (step()) {
      if (opTime.isAfter(after)) {
        return true;
      }
    }
    opTime = after;
    return false;
  }

  private boolean step() throws IOException {
    if (segment == null) {
      open(oplog.segmentFor(opTime));
      if (segment == null) {
        return false;
      }
    }
    long written = Math.min(oplog.writtenPosition(), segment.end());
    if (position >= written) {
      Segment next = oplog.segmentAfter(segment, position);
      if (next == null) {
        return false;
      }
      open(next);
      written = Math.min(oplog.writtenPosition(), segment.end());
      if (position >= written) {
        return false;
      }
    }
    return read(written);
  }

  private boolean read(long written) throws IOException {
    long offset = position - segment.base();
    if (!records.moveTo(offset, written - segment.base())) {
      records.invalidate();
      segment.moveTo(records, offset, written - segment.base(), start);
    }
    opTime = records.frame().opTime();
    position = segment.base() + records.next();
    return true;
  }

  /** The memory of its buffer. */
  public long heldBytes() {
    return records == null ? 0 : records.heldBytes();
  }

  public OpTime opTime() {
    return opTime;
  }

  /** The length of the current entry, which this does not load. */
  public int entryBytes() {
    return records.payloadBytes();
  }

  /**
   * The current entry, which nobody may change. A large one is loaded only now, unless another
   * reader has it, and the cursor does not keep it.
   */
  public byte[] entry() throws IOException {
    byte[] found = entry == null ? segment.entry(records) : entry;
    entry = records.isLarge() ? null : found;
    return found;
  }
}
