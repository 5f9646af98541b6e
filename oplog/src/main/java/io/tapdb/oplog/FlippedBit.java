// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * Tells a complete record with one wrong bit from a torn one. A torn write leaves sectors of zeros,
 * which change the checksum at random; one bit changes it in a way that gives its place.
 *
 * @param offset where an invalid record begins
 */
record FlippedBit(LogFile file, long offset) {
  private static final int SECTOR = 512;
  private static final int PIECE_BYTES = 64 << 10;

  /** That of CRC-32C, and what its last bit contributes. */
  private static final int POLYNOMIAL = 0x82F63B78;

  /**
   * Whether one bit keeps the record from being valid.
   *
   * @param link the checksum of the record before
   */
  boolean isThere(int link) throws IOException {
    if (file.size() - offset < RecordFormat.HEADER_BYTES) {
      return false;
    }
    byte[] header = new byte[RecordFormat.HEADER_BYTES];
    file.read(offset, header, 0, header.length);
    int payload = RecordFormat.payload(header, 0);
    int noted = RecordFormat.checksum(header, 0);
    if (noted == 0 || Integer.bitCount(RecordFormat.frame(header, 0).link() ^ link) > 1) {
      return false;
    }
    if (fits(payload) && isOneBit(checksum(end(payload)) ^ noted, end(payload))) {
      return true;
    }
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      int other = payload ^ (1 << bit);
      if (fits(other) && checksum(end(other)) == noted) {
        return true;
      }
    }
    return false;
  }

  private long end(int payload) {
    return offset + RecordFormat.HEADER_BYTES + payload;
  }

  private boolean fits(int payload) {
    return payload > 0 && end(payload) <= file.size();
  }

  private int checksum(long end) throws IOException {
    CRC32C crc = new CRC32C();
    byte[] piece = new byte[PIECE_BYTES];
    for (long from = offset + RecordFormat.SUMMED_FROM; from < end; from += PIECE_BYTES) {
      int length = (int) Math.min(PIECE_BYTES, end - from);
      file.read(from, piece, 0, length);
      crc.update(piece, 0, length);
    }
    return (int) crc.getValue();
  }

  private boolean isOneBit(int difference, long end) throws IOException {
    if (Integer.bitCount(difference) == 1) {
      // in the checksum itself
      return true;
    }
    int effect = POLYNOMIAL;
    for (long at = end - 1; at >= offset + RecordFormat.SUMMED_FROM; at--) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        if (effect == difference) {
          return !mayBeTorn(at, end);
        }
        effect = (effect >>> 1) ^ (POLYNOMIAL & -(effect & 1));
      }
    }
    return false;
  }

  /** A lost sector may have had just that bit, and a long record may match by chance. */
  private boolean mayBeTorn(long suspect, long end) throws IOException {
    RecordReader bytes = new RecordReader(file);
    for (long sector = offset / SECTOR * SECTOR; sector < end; sector += SECTOR) {
      long from = Math.max(sector, offset);
      long to = Math.min(sector + SECTOR, end);
      boolean matters = to - from == SECTOR || (from <= suspect && suspect < to);
      if (matters && !bytes.hasBytes(from, to)) {
        return true;
      }
    }
    return false;
  }
}
