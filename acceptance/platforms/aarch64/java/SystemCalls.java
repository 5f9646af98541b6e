// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes the node's calls of the C library, with a new file of that name. A node makes them only
 * under a heavy load, and does without them if they fail.
 */
final class SystemCalls {
  private SystemCalls() {}

  public static void main(String[] arguments) throws IOException {
    if (!new Fallocate().reserve(Files.createFile(Path.of(arguments[0])), 1 << 20)) {
      throw new AssertionError("fallocate has failed");
    }
    ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20).put(1 << 19, (byte) 1);
    new Madvise().discard(buffer);
    if (buffer.get(1 << 19) != 0) {
      throw new AssertionError("madvise has kept a page");
    }
  }
}
