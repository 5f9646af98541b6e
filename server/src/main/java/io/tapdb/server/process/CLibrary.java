// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.util.Optional;

/** The foreign function API, by reflection, because it is a preview in Java 21. */
final class CLibrary {
  private CLibrary() {}

  /** Where a direct buffer's position is in memory, for as long as the buffer is reachable. */
  static long addressOf(Buffer direct) throws ReflectiveOperationException {
    Class<?> segment = type("MemorySegment");
    Object whole = segment.getMethod("ofBuffer", Buffer.class).invoke(null, direct);
    return (long) segment.getMethod("address").invoke(whole);
  }

  /** A function of the C library that returns an int, by the names of its parameters' layouts. */
  static MethodHandle link(String name, String... parameters) throws ReflectiveOperationException {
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
