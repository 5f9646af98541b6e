// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission.io;

import io.tapdb.document.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Numbered pieces of work whose results one thread takes in their order. Idle processors do the
 * next few in advance, and leave between two pieces when other work wants them. The taker does
 * whatever no helper has begun, so it needs none. A piece that fails on a helper is done again by
 * the taker.
 *
 * @param <T> the result of a piece
 */
public final class WorkAhead<T extends WorkAhead.Result> implements AutoCloseable {
  /** Closed by whoever takes it, or here if nobody does. */
  public interface Result {
    void close();
  }

  private static final int MAX_HELPERS = 7;
  private static final int PIECES_PER_THREAD = 3;

  /** After finding no idle processor, the taker asks again only after so many pieces. */
  private static final int PIECES_PER_REQUEST = 8;

  private static final int WAIT_MILLIS = 1;

  private final Operation request;
  private final LongFunction<T> work;
  private final long end;
  private long askAt;

  // guarded by this
  private final Map<Long, Optional<T>> done = new HashMap<>();
  private long wanted;
  private long unclaimed;
  private int helpers;
  private int mostHelpers;
  private int working;
  private boolean closed;

  /**
   * Prepares for the pieces from one number to before another.
   *
   * @param request whose interruption ends the waits of the taker, and those of helpers for memory
   * @param work thread-safe
   * @param alone how many pieces the taker does before it asks for help
   */
  public WorkAhead(Operation request, LongFunction<T> work, long first, long end, long alone) {
    this.request = request;
    this.work = work;
    this.wanted = first;
    this.unclaimed = first;
    this.end = end;
    this.askAt = first + Math.min(alone, end - first);
  }

  /** The result of the next piece, of which there must be one. */
  public T next() {
    askForHelp();
    while (true) {
      long piece;
      Optional<T> result;
      synchronized (this) {
        result = done.remove(wanted);
        piece = result == null ? claim() : wanted++;
        if (result != null) {
          notifyAll();
        } else if (piece < 0) {
          pause();
        }
      }
      if (result != null) {
        return result.orElseGet(() -> work.apply(piece));
      } else if (piece < 0) {
        request.checkForInterrupt();
      } else {
        finish(piece, work.apply(piece));
      }
    }
  }

  /** The most threads that have worked at once. */
  public synchronized int threads() {
    return 1 + mostHelpers;
  }

  private void askForHelp() {
    synchronized (this) {
      if (wanted < askAt || helpers == MAX_HELPERS || end - unclaimed <= PIECES_PER_THREAD) {
        return;
      }
    }
    if (!Preemption.tryBeside(() -> Preemption.serve(() -> request, this::help))) {
      askAt += PIECES_PER_REQUEST;
    }
  }

  /** The next piece that may be begun, or -1. */
  private long claim() {
    boolean has =
        !closed && unclaimed < Math.min(end, wanted + (long) PIECES_PER_THREAD * (1 + helpers));
    return has ? unclaimed++ : -1;
  }

  private synchronized void finish(long piece, @Nullable T result) {
    done.put(piece, Optional.ofNullable(result));
    notifyAll();
  }

  private void help() {
    synchronized (this) {
      mostHelpers = Math.max(mostHelpers, ++helpers);
    }
    try {
      for (long piece = claimToHelp(); piece >= 0; piece = claimToHelp()) {
        T result = null;
        try {
          result = work.apply(piece);
        } catch (RuntimeException | StackOverflowError leftToTheTaker) {
          return;
        } finally {
          synchronized (this) {
            working--;
            finish(piece, result);
          }
        }
      }
    } finally {
      synchronized (this) {
        helpers--;
      }
    }
  }

  /** A helper that is ahead of the taker waits once, and then leaves its processor. */
  private long claimToHelp() {
    if (!Preemption.mayStayBeside()) {
      return -1;
    }
    synchronized (this) {
      long piece = claim();
      if (piece < 0 && !closed && unclaimed < end) {
        pause();
        piece = claim();
      }
      working += piece < 0 ? 0 : 1;
      return piece;
    }
  }

  @SuppressWarnings("WaitNotInLoop")
  private synchronized void pause() {
    try {
      wait(WAIT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the pieces that helpers have begun. */
  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
    while (working > 0) {
      pause();
    }
    done.values().forEach(result -> result.ifPresent(Result::close));
    done.clear();
  }
}
