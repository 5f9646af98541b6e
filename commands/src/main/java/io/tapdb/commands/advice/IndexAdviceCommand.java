// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.commands.dispatch.ScatterGather;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.port.NodeClock;
import java.util.Set;

/** Names the costliest query shapes of the set, and the indexes to create and to drop. */
public final class IndexAdviceCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of(
              "indexAdvice", "names the costliest query shapes, and indexes to create or drop")
          .needs(Action.QUERY_STATS_READ.onCluster())
          .adminOnly()
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private static final Set<String> FIELDS =
      Set.of("limit", "database", "collection", "window", "sort");
  private static final int USUAL_LIMIT = 20;
  private static final int MAX_LIMIT = 100;
  private static final long TIMEOUT_MILLIS = 5000;

  private final NodeData data;
  private final CostCollector costs;
  private final ScatterGather members;
  private final NodeClock clock;

  public IndexAdviceCommand(
      NodeData data, CostCollector costs, ScatterGather members, NodeClock clock) {
    super(SPEC);
    this.data = data;
    this.costs = costs;
    this.members = members;
    this.clock = clock;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    long limit = arguments.number("limit", USUAL_LIMIT);
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "'limit' must be from 1 to " + MAX_LIMIT + ", not " + limit);
    }
    Scope scope = Scope.of(arguments);
    Listing listing = Listing.of(arguments);
    SetAdvice advice = new SetAdvice(data, clock, costs, invocation, scope, (int) limit);
    members.askAll(
        invocation,
        scope.write(new DocWriter().put("_queryCosts", listing.encode())).build(),
        TIMEOUT_MILLIS,
        answers -> invocation.reply(advice.of(listing, members.localHost(), answers)));
  }
}
