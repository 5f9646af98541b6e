// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * All records of the stable store in a range of 64 ids, packed into one array. As one entry of the
 * cache it costs a few bytes for each record, and nothing for the garbage collector to trace.
 *
 * <p>The array has a bit for each id that exists, the offset of each record and of their end, and
 * then the records.
 */
final class RecordPage {
  /** Larger records are not packed: reading them costs more than finding them. */
  static final int MAX_RECORD_BYTES = 2048;

  private static final int ID_BITS = 6;
  private static final int IDS = 1 << ID_BITS;
  private static final int HEADER_BYTES = Long.BYTES + (IDS + 1) * Integer.BYTES;

  /** Fewer records do not repay the seek that a scan needs after a cached page. */
  private static final int MIN_RECORDS = 8;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] bytes;
  private final long present;

  RecordPage(byte[] bytes) {
    this.bytes = bytes;
    this.present = (long) LONG.get(bytes, 0);
  }

  /** The number of the page to which a record belongs. */
  static long numberOf(long recordId) {
    return recordId >>> ID_BITS;
  }

  static long firstOf(long number) {
    return number << ID_BITS;
  }

  private static int slot(long recordId) {
    return (int) recordId & (IDS - 1);
  }

  private static int offsetAt(int slot) {
    return Long.BYTES + slot * Integer.BYTES;
  }

  byte[] bytes() {
    return bytes;
  }

  /** A copy of a record, so that nobody keeps the page alive; null if there is none. */
  byte[] get(long recordId) {
    int slot = slot(recordId);
    return (present >>> slot & 1) == 0
        ? null
        : Arrays.copyOfRange(
            bytes, (int) INT.get(bytes, offsetAt(slot)), (int) INT.get(bytes, offsetAt(slot + 1)));
  }

  /** The first id from that one on that exists, or else the first of the next page. */
  long ceiling(long recordId) {
    int slot = slot(recordId);
    return recordId + Math.min(Long.numberOfTrailingZeros(present >>> slot), IDS - slot);
  }

  /** Collects the records of one page after another. */
  static final class Builder {
    private final byte[][] records = new byte[IDS][];
    private long present;
    private int length = HEADER_BYTES;

    /** Adds a record; false if the page has become too large, and is to be given up. */
    boolean add(long recordId, byte[] record) {
      records[slot(recordId)] = record;
      present |= 1L << slot(recordId);
      length += record.length;
      return length <= HEADER_BYTES + IDS * MAX_RECORD_BYTES;
    }

    /** The page; null if it has too few records. */
    RecordPage build() {
      if (Long.bitCount(present) < MIN_RECORDS) {
        return null;
      }
      byte[] bytes = new byte[length];
      LONG.set(bytes, 0, present);
      int at = HEADER_BYTES;
      for (int slot = 0; slot < IDS; slot++) {
        INT.set(bytes, offsetAt(slot), at);
        if (records[slot] != null) {
          System.arraycopy(records[slot], 0, bytes, at, records[slot].length);
          at += records[slot].length;
        }
      }
      INT.set(bytes, offsetAt(IDS), at);
      return new RecordPage(bytes);
    }

    void clear() {
      Arrays.fill(records, null);
      present = 0;
      length = HEADER_BYTES;
    }
  }
}
