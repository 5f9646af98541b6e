// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.FailPoints;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.RunningOperation;

/** The last step: runs the command, and keeps the data open meanwhile if it uses them. */
public record RunStep(NodeData data, ProcessFacts process, FailPoints failPoints) implements Step {
  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    if (invocation.isMemoryOnly()) {
      // too short to fill the heap
      run(invocation);
      return false;
    }
    RunningOperation operation = invocation.operation();
    if (isInVain(invocation)) {
      throw ErrorLabels.overloaded(
          ErrorCode.RESOURCE_EXHAUSTED,
          "too many bytes of replies wait to be read on this connection; the request was not"
              + " started, read replies before asking for more");
    }
    operation.allocations(process.countAllocations());
    try {
      failPoints.leakMemory(invocation.spec().names(), operation);
      Preemption.serve(invocation::refusable, () -> run(invocation));
    } finally {
      operation.allocations(null);
    }
    return false;
  }

  /** Whether it would most likely read large documents for a reply that is dropped. */
  private static boolean isInVain(Invocation invocation) {
    return invocation.spec().has(CommandSpec.Trait.READS_DOCUMENTS)
        && invocation.transactionUse() == null
        && invocation.mayLoseReply()
        && invocation.sink().isCongested();
  }

  private void run(Invocation invocation) {
    Command command = invocation.found();
    if (command.spec().has(CommandSpec.Trait.WITHOUT_DATA)) {
      command.run(invocation);
    } else if (!data.useOrThrow(() -> run(command, invocation))) {
      throw NodeData.dataUnavailable();
    }
  }

  private static void run(Command command, Invocation invocation) {
    if (invocation.transactionUse() != null) {
      invocation.transactionUse().open(invocation.isMemoryOnly());
    }
    command.run(invocation);
  }
}
