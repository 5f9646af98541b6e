// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index.io;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Repeats deep recursion that must not fail. How deep a thread gets depends on how far the code is
 * compiled, so what one process has done may overflow the same stack in another.
 */
public final class DeepStack {
  /** Many times the usual stack; only the part that is used takes memory. */
  private static final long BYTES = 64L << 20;

  private DeepStack() {}

  /** Does the work on a thread of its own, and waits for it. */
  public static <T> T get(Supplier<T> work) {
    Executor thread = Thread.ofPlatform().name("deep-stack").daemon().stackSize(BYTES)::start;
    try {
      return CompletableFuture.supplyAsync(work, thread).join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}
