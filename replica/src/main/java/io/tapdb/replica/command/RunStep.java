// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.replica.data.NodeData;

/** The last step: runs the command, and keeps the data open meanwhile if it uses them. */
public record RunStep(NodeData data) implements Step {
  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    Command command = invocation.found();
    if (command.spec().has(CommandSpec.Trait.WITHOUT_DATA)) {
      command.run(invocation);
    } else if (!data.use(() -> run(command, invocation))) {
      throw NodeData.dataUnavailable();
    }
    return false;
  }

  private static void run(Command command, Invocation invocation) {
    if (invocation.transactionUse() != null) {
      invocation.transactionUse().open(invocation.isMemoryOnly());
    }
    command.run(invocation);
  }
}
