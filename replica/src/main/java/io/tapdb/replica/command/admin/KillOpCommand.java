// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.node.OperationRegistry;
import java.util.Set;

/** Stops an operation in progress. */
public final class KillOpCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("killOp", "stops an operation in progress, by its opid")
          .mayNeed(Action.KILLOP.onCluster())
          .adminOnly()
          .withoutData()
          .inline()
          .build();

  private final NodeData data;
  private final OperationRegistry operations;

  public KillOpCommand(NodeData data, OperationRegistry operations) {
    super(SPEC);
    this.data = data;
    this.operations = operations;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), Set.of("op"));
    Value op = arguments.require("op").value("op");
    if (!op.isNumber()) {
      throw arguments.wrongType("op", op, "number");
    }
    operations.kill(Numbers.toLong(op), ErrorCode.INTERRUPTED);
    // a write that waits for space does not check whether it was killed
    data.engine().failKilledWrites();
    invocation.reply(new DocWriter().put("info", "attempting to kill op"));
  }
}
