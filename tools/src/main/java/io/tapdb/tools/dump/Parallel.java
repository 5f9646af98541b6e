// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/** Works on a few collections at a time. */
final class Parallel {
  private static final int THREADS = 4;

  /** The work on one of them. */
  interface Work<T> {
    void on(T item) throws IOException;
  }

  private Parallel() {}

  static ExecutorService threads() {
    return Executors.newFixedThreadPool(
        THREADS, Thread.ofPlatform().daemon().name("restore-", 1).factory());
  }

  /** Begins nothing more after a failure, and throws it when what has begun has ended. */
  static <T> void each(Collection<T> items, Work<T> work) throws IOException {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    try (ExecutorService threads = threads()) {
      items.forEach(item -> threads.execute(() -> attempt(item, work, failure)));
    }
    if (failure.get() instanceof IOException unreadable) {
      throw unreadable;
    }
    rethrow(failure.get());
  }

  /** Does the work unless there has been a failure, and keeps the first one. */
  static <T> void attempt(T item, Work<T> work, AtomicReference<Throwable> failure) {
    try {
      if (failure.get() == null) {
        work.on(item);
      }
    } catch (IOException | RuntimeException | Error failed) {
      failure.compareAndSet(null, failed);
    }
  }

  /** Throws the failure of another thread, unless it is null. */
  static void rethrow(Throwable failure) {
    if (failure != null) {
      throw failure instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(failure);
    }
  }
}
