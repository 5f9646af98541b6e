// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Gives this member's part of the advice to the member that was asked for it. */
public final class QueryCostsCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("_queryCosts", "returns the costliest query shapes of this member; internal")
          .needs(Action.INTERNAL.onCluster())
          .adminOnly()
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private static final Set<String> FIELDS = Set.of("database", "collection");

  private final CostCollector costs;

  public QueryCostsCommand(CostCollector costs) {
    super(SPEC);
    this.costs = costs;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Listing listing = Listing.decode(arguments.first());
    invocation.reply(
        costs
            .collect(Scope.of(arguments), listing, shape -> true, invocation.operation())
            .encode());
  }
}
