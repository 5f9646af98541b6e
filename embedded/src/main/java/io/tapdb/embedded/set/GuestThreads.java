// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.set;

import io.tapdb.document.TapdbException;
import io.tapdb.embedded.EmbeddedException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The threads on which nodes are called. The threads that a node starts inherit from these, so they
 * get no class loader, thread-local value or interrupt of the program.
 */
final class GuestThreads {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final ThreadFactory THREADS =
      Thread.ofPlatform()
          .group(new ThreadGroup("tapdb"))
          .name("tapdb-call")
          .daemon()
          .inheritInheritableThreadLocals(false)
          .factory();

  private GuestThreads() {}

  /** Work with files. */
  interface Task {
    void run() throws IOException;
  }

  static CompletableFuture<Void> begin(Task task) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Thread thread =
        THREADS.newThread(
            () -> {
              try {
                task.run();
                done.complete(null);
              } catch (Throwable failed) {
                done.completeExceptionally(failed);
              }
            });
    thread.setContextClassLoader(GuestThreads.class.getClassLoader());
    thread.start();
    return done;
  }

  /** Whether the calling thread is one of these, or a node's. */
  static boolean isCurrent() {
    return Thread.currentThread().getContextClassLoader() == GuestThreads.class.getClassLoader();
  }

  /** Runs a task to its end, even if the caller is interrupted. */
  static void run(Task task) {
    runAll(Stream.of(task));
  }

  /** The same for several at a time. */
  static void runAll(Stream<Task> tasks) {
    try {
      CompletableFuture.allOf(tasks.map(GuestThreads::begin).toArray(CompletableFuture<?>[]::new))
          .join();
    } catch (CompletionException failed) {
      throw explain(failed.getCause());
    }
  }

  /** The messages of other exceptions say little without their class. */
  static EmbeddedException explain(Throwable cause) {
    boolean isPlain = cause.getClass() == IOException.class || cause instanceof TapdbException;
    return new EmbeddedException(isPlain ? cause.getMessage() : cause.toString(), cause);
  }

  /** Waits on the calling thread until a condition holds. */
  static void await(BooleanSupplier condition, Supplier<String> otherwise) {
    long begun = System.nanoTime();
    for (int round = 0; !condition.getAsBoolean(); round++) {
      if (System.nanoTime() - begun > TIMEOUT.toNanos()) {
        throw new EmbeddedException("after a minute, " + otherwise.get());
      }
      try {
        Thread.sleep(Math.min(1 + round / 4, 20));
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new EmbeddedException("interrupted while " + otherwise.get(), interrupted);
      }
    }
  }
}
