// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.WouldBlock;
import io.tapdb.replica.session.TransactionUse;

/** Moves a request to a worker thread unless its command can run on the thread that it is on. */
public record PlacementStep(RequestQueue queue) implements Step {
  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    return switch (placement(invocation)) {
      case INLINE -> true;
      case INLINE_IF_IN_MEMORY -> {
        runInMemory(invocation, rest);
        yield false;
      }
      case WORKER -> {
        boolean here = invocation.isOnWorker();
        if (!here) {
          queue.run(invocation, () -> rest.resume(invocation));
        }
        yield here;
      }
    };
  }

  private static Placement placement(Invocation invocation) {
    TransactionUse use = invocation.transactionUse();
    boolean isLong =
        invocation.command().length() > WouldBlock.SHORT_BYTES
            || (use != null && !use.fields().isStatement() && !use.commitsLittle());
    return isLong ? Placement.WORKER : invocation.spec().placement().apply(invocation.command());
  }

  private void runInMemory(Invocation invocation, Steps.Rest rest) {
    invocation.memoryOnly(true);
    try {
      rest.resume(invocation);
    } catch (WouldBlock elsewhere) {
      invocation.memoryOnly(false);
      queue.runShort(invocation, () -> rest.resume(invocation));
    }
  }
}
