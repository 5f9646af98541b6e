// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.script;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.script.ScriptEngine;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the time of each call of a script, and the number of long ones. A call holds its worker
 * until it ends, so without that a few endless loops would take them all. Thread-safe.
 */
final class LongCalls {
  /** A call that has taken so long needs a place. */
  static final long LONG_MILLIS = 1000;

  /** While no place is free, a call ends after so many checks, or it would soon hold a worker. */
  static final int CHECKS_WITHOUT_PLACE = 20;

  private final int places;
  private final Semaphore free;
  private final LongSupplier nanos;

  LongCalls(int places, LongSupplier nanos) {
    this.places = places;
    this.free = new Semaphore(places);
    this.nanos = nanos;
  }

  /**
   * Watches a call that begins now.
   *
   * @param timeoutMillis 0 for no limit
   */
  ScriptEngine.Watch watch(Operation operation, long timeoutMillis) {
    return new Call(operation, timeoutMillis);
  }

  private final class Call implements ScriptEngine.Watch {
    private final Operation operation;
    private final long timeoutMillis;
    private final long start = nanos.getAsLong();
    private long checks;
    private boolean hasPlace;

    Call(Operation operation, long timeoutMillis) {
      this.operation = operation;
      this.timeoutMillis = timeoutMillis;
    }

    @Override
    public void check() {
      operation.meter().checkNow();
      long millis = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - start);
      if (timeoutMillis > 0 && millis > timeoutMillis) {
        throw new TapdbException(
            ErrorCode.INTERRUPTED,
            "JavaScript execution interrupted: one call has taken longer than the "
                + timeoutMillis
                + " ms of the parameter internalQueryJavaScriptFnTimeoutMillis");
      }
      if (hasPlace || ++checks < CHECKS_WITHOUT_PLACE) {
        return;
      }
      hasPlace = millis >= LONG_MILLIS && free.tryAcquire();
      if (!hasPlace && free.availablePermits() == 0) {
        throw new TapdbException(
            ErrorCode.JS_INTERPRETER_FAILURE,
            "too many long scripts: "
                + places
                + " calls have been running for more than a second, which is the most that this"
                + " node allows; try again later, or end them with killOp");
      }
    }

    @Override
    public void close() {
      if (hasPlace) {
        hasPlace = false;
        free.release();
      }
    }
  }
}
