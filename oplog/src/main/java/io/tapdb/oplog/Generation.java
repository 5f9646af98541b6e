// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;

/**
 * Counts the truncations of the log's newest entries and holds the position of the last one. It is
 * kept in a small file of its own, which is on disk before anything overwrites the removed entries.
 *
 * <p>Each record carries the generation in which it was written. From the last truncation point on,
 * only records of the current generation are valid, so removed entries that are still in the file
 * are never read again.
 *
 * @param number starts at 1 and increases with every truncation
 * @param cut the last truncation point: from here on only records of this generation are valid
 */
record Generation(int number, long cut) {
  private static final String FILE = Oplog.GENERATION_FILE;
  private static final int BYTES = 16;

  static TwinFile file(LogDisk disk) {
    return new TwinFile(disk, FILE, Generation::isSound);
  }

  private static boolean isSound(byte[] bytes) {
    return bytes.length == BYTES
        && RecordFormat.crc(bytes, 4, BYTES - 4) == RecordFormat.getInt(bytes, 0);
  }

  static Generation read(LogDisk disk) throws IOException {
    byte[] bytes = file(disk).read();
    if (bytes == null) {
      return new Generation(1, 0);
    }
    if (!isSound(bytes)) {
      throw new OplogDamagedException(
          "the oplog file "
              + FILE
              + " is damaged; restore this member from another one or a backup");
    }
    return new Generation(RecordFormat.getInt(bytes, 4), RecordFormat.getLong(bytes, 8));
  }

  /** Records a truncation at that position on disk and returns the next generation. */
  Generation next(LogDisk disk, long cutAt) throws IOException {
    Generation next = new Generation(number + 1, cutAt);
    byte[] bytes = new byte[BYTES];
    RecordFormat.putInt(bytes, 4, next.number);
    RecordFormat.putLong(bytes, 8, next.cut);
    RecordFormat.putInt(bytes, 0, RecordFormat.crc(bytes, 4, BYTES - 4));
    file(disk).replace(bytes);
    return next;
  }

  /** Whether a record written under that generation is valid at that position. */
  boolean admits(long position, int generation) {
    return position < cut ? generation <= number : generation == number;
  }
}
