// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.parameter.ClusterParameters;

/** Sets a parameter that holds for the whole set. */
public final class SetClusterParameterCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("setClusterParameter", "sets a parameter that holds for the whole set")
          .needs(Action.SET_CLUSTER_PARAMETER.onCluster())
          .adminOnly()
          .writes()
          .withoutTicket()
          .build();

  private final StoredSettings settings;

  public SetClusterParameterCommand(StoredSettings settings) {
    super(SPEC);
    this.settings = settings;
  }

  @Override
  public void run(Invocation invocation) {
    Doc parameter = Arguments.lenient(invocation.command()).requiredDocument(name());
    ClusterParameters.requireKnown(parameter.firstName());
    Value options = parameter.get(ClusterParameters.CHANGE_STREAM_OPTIONS);
    if (parameter.size() != 1 || !options.isDocument()) {
      throw new TapdbException(
          options.isDocument() ? ErrorCode.INVALID_OPTIONS : ErrorCode.BAD_VALUE,
          "setClusterParameter takes one parameter, {"
              + ClusterParameters.CHANGE_STREAM_OPTIONS
              + ": {preAndPostImages: {expireAfterSeconds: …}}}, not "
              + parameter);
    }
    settings.store(
        invocation,
        ClusterParameters.STORED,
        ClusterParameters.checked(options.doc()),
        () -> {},
        invocation::replyOk);
  }
}
