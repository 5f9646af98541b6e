// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;

/**
 * Returns the memory of direct buffers to the system with {@code madvise(2)}. Unlike a freed
 * buffer, such a one can still be read and written.
 *
 * <p>Every failure is an {@link UnsupportedOperationException}.
 */
final class Madvise {
  private static final int MADV_DONTNEED = 4;

  private final MethodHandle madvise;
  private final long pageBytes;

  Madvise() {
    try {
      madvise = CLibrary.link("madvise", JAVA_LONG, JAVA_LONG, JAVA_INT);
      pageBytes = (int) CLibrary.link("getpagesize").invokeExact();
    } catch (Throwable failed) {
      throw new UnsupportedOperationException(failed);
    }
  }

  /** Discards the pages that lie wholly inside a direct buffer; its contents become undefined. */
  void discard(ByteBuffer buffer) {
    int result;
    try {
      long address = MemorySegment.ofBuffer(buffer).address();
      long from = Math.ceilDiv(address, pageBytes) * pageBytes;
      long to = (address + buffer.remaining()) / pageBytes * pageBytes;
      result = from < to ? (int) madvise.invokeExact(from, to - from, MADV_DONTNEED) : 0;
    } catch (Throwable failed) {
      throw new UnsupportedOperationException(failed);
    } finally {
      Reference.reachabilityFence(buffer);
    }
    if (result != 0) {
      throw new UnsupportedOperationException("madvise has failed");
    }
  }
}
