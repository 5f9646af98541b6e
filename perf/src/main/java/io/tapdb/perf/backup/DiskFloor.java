// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.backup;

import io.tapdb.harness.load.Orders;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The least that a backup can take: copying a file as large as the data, and forcing the copy. */
final class DiskFloor {
  private final Path original;
  private final Path copy;

  /** Writes the file with that many orders. */
  DiskFloor(Path directory, Orders orders, int count) throws IOException {
    this.original = directory.resolve("floor");
    this.copy = directory.resolve("floor.copy");
    try (FileOutputStream file = new FileOutputStream(original.toFile())) {
      for (int i = 0; i < count; i++) {
        file.write(orders.message());
      }
      file.getFD().sync();
    }
  }

  double secondsToCopy() throws IOException {
    long begun = System.nanoTime();
    Files.copy(original, copy);
    try (FileChannel written = FileChannel.open(copy, StandardOpenOption.WRITE)) {
      written.force(true);
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    Files.delete(copy);
    return seconds;
  }
}
