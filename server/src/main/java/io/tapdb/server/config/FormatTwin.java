// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.oplog.TwinFile;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.data.MemberFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A copy of the file {@code FORMAT} with a checksum, which that file cannot have. An operator may
 * change {@code FORMAT} without it, so only a flipped bit or a cut counts as damage.
 */
record FormatTwin(FileDisk disk) {
  private static final String NAME = TwinFile.twinOf(DirectoryFormat.FILE);

  /** Rewrites {@code FORMAT} if it is damaged. */
  void mend() throws IOException {
    byte[] twin = disk.read(NAME);
    if (twin != null && MemberFiles.isSound(twin)) {
      byte[] sound = Arrays.copyOfRange(twin, Integer.BYTES, twin.length);
      if (isDamaged(disk.read(DirectoryFormat.FILE), sound)) {
        disk.replace(DirectoryFormat.FILE, sound);
      }
    }
  }

  private static boolean isDamaged(byte[] found, byte[] sound) {
    if (found.length != sound.length) {
      return Arrays.mismatch(found, sound) == found.length;
    }
    int bits = 0;
    for (int at = 0; at < found.length; at++) {
      bits += Integer.bitCount((found[at] ^ sound[at]) & 0xff);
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
