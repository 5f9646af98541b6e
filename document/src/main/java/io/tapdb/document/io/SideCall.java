// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.io;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs a call that cannot be interrupted on a thread of its own, so that its caller can leave. An
 * abandoned call runs to its end and nobody is charged for its memory, so there are only few at a
 * time; beyond them, a caller waits for its call.
 */
public final class SideCall {
  private static final int CHECK_MILLIS = 5;
  private static final Semaphore ABANDONED =
      new Semaphore(Runtime.getRuntime().availableProcessors());

  private SideCall() {}

  /**
   * Returns or throws what the call does.
   *
   * @param check called every few milliseconds; it throws to abandon the call
   */
  public static <T> T run(Supplier<T> call, Runnable check) {
    return run(call, check, ABANDONED);
  }

  static <T> T run(Supplier<T> call, Runnable check, Semaphore abandoned) {
    CompletableFuture<T> result =
        CompletableFuture.supplyAsync(call, Thread.ofPlatform().daemon().name("side-call")::start);
    while (true) {
      try {
        return result.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException running) {
        leaveIfStopped(result, check, abandoned);
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof Error error) {
          throw error;
        }
        throw (RuntimeException) failed.getCause();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return result.join();
      }
    }
  }

  private static void leaveIfStopped(
      CompletableFuture<?> result, Runnable check, Semaphore abandoned) {
    try {
      check.run();
    } catch (RuntimeException stopped) {
      if (abandoned.tryAcquire()) {
        var unused = result.whenComplete((value, failure) -> abandoned.release());
        throw stopped;
      }
    }
  }
}
