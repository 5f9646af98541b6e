// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.internal.wire.PendingCall;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Decides whether a failed call is sent again, and keeps it until that is due. A retry is queued on
 * the timer's thread, behind the topology update with the reason of the failure. Thread-safe.
 */
final class Retries {
  /** Base and maximum of the growing delay before every retry but the first. */
  private static final int FIRST_PAUSE_MILLIS = 10;

  private static final int LONGEST_PAUSE_MILLIS = 500;

  private final Dispatcher dispatcher;
  private final ScheduledThreadPoolExecutor timer;
  private final int selectionMillis;

  /** Calls that are due to be retried. */
  private final Set<PendingCall<?>> pausing = ConcurrentHashMap.newKeySet();

  Retries(Dispatcher dispatcher, ScheduledThreadPoolExecutor timer, int selectionMillis) {
    this.dispatcher = dispatcher;
    this.timer = timer;
    this.selectionMillis = selectionMillis;
  }

  /** Retries or fails a call whose connection broke after it was sent. */
  void lost(PendingCall<?> call, TapNetworkException failure) {
    boolean repeat =
        switch (call.request().retryPolicy()) {
          case NEVER, IF_REFUSED -> false;
          case NUMBERED -> !dispatcher.isClosed() && mayStillSearch(call);
          case ONCE -> call.retries() == 0;
        };
    if (call.isDone() || !repeat) {
      call.fail(failure);
    } else {
      retryAfter(call, failure);
    }
  }

  /** Retries a call that was answered with that error; false if that is not allowed. */
  boolean refused(PendingCall<?> call, TapCommandException failure) {
    if (!dispatcher.isClosed() && Overload.allowsRetry(failure, call.refusals(), pausing.size())) {
      double jitter = ThreadLocalRandom.current().nextDouble();
      int pause = Overload.pauseMillis(call.refusals(), jitter);
      call.refusedAsBusy();
      schedule(call, pause);
      return true;
    }
    if (!mayRepeat(call, failure)) {
      return false;
    }
    retryAfter(call, failure);
    return true;
  }

  private boolean mayRepeat(PendingCall<?> call, TapCommandException failure) {
    if (dispatcher.isClosed()) {
      return false;
    }
    boolean refused = ErrorCodes.isRefusal(failure);
    return switch (call.request().retryPolicy()) {
      case NEVER -> false;
      case ONCE -> call.retries() == 0 && ErrorCodes.isPassing(failure);
      // a direct connection never finds another server
      case IF_REFUSED -> refused && !dispatcher.isSingle() && mayStillSearch(call);
      case NUMBERED ->
          ErrorCodes.isRetryable(failure)
              && !(refused && dispatcher.isSingle())
              && mayStillSearch(call);
    };
  }

  /** The first retry is always allowed: the run time of a call does not count as selection time. */
  private boolean mayStillSearch(PendingCall<?> call) {
    return call.retries() == 0
        || !Dispatcher.isOlder(call.selectionStartNanos(), selectionMillis, System.nanoTime());
  }

  /** The first retry is immediate, later ones follow with growing delays. */
  private void retryAfter(PendingCall<?> call, Throwable failure) {
    int repeats = call.retries();
    call.retryAfter(failure);
    int pause = FIRST_PAUSE_MILLIS << Math.min(repeats, 6);
    schedule(call, repeats == 0 ? 0 : Math.min(LONGEST_PAUSE_MILLIS, pause));
  }

  /** Queues a call to be sent again, after the topology update with the reason. */
  void schedule(PendingCall<?> call, int pauseMillis) {
    pausing.add(call);
    var unused =
        timer.schedule(
            () -> {
              pausing.remove(call);
              dispatcher.route(call, false);
            },
            pauseMillis,
            TimeUnit.MILLISECONDS);
    if (dispatcher.isClosed()) {
      failPausing();
    }
  }

  void failPausing() {
    pausing.forEach(call -> call.fail(Dispatcher.closedException()));
  }

  void forEachPausing(Consumer<PendingCall<?>> action) {
    pausing.forEach(action);
  }
}
