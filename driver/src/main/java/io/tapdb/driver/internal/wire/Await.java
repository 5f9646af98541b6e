// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.tapdb.driver.TapException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks until a future completes, for the blocking API. */
public final class Await {
  private Await() {}

  /** Throws if this thread must not block, because it is the one that delivers replies. */
  public static void check() {
    if (CallbackThread.inFlight()) {
      throw new IllegalStateException(
          "A callback of the driver must not block on another reply: use the asynchronous methods"
              + " in it, or run it on your own executor.");
    }
  }

  /**
   * Waits and returns the result, or throws the failure with the stack trace of the waiting thread.
   * An interrupt cancels the future.
   */
  public static <R> R on(CompletableFuture<R> future) {
    check();
    try {
      return future.get();
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw new TapException("The thread was interrupted while it waited for a reply.", e);
    } catch (ExecutionException e) {
      throw here(e.getCause());
    }
  }

  /**
   * Waits briefly for something whose result does not matter; returns at once on a thread that must
   * not block.
   */
  public static void briefly(CompletableFuture<?> future, int millis) {
    if (CallbackThread.inFlight()) {
      return;
    }
    try {
      future.get(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | CancellationException e) {
      // the caller continues regardless
    }
  }

  /**
   * Replaces the stack trace: the failure belongs to this call, and the place where it was noticed
   * means nothing to a user.
   */
  private static RuntimeException here(Throwable failure) {
    if (failure instanceof RuntimeException unchecked) {
      unchecked.fillInStackTrace();
      return unchecked;
    }
    if (failure instanceof Error error) {
      throw error;
    }
    return new TapException("The reply could not be read: " + failure.getMessage(), failure);
  }
}
