// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.QueryOptions;
import io.tapdb.replica.command.RunsOn;
import io.tapdb.replica.command.Targets;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Removes cached query plans of a collection. */
public final class PlanCacheClearCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("planCacheClear", "removes cached query plans of a collection")
          .needs(Action.PLAN_CACHE_WRITE.onCollection())
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private static final Set<String> FIELDS = Set.of("query", "sort", "projection", "collation");

  private final NodeData data;
  private final QueryOptions options;

  public PlanCacheClearCommand(NodeData data, QueryOptions options) {
    super(SPEC);
    this.data = data;
    this.options = options;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = Targets.collection(invocation, arguments);
    Collation collation = QueryOptions.collation(arguments);
    FindRequest like = null;
    if (arguments.has("query")) {
      like =
          FindRequest.of(
                  namespace, arguments.document("query", Doc.EMPTY), options.newest(true, false))
              .withCollation(collation)
              .withSort(arguments.document("sort", Doc.EMPTY))
              .withProjection(arguments.document("projection", Doc.EMPTY));
    } else if (arguments.has("sort") || arguments.has("projection")) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "sort or projection provided without query");
    }
    data.engine().reads().clearPlanCache(namespace, like, invocation.operation());
    invocation.reply(new DocWriter(16));
  }
}
