// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.forward;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Admission;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.Step;
import io.tapdb.replica.command.Steps;
import io.tapdb.replica.command.document.AggregateCommand;
import io.tapdb.replica.command.document.WritingAggregation;
import io.tapdb.replica.node.NodeContext;

/** Hands an aggregation that writes to the primary, if it was admitted on another member. */
public record ForwardingStep(NodeContext node) implements Step {
  private static final Value PROFILE = Value.of("system.profile");

  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    if (!(invocation.found() instanceof AggregateCommand)
        || Admission.leads(node.member().view())
        || !isForPrimary(invocation)) {
      return true;
    }
    new Forwarding(node, invocation).start();
    return false;
  }

  private static boolean isForPrimary(Invocation invocation) {
    Doc command = invocation.command();
    // the primary has other documents there
    boolean readsOwnData =
        invocation.database().equals("local") || command.get("aggregate").sameBytes(PROFILE);
    return WritingAggregation.isAsked(command)
        && !readsOwnData
        && invocation.transactionUse() == null
        && !Arguments.lenient(command).flag("explain", false);
  }
}
