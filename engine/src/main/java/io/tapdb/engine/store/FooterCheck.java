// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.zip.CRC32;

/** Verifies a file of Lucene piece by piece: its last eight bytes are the CRC-32 of the others. */
public final class FooterCheck {
  /** Ends the names that such files have in copies and backups. */
  public static final String SUFFIX = ".lucene";

  private final String name;
  private final CRC32 crc = new CRC32();
  private long remaining;
  private long footer;

  public FooterCheck(String name, long length) throws DamagedFileException {
    if (length <= Long.BYTES) {
      throw new DamagedFileException(name, "it is cut");
    }
    this.name = name;
    this.remaining = length;
  }

  /**
   * Takes the next piece.
   *
   * @throws DamagedFileException if it ends the file, and that is damaged
   */
  public void add(byte[] piece, int length) throws DamagedFileException {
    int summed = Math.clamp(remaining - Long.BYTES, 0, length);
    crc.update(piece, 0, summed);
    for (int at = summed; at < length; at++) {
      footer = (footer << Byte.SIZE) | Byte.toUnsignedLong(piece[at]);
    }
    remaining -= length;
    if (remaining < 0 || (remaining == 0 && footer != crc.getValue())) {
      throw new DamagedFileException(name, "its checksum is wrong");
    }
  }

  /** How many bytes are still to come. */
  public long remaining() {
    return remaining;
  }
}
