// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.io;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs a call that cannot be interrupted on a thread of its own, so that its caller can leave. An
 * abandoned call runs to its end and nobody is charged for its memory, so no further call begins
 * while as many are abandoned as there are processors.
 */
public final class SideCall {
  private static final int CHECK_MILLIS = 5;
  private static final Set<CompletableFuture<?>> ABANDONED = ConcurrentHashMap.newKeySet();

  private SideCall() {}

  /**
   * Returns or throws what the call does.
   *
   * @param check called every few milliseconds; it throws to abandon the call
   */
  public static <T> T run(Supplier<T> call, Runnable check) {
    return run(call, check, ABANDONED, Runtime.getRuntime().availableProcessors());
  }

  static <T> T run(
      Supplier<T> call, Runnable check, Set<CompletableFuture<?>> abandoned, int maxAbandoned) {
    while (true) {
      CompletableFuture<?>[] others = abandoned.toArray(CompletableFuture<?>[]::new);
      if (others.length < maxAbandoned) {
        break;
      }
      var unused = await(CompletableFuture.anyOf(others).exceptionally(failure -> null), check);
      abandoned.removeIf(CompletableFuture::isDone);
    }
    CompletableFuture<T> result =
        CompletableFuture.supplyAsync(call, Thread.ofPlatform().daemon().name("side-call")::start);
    try {
      return await(result, check);
    } finally {
      if (!result.isDone()) {
        abandoned.add(result);
        var unused =
            result.whenComplete((value, failure) -> abandoned.removeIf(CompletableFuture::isDone));
      }
    }
  }

  private static <T> T await(CompletableFuture<T> result, Runnable check) {
    while (true) {
      try {
        return result.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException running) {
        check.run();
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
}
