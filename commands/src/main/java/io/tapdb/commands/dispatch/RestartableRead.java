// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.Wait;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.replica.port.RunningOperation;

/**
 * Runs a read that has no effect before its reply. If it fails for the memory that a crowd of long
 * requests holds, it gives up its thread and all that it has, and begins again when there is room.
 */
final class RestartableRead implements Runnable {
  private final Invocation invocation;
  private final Steps.Rest rest;
  private final long requestBytes;

  RestartableRead(Invocation invocation, Steps.Rest rest) {
    this.invocation = invocation;
    this.rest = rest;
    this.requestBytes = invocation.operation().memory().bytes();
  }

  @Override
  public void run() {
    Preemption.allowRestart();
    invocation.insteadOfFailure(this::defer);
    try {
      rest.resume(invocation);
    } finally {
      invocation.insteadOfFailure(null);
    }
  }

  private boolean defer(TapdbException failure) {
    RunningOperation operation = invocation.operation();
    boolean deferred =
        failure.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT
            && !operation.mustEnd()
            && !operation.hasEnded()
            && Preemption.defer(operation, this);
    if (deferred) {
      operation.forgetExamined();
      operation.memory().shrinkTo(requestBytes);
      operation.waitsFor(Wait.THREAD);
    }
    return deferred;
  }
}
