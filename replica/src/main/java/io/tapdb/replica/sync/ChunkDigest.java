// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The checksum with which two members compare parts of files. Files of different members often have
 * the same name, so it must be a cryptographic hash.
 */
final class ChunkDigest {
  private static final int BUFFER_BYTES = 1 << 20;

  /** Reads a file. */
  interface Reader {
    /** Reads up to the given number of bytes; returns how many there were. */
    int read(long offset, byte[] into, int bytes) throws IOException;
  }

  private ChunkDigest() {}

  /** The checksum of that part, or of what exists of it. */
  static byte[] of(CheckpointRequests.Part part, Reader file) throws IOException {
    MessageDigest digest = sha256();
    byte[] buffer = LargeBuffers.allocate(Math.min(BUFFER_BYTES, part.bytes()));
    long end = part.offset() + part.bytes();
    int read = 1;
    for (long at = part.offset(); at < end && read > 0; at += read) {
      read = file.read(at, buffer, (int) Math.min(buffer.length, end - at));
      digest.update(buffer, 0, read);
    }
    return digest.digest();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every Java has SHA-256", missing);
    }
  }
}
