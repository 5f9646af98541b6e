// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.script;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.script.ScriptEngine;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Has one call of a script give way like other work, and limits its time. */
final class CallWatch implements ScriptEngine.Watch {
  private final Operation operation;
  private final long timeoutMillis;
  private final LongSupplier nanos;
  private final long start;

  /**
   * Watches a call that begins now.
   *
   * @param timeoutMillis 0 for no limit
   */
  CallWatch(Operation operation, long timeoutMillis, LongSupplier nanos) {
    this.operation = operation;
    this.timeoutMillis = timeoutMillis;
    this.nanos = nanos;
    this.start = nanos.getAsLong();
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
  }
}
