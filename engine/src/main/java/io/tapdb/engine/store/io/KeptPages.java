// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Keeps a growing file in the page cache. RocksDB's writer of SST files tells the system to drop
 * what it has written, and the Java API cannot turn that off, so the newest data would have to be
 * read from the disk. But Linux drops no page that is mapped. Belongs to one thread.
 */
final class KeptPages implements AutoCloseable {
  private final Path path;

  /** A mapped buffer would last until it is collected; an arena ends at once. */
  private Arena arena;

  private long mapped;
  private boolean failed;

  KeptPages(Path path) {
    this.path = path;
  }

  /** Keeps all that the file has now, if the system can. */
  @SuppressWarnings("MustBeClosedChecker") // close() ends the arena
  void extend() {
    if (failed) {
      return;
    }
    try (FileChannel file = FileChannel.open(path)) {
      long size = file.size();
      if (size > mapped) {
        arena = arena == null ? Arena.ofConfined() : arena;
        file.map(FileChannel.MapMode.READ_ONLY, mapped, size - mapped, arena).load();
        mapped = size;
      }
    } catch (IOException | RuntimeException | InternalError unmappable) {
      // only later reads get slower; the writer notices a failing disk itself
      failed = true;
    }
  }

  long keptBytes() {
    return mapped;
  }

  /** Leaves the pages to the system, like those of any file. */
  @Override
  public void close() {
    if (arena != null) {
      arena.close();
      arena = null;
    }
  }
}
