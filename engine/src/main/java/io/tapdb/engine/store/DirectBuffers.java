// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;

/** Frees direct buffers, which the JVM by itself does only in a full collection. */
public final class DirectBuffers {
  private DirectBuffers() {}

  /** Returns the memory of a buffer to the system. Any later access to it may crash the JVM. */
  public static void free(ByteBuffer buffer) {
    try {
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      Field instance = unsafe.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      unsafe.getMethod("invokeCleaner", ByteBuffer.class).invoke(instance.get(null), buffer);
    } catch (ReflectiveOperationException unsupported) {
      // this JVM leaves the buffer to its collector
    }
  }
}
