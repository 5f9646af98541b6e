// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.replica.session.TransactionUse;

/**
 * Moves a request to a worker thread unless its command can run on the thread that it is on. One
 * that looks short is tried where it is, then where it may read the disk. It begins again among the
 * long ones as soon as it turns out to be one.
 */
public record PlacementStep(RequestQueue queue, InlineExecutionPolicy inlinePolicy)
    implements Step {
  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    return switch (placement(invocation)) {
      case INLINE -> true;
      case INLINE_IF_IN_MEMORY -> {
        tryShort(invocation, rest, true);
        yield false;
      }
      case INLINE_IF_IDLE -> !tryInline(invocation, rest) && toWorkerRestartable(invocation, rest);
      case RESTARTABLE -> toWorkerRestartable(invocation, rest);
      case WORKER -> toWorker(invocation, rest);
    };
  }

  /** Returns true if it is on one already. */
  private boolean toWorker(Invocation invocation, Steps.Rest rest) {
    boolean here = invocation.isOnWorker();
    if (!here) {
      queue.run(invocation, () -> rest.resume(invocation));
    }
    return here;
  }

  private boolean toWorkerRestartable(Invocation invocation, Steps.Rest rest) {
    if (invocation.isOnWorker() || invocation.transactionUse() != null) {
      return toWorker(invocation, rest);
    }
    queue.run(invocation, new RestartableRead(invocation, rest));
    return false;
  }

  private boolean tryInline(Invocation invocation, Steps.Rest rest) {
    if (invocation.isOnWorker()
        || invocation.transactionUse() != null
        || !inlinePolicy.tryBegin()) {
      return false;
    }
    boolean aborted = false;
    try {
      invocation.attempt(ShortOperation.scanning(invocation.operation()), true);
      rest.resume(invocation);
    } catch (WouldBlock elsewhere) {
      invocation.attempt(null, false);
      invocation.operation().forgetExamined();
      aborted = true;
    } finally {
      inlinePolicy.end(aborted);
    }
    return !aborted;
  }

  private static Placement placement(Invocation invocation) {
    TransactionUse use = invocation.transactionUse();
    boolean isLong =
        invocation.command().length() > WouldBlock.SHORT_BYTES
            || (use != null && !use.fields().isStatement() && !use.commitsLittle());
    return isLong ? Placement.WORKER : invocation.spec().placement().apply(invocation.command());
  }

  private void tryShort(Invocation invocation, Steps.Rest rest, boolean memoryOnly) {
    ShortOperation limited = new ShortOperation(invocation.operation());
    invocation.attempt(limited, memoryOnly);
    try {
      rest.resume(invocation);
    } catch (WouldBlock elsewhere) {
      invocation.attempt(null, false);
      invocation.operation().forgetExamined();
      if (memoryOnly && !limited.hasRunOut()) {
        queue.runShort(
            invocation, () -> invocation.guarded(() -> tryShort(invocation, rest, false)));
      } else {
        queue.run(invocation, () -> rest.resume(invocation));
      }
    }
  }
}
