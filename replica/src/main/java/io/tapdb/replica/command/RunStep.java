// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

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
    operation.allocations(process.countAllocations());
    try {
      failPoints.leakMemory(invocation.spec().names(), operation);
      run(invocation);
    } finally {
      operation.allocations(null);
    }
    return false;
  }

  private void run(Invocation invocation) {
    Command command = invocation.found();
    if (command.spec().has(CommandSpec.Trait.WITHOUT_DATA)) {
      command.run(invocation);
    } else if (!data.use(() -> run(command, invocation))) {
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
