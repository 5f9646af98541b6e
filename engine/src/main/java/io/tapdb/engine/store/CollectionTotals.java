// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.nio.ByteBuffer;

/**
 * The size of a collection, and when it changed last.
 *
 * @param records number of documents
 * @param bytes their total size
 * @param lastRecordId the largest record id ever assigned
 * @param changed timestamp of the newest entry that changed a document; 0 if there is none
 * @param operation the last one of that entry that did so, counted from 0
 * @param insertTime the value of its last {@link AgeMarks age mark}; 0 if it has none, or if a
 *     version that keeps no marks has written to it since
 * @param olderWrite no release before 0.8.0 has flushed a change of a document with a later
 *     timestamp. These releases cut it off the row, by which they are recognized.
 */
public record CollectionTotals(
    long records,
    long bytes,
    long lastRecordId,
    long changed,
    int operation,
    long insertTime,
    long olderWrite) {
  public static final CollectionTotals NONE = new CollectionTotals(0, 0, 0, 0, 0);

  /** Rows of the first versions end after the record id. */
  private static final int FIRST_BYTES = 24;

  /** The totals of a collection without age marks. */
  public CollectionTotals(
      long records, long bytes, long lastRecordId, long changed, int operation) {
    this(records, bytes, lastRecordId, changed, operation, 0, 0);
  }

  byte[] encode() {
    return ByteBuffer.allocate(FIRST_BYTES + 3 * Long.BYTES + Integer.BYTES)
        .putLong(records)
        .putLong(bytes)
        .putLong(lastRecordId)
        .putLong(changed)
        .putInt(operation)
        .putLong(insertTime)
        .putLong(olderWrite)
        .array();
  }

  /**
   * Reads a row.
   *
   * @param flushed the newest entry that it may include: the time of the last change, where the row
   *     does not have it
   */
  public static CollectionTotals decode(byte[] bytes, long flushed) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long records = buffer.getLong();
    long size = buffer.getLong();
    long lastRecordId = buffer.getLong();
    long changed = buffer.hasRemaining() ? buffer.getLong() : flushed;
    return new CollectionTotals(
        records,
        size,
        lastRecordId,
        changed,
        buffer.hasRemaining() ? buffer.getInt() : Integer.MAX_VALUE,
        buffer.hasRemaining() ? buffer.getLong() : 0,
        buffer.hasRemaining() ? buffer.getLong() : changed);
  }

  /** The key of its row in {@link Tables#COUNTERS}. */
  public static byte[] key(int recordTable) {
    return ByteBuffer.allocate(4).putInt(recordTable).array();
  }

  CollectionTotals plus(
      long moreRecords, long moreBytes, long recordId, long timestamp, int number) {
    return new CollectionTotals(
        records + moreRecords,
        bytes + moreBytes,
        Math.max(lastRecordId, recordId),
        timestamp,
        number,
        insertTime,
        olderWrite);
  }

  CollectionTotals withInsertTime(long insertTime) {
    return new CollectionTotals(
        records, bytes, lastRecordId, changed, operation, insertTime, olderWrite);
  }

  /** The second of the last change; no record was inserted later. */
  long changedSecond() {
    return Math.max(1, changed >>> Integer.SIZE);
  }
}
