// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The verifications of one copy, which run beside its transfer: of an initial sync or a backup.
 * Confined to one executor.
 */
public final class FileChecks {
  private final Executor loop;
  private final Runnable ended;
  private final Set<Running> running = new HashSet<>();

  /** Equal only to itself. */
  private static final class Running {
    private final CompletableFuture<Void> check;

    Running(CompletableFuture<Void> check) {
      this.check = check;
    }
  }

  /**
   * None runs yet.
   *
   * @param ended runs after the outcome of each verification that was not over when it was added
   */
  public FileChecks(Executor loop, Runnable ended) {
    this.loop = loop;
    this.ended = ended;
  }

  /**
   * Adds a verification that has begun.
   *
   * @param outcome gets why the file is not known to be sound, or null; perhaps at once
   */
  public void add(CompletableFuture<Void> check, Consumer<IOException> outcome) {
    if (check.isDone()) {
      outcome.accept(failureOf(check));
      return;
    }
    Running added = new Running(check);
    running.add(added);
    var unused =
        check.whenComplete(
            (sound, failed) ->
                loop.execute(
                    () -> {
                      if (running.remove(added)) {
                        outcome.accept(failureOf(check));
                        ended.run();
                      }
                    }));
  }

  /** Waits for a verification; null if the file is sound. */
  public static IOException failureOf(CompletableFuture<Void> check) {
    try {
      check.join();
      return null;
    } catch (CompletionException failed) {
      return switch (failed.getCause()) {
        case UncheckedIOException wrapped -> wrapped.getCause();
        case IOException plain -> plain;
        default -> new IOException(failed.getCause());
      };
    }
  }

  /** Whether all outcomes have been told. */
  public boolean areDone() {
    return running.isEmpty();
  }

  /** Gives up those whose outcome has not been told. */
  public void cancel() {
    List<CompletableFuture<Void>> all = running.stream().map(each -> each.check).toList();
    running.clear();
    all.forEach(each -> each.cancel(false));
  }
}
