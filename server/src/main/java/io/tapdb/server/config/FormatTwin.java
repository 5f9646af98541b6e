// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.oplog.TwinFile;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.data.MemberFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * A copy of the file {@code FORMAT} with a checksum, which that file cannot have. Each release that
 * changes {@code FORMAT} deletes the twin first, so where the two differ, the twin is right unless
 * an operator has written the other.
 */
record FormatTwin(FileDisk disk) {
  private static final String NAME = TwinFile.twinOf(DirectoryFormat.FILE);

  /**
   * Rewrites {@code FORMAT} if it is damaged.
   *
   * @param isDeliberate whether a text is one that somebody may have meant to write
   */
  void mend(Predicate<String> isDeliberate) throws IOException {
    byte[] twin = disk.read(NAME);
    if (twin == null || !MemberFiles.isSound(twin)) {
      return;
    }
    byte[] intact = Arrays.copyOfRange(twin, Integer.BYTES, twin.length);
    byte[] found = disk.read(DirectoryFormat.FILE);
    if (!Arrays.equals(found, intact)
        && (isCutOrFlipped(found, intact)
            || !isDeliberate.test(new String(found, StandardCharsets.ISO_8859_1)))) {
      disk.replace(DirectoryFormat.FILE, intact);
    }
  }

  private static boolean isCutOrFlipped(byte[] found, byte[] intact) {
    if (found.length != intact.length) {
      return Arrays.mismatch(found, intact) == found.length;
    }
    int bits = 0;
    for (int at = 0; at < found.length; at++) {
      bits += Integer.bitCount((found[at] ^ intact[at]) & 0xff);
    }
    return bits == 1;
  }

  /** Copies {@code FORMAT}, which has been understood. */
  void update() throws IOException {
    byte[] twin = twinOf(disk.read(DirectoryFormat.FILE));
    if (!Arrays.equals(twin, disk.read(NAME))) {
      delete();
      disk.replace(NAME, twin);
    }
  }

  void delete() throws IOException {
    disk.delete(NAME);
  }

  /** Whether the disk has a sound copy of that text. */
  boolean holds(byte[] text) throws IOException {
    return Arrays.equals(twinOf(text), disk.readUncached(NAME));
  }

  private static byte[] twinOf(byte[] text) {
    CRC32C crc = new CRC32C();
    crc.update(text);
    return ByteBuffer.allocate(Integer.BYTES + text.length)
        .putInt((int) crc.getValue())
        .put(text)
        .array();
  }
}
