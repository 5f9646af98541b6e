// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.RunsOn;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.parameter.ClusterParameters;

/** Shows parameters that hold for the whole set. */
public final class GetClusterParameterCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("getClusterParameter", "shows parameters that hold for the whole set")
          .needs(Action.GET_CLUSTER_PARAMETER.onCluster())
          .adminOnly()
          .runsOn(RunsOn.ANY_MEMBER)
          .build();

  private final ClusterParameters parameters;

  public GetClusterParameterCommand(ClusterParameters parameters) {
    super(SPEC);
    this.parameters = parameters;
  }

  @Override
  public void run(Invocation invocation) {
    Value named = Arguments.lenient(invocation.command()).first();
    if (named.isArray()) {
      FieldCursor each = named.doc().fields();
      while (each.next()) {
        check(each.value());
      }
    } else if (!named.isString() || !named.string().equals("*")) {
      check(named);
    }
    invocation.reply(
        new DocWriter()
            .openArray("clusterParameters")
            .add(parameters.changeStreamOptions())
            .close());
  }

  private static void check(Value name) {
    if (!name.isString()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "a parameter is named by a string, not by " + name);
    }
    ClusterParameters.requireKnown(name.string());
  }
}
