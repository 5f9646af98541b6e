// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.objects;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Runs transfers beside the caller. Its users limit how many run at once. */
public final class Background {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("transfer-", 1).factory());

  private static final int STEPS_AT_ONCE = 8;

  /** Work that may wait for a store. */
  public interface Work<T> {
    T run() throws IOException;
  }

  /** A request about one of many things. */
  public interface Step<T> {
    void take(T item) throws IOException;
  }

  private Background() {}

  /** Begins the work on a thread of its own. */
  public static <T> CompletableFuture<T> start(Work<T> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.run();
          } catch (IOException failed) {
            throw new UncheckedIOException(failed);
          }
        },
        THREADS);
  }

  /** Takes a step for each item, several at once; after a failure it begins no further ones. */
  public static <T> void forEach(List<T> items, Step<T> step) throws IOException {
    for (int from = 0; from < items.size(); from += STEPS_AT_ONCE) {
      List<CompletableFuture<T>> some = new ArrayList<>();
      for (T item : items.subList(from, Math.min(from + STEPS_AT_ONCE, items.size()))) {
        some.add(
            start(
                () -> {
                  step.take(item);
                  return item;
                }));
      }
      some.forEach(Background::awaitQuietly);
      for (CompletableFuture<T> each : some) {
        var unused = await(each);
      }
    }
  }

  /** Waits for the work, and throws what it has thrown. */
  public static <T> T await(CompletableFuture<T> work) throws IOException {
    try {
      return work.join();
    } catch (CompletionException failed) {
      switch (failed.getCause()) {
        case UncheckedIOException wrapped -> throw wrapped.getCause();
        case RuntimeException unchecked -> throw unchecked;
        default -> throw failed;
      }
    }
  }

  /** Waits until the work has ended, whatever its outcome. */
  public static void awaitQuietly(CompletableFuture<?> work) {
    var unused = work.handle((result, failed) -> true).join();
  }

  /** Lets that many milliseconds pass. */
  public static void pause(long millis) throws InterruptedIOException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
