// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Keeps a growing file in the page cache. RocksDB's writer of SST files tells the system to drop
 * what it has written, and the Java API cannot turn that off, so the newest data would have to be
 * read from the disk. But Linux drops no page that is mapped. Belongs to one thread.
 */
final class KeptPages implements AutoCloseable {
  /** A mapped buffer lasts until it is collected; an arena ends at once, but is a preview in 21. */
  private static final Class<?> ARENA = foreign("Arena");

  private static final Method NEW_ARENA = method(ARENA, "ofConfined");
  private static final Method MAP =
      method(FileChannel.class, "map", FileChannel.MapMode.class, long.class, long.class, ARENA);
  private static final Method LOAD = method(foreign("MemorySegment"), "load");
  private static final Method UNMAP = method(ARENA, "close");

  private final Path path;
  private Object arena;
  private long mapped;
  private boolean failed;

  KeptPages(Path path) {
    this.path = path;
  }

  /** Keeps all that the file has now, if the system can. */
  void extend() {
    if (failed) {
      return;
    }
    try (FileChannel file = FileChannel.open(path)) {
      long size = file.size();
      if (size > mapped) {
        arena = arena == null ? NEW_ARENA.invoke(null) : arena;
        LOAD.invoke(MAP.invoke(file, FileChannel.MapMode.READ_ONLY, mapped, size - mapped, arena));
        mapped = size;
      }
    } catch (IOException | ReflectiveOperationException unmappable) {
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
    try {
      if (arena != null) {
        UNMAP.invoke(arena);
        arena = null;
      }
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static Class<?> foreign(String name) {
    try {
      return Class.forName("java.lang.foreign." + name);
    } catch (ClassNotFoundException missing) {
      throw new LinkageError(name, missing);
    }
  }

  private static Method method(Class<?> owner, String name, Class<?>... parameters) {
    try {
      return owner.getMethod(name, parameters);
    } catch (NoSuchMethodException missing) {
      throw new LinkageError(name, missing);
    }
  }
}
