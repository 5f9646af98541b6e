// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Controls the operating system's page cache. Data that is small enough for a short benchmark is
 * cached completely, so nothing is read from disk unless it is evicted first.
 */
final class PageCache {
  private PageCache() {}

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Evicts the files of a directory, which no process may be using. */
  static void forget(Path directory) throws IOException {
    for (Path file : files(directory)) {
      // the only standard tool that can do this without root
      Process dd =
          new ProcessBuilder(
                  "dd",
                  "if=/dev/null",
                  "of=" + file,
                  "oflag=nocache",
                  "conv=notrunc,fdatasync",
                  "count=0",
                  "status=none")
              .inheritIO()
              .start();
      if (dd.onExit().join().exitValue() != 0) {
        throw new IOException("dd cannot send " + file + " out of memory");
      }
    }
  }

  /** Loads the files of a directory into the cache. */
  static void fill(Path directory) throws IOException {
    for (Path file : files(directory)) {
      try (InputStream in = Files.newInputStream(file)) {
        in.transferTo(OutputStream.nullOutputStream());
      }
    }
  }
}
