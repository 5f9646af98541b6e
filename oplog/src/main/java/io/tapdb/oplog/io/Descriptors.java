// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.DiskErrors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Gets by while the process or the system has no free file descriptor. */
public final class Descriptors {
  private static final long RETRY_MILLIS = 50;

  /** Work that opens a file, and can be repeated. */
  interface Opening<T> {
    T run() throws IOException;
  }

  private Descriptors() {}

  /**
   * Repeats work until it gets its descriptor, or the thread is interrupted. This is for what must
   * not fail, such as storing a vote; to its caller the disk is slow.
   */
  static <T> T await(Opening<T> work) throws IOException {
    while (true) {
      try {
        return work.run();
      } catch (IOException failure) {
        if (!DiskErrors.isOfFileLimit(failure) || !pause()) {
          throw failure;
        }
      }
    }
  }

  private static boolean pause() {
    try {
      Thread.sleep(RETRY_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Whether that many are free; it opens the directory as often to find out. */
  public static boolean areFree(int count, Path directory) {
    if (count == 0) {
      return true;
    }
    try (FileChannel held = FileChannel.open(directory)) {
      return held.isOpen() && areFree(count - 1, directory);
    } catch (IOException refused) {
      return !DiskErrors.isOfFileLimit(refused);
    }
  }
}
