// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Reads the records of one segment forward through a window. A larger record is checked in pieces,
 * and loaded only if its {@link #payload} is asked for. Used by one thread.
 */
final class RecordReader {
  private static final int WINDOW_BYTES = 128 * 1024;
  private static final byte[] ZEROS = new byte[8192];

  private final LogFile file;
  private byte[] window = new byte[0];
  private long windowStart;
  private int windowLength;

  RecordReader(LogFile file) {
    this.file = file;
  }

  /**
   * Whether a valid record begins at that offset and ends at or before the limit. If so, the other
   * methods describe that record until the next call.
   */
  boolean moveTo(long offset, long limit) throws IOException {
    if (limit - offset < RecordFormat.HEADER_BYTES
        || !load(offset, RecordFormat.HEADER_BYTES, limit)) {
      return false;
    }
    int payload = RecordFormat.payload(window, at(offset));
    if (payload <= 0 || payload > limit - offset - RecordFormat.HEADER_BYTES) {
      return false;
    }
    position = offset;
    if (payload > WINDOW_BYTES) {
      return isSoundInPieces(offset + RecordFormat.HEADER_BYTES + payload, limit);
    }
    load(offset, RecordFormat.HEADER_BYTES + payload, limit);
    return RecordFormat.isSound(window, at(offset));
  }

  private boolean isSoundInPieces(long end, long limit) throws IOException {
    CRC32C crc = new CRC32C();
    for (long from = position + RecordFormat.SUMMED_FROM; from < end; from += WINDOW_BYTES) {
      int length = (int) Math.min(WINDOW_BYTES, end - from);
      load(from, length, limit);
      crc.update(window, at(from), length);
    }
    load(position, RecordFormat.HEADER_BYTES, limit);
    return (int) crc.getValue() == checksum();
  }

  private long position;

  private int at(long offset) {
    return (int) (offset - windowStart);
  }

  RecordFormat.Frame frame() {
    return RecordFormat.frame(window, at(position));
  }

  int checksum() {
    return RecordFormat.checksum(window, at(position));
  }

  long offset() {
    return position;
  }

  int payloadBytes() {
    return RecordFormat.payload(window, at(position));
  }

  /** Whether the window has only the header of the record. */
  boolean isLarge() {
    return payloadBytes() > WINDOW_BYTES;
  }

  /** A copy of the payload. */
  byte[] payload() throws IOException {
    int from = at(position) + RecordFormat.HEADER_BYTES;
    return isLarge()
        ? LargeBuffers.take(payloadBytes(), this::shrink, this::loadPayload)
        : Arrays.copyOfRange(window, from, from + payloadBytes());
  }

  /** Reads a large payload, for a caller that has passed the gate. */
  byte[] loadPayload() throws IOException {
    byte[] payload = new byte[payloadBytes()];
    read(position + RecordFormat.HEADER_BYTES, payload, payload.length);
    if (RecordFormat.crc(window, at(position), payload) != checksum()) {
      throw new OplogDamagedException("a record of the oplog has changed while it was read");
    }
    return payload;
  }

  /** Offset after the record. */
  long next() {
    return position + RecordFormat.bytesFor(RecordFormat.payload(window, at(position)));
  }

  /**
   * The first offset from which a record might begin: a multiple of 8 whose bytes look like the
   * header of a record of that generation. Zeros are skipped quickly.
   *
   * @return the offset, or -1 when there is none before the limit
   */
  long nextCandidate(long from, long limit, int generation) throws IOException {
    return nextCandidate(from, limit, generation, generation);
  }

  /** The same for records of any generation from the oldest to the newest given. */
  long nextCandidate(long from, long limit, int oldest, int newest) throws IOException {
    for (long offset = afterZeros(from, limit);
        offset + RecordFormat.HEADER_BYTES <= limit;
        offset = afterZeros(offset + 8, limit)) {
      load(offset, RecordFormat.HEADER_BYTES, limit);
      int payload = RecordFormat.payload(window, at(offset));
      int generation = RecordFormat.generation(window, at(offset));
      if (payload > 0
          && payload <= limit - offset - RecordFormat.HEADER_BYTES
          && generation >= oldest
          && generation <= newest) {
        return offset;
      }
    }
    return -1;
  }

  /**
   * Moves to the first valid record beyond a damaged one that is newer than an entry.
   *
   * @return its offset, or -1 when there is none before the limit
   */
  long nextAfter(OpTime entry, long damaged, long limit) throws IOException {
    long offset = damaged;
    do {
      offset = nextCandidate(offset + 8, limit, 1, Integer.MAX_VALUE);
    } while (offset >= 0 && !(moveTo(offset, limit) && frame().opTime().isAfter(entry)));
    return offset;
  }

  /** Whether any byte from the offset to the limit is not zero. */
  boolean hasBytes(long from, long limit) throws IOException {
    return firstByte(from, limit) < limit;
  }

  /** Steps over zeros, eight at a time. */
  private long afterZeros(long from, long limit) throws IOException {
    return from + ((firstByte(from, limit) - from) & -8L);
  }

  /** The offset of the first byte that is not zero; if there is none, the limit or beyond. */
  private long firstByte(long from, long limit) throws IOException {
    long offset = from;
    while (offset < limit) {
      load(offset, 1, limit);
      int start = at(offset);
      int length = (int) Math.min(Math.min(ZEROS.length, windowLength - start), limit - offset);
      int found = Arrays.mismatch(window, start, start + length, ZEROS, 0, length);
      if (found >= 0) {
        return offset + found;
      }
      offset += length;
    }
    return offset;
  }

  /** Discards the buffer, since more records may have been written after it was filled. */
  void invalidate() {
    windowLength = 0;
  }

  /** Frees all of the window but the header of the record, before a wait. */
  void shrink() {
    window = Arrays.copyOfRange(window, at(position), at(position) + RecordFormat.HEADER_BYTES);
    windowStart = position;
    windowLength = window.length;
  }

  int heldBytes() {
    return window.length;
  }

  private boolean load(long offset, int length, long limit) throws IOException {
    if (offset >= windowStart && offset + length <= windowStart + windowLength) {
      return true;
    }
    int wanted = (int) Math.min(Math.max(length, WINDOW_BYTES), limit - offset);
    if (wanted < length) {
      return false;
    }
    if (window.length < wanted) {
      window = new byte[wanted];
    }
    windowLength = 0;
    read(offset, window, wanted);
    windowStart = offset;
    windowLength = wanted;
    return true;
  }

  private void read(long offset, byte[] into, int length) throws IOException {
    try {
      file.read(offset, into, 0, length);
    } catch (EOFException cut) {
      throw new OplogDamagedException("a segment of the oplog has been cut: " + cut.getMessage());
    }
  }
}
