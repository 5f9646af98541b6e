// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Returns the memory of direct buffers to the system with {@code madvise(2)}. Unlike a freed
 * buffer, such a one can still be read and written.
 *
 * <p>It uses the foreign function API by reflection, because that is a preview in Java 21. Every
 * failure is an {@link UnsupportedOperationException}.
 */
final class Madvise {
  private static final int MADV_DONTNEED = 4;

  private final MethodHandle madvise;
  private final Method segmentOf;
  private final Method addressOf;
  private final long pageBytes;

  Madvise() {
    try {
      madvise = link("madvise", "JAVA_LONG", "JAVA_LONG", "JAVA_INT");
      pageBytes = (int) link("getpagesize").invokeExact();
      segmentOf = type("MemorySegment").getMethod("ofBuffer", Buffer.class);
      addressOf = type("MemorySegment").getMethod("address");
    } catch (Throwable failed) {
      throw new UnsupportedOperationException(failed);
    }
  }

  /** Discards the pages that lie wholly inside a direct buffer; its contents become undefined. */
  void discard(ByteBuffer buffer) {
    int result;
    try {
      long address = (long) addressOf.invoke(segmentOf.invoke(null, buffer));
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

  /** A function of the C library that returns an int, by the names of its parameters' layouts. */
  private static MethodHandle link(String name, String... parameters)
      throws ReflectiveOperationException {
    Object linker = type("Linker").getMethod("nativeLinker").invoke(null);
    Object library = type("Linker").getMethod("defaultLookup").invoke(linker);
    Optional<?> symbol =
        (Optional<?>) type("SymbolLookup").getMethod("find", String.class).invoke(library, name);
    Object layouts = Array.newInstance(type("MemoryLayout"), parameters.length);
    for (int i = 0; i < parameters.length; i++) {
      Array.set(layouts, i, layout(parameters[i]));
    }
    Class<?> descriptor = type("FunctionDescriptor");
    Object signature =
        descriptor
            .getMethod("of", type("MemoryLayout"), layouts.getClass())
            .invoke(null, layout("JAVA_INT"), layouts);
    Object options = Array.newInstance(type("Linker$Option"), 0);
    return (MethodHandle)
        type("Linker")
            .getMethod("downcallHandle", type("MemorySegment"), descriptor, options.getClass())
            .invoke(linker, symbol.orElseThrow(), signature, options);
  }

  private static Object layout(String name) throws ReflectiveOperationException {
    return type("ValueLayout").getField(name).get(null);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
