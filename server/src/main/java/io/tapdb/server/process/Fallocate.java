// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.tapdb.oplog.io.FileDisk;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reserves the blocks of a file with Linux's {@code fallocate(2)}. It is linked at the first use,
 * which most nodes never come to.
 */
final class Fallocate implements FileDisk.Blocks {
  private static final int O_WRONLY = 1;

  private MethodHandle open;
  private MethodHandle fallocate;
  private MethodHandle close;

  @Override
  public synchronized boolean reserve(Path file, long size) {
    try {
      if (close == null) {
        fallocate = CLibrary.link("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
        open = CLibrary.link("open", ADDRESS, JAVA_INT);
        close = CLibrary.link("close", JAVA_INT);
      }
      int descriptor = open(file);
      if (descriptor < 0) {
        return false;
      }
      int reserved = (int) fallocate.invokeExact(descriptor, 0, 0L, size);
      int closed = (int) close.invokeExact(descriptor);
      return reserved == 0 && closed == 0 && Files.size(file) == size;
    } catch (Throwable unsupported) {
      return false;
    }
  }

  private int open(Path file) throws Throwable {
    byte[] name =
        file.toAbsolutePath()
            .toString()
            .getBytes(Charset.forName(System.getProperty("native.encoding")));
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment text = arena.allocate(name.length + 1L).copyFrom(MemorySegment.ofArray(name));
      return (int) open.invokeExact(text, O_WRONLY);
    }
  }
}
