// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.definition;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.RunsOn;
import io.tapdb.replica.command.Targets;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Checks all documents of a collection and all keys of its indexes. */
public final class ValidateCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("validate", "checks all documents of a collection and all keys of its indexes")
          .needs(Action.VALIDATE.onCollection())
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private static final Set<String> FIELDS =
      Set.of("full", "scandata", "repair", "metadata", "checkBSONConformance", "background");

  private final NodeData data;

  public ValidateCommand(NodeData data) {
    super(SPEC);
    this.data = data;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = Targets.collection(invocation, arguments);
    for (String unsupported : new String[] {"repair", "metadata"}) {
      if (arguments.flag(unsupported, false)) {
        throw new TapdbException(
            ErrorCode.INVALID_OPTIONS,
            "the option '" + unsupported + "' of validate is not supported");
      }
    }
    // the check is always full and never blocks writes
    for (String implied : new String[] {"full", "scandata", "checkBSONConformance", "background"}) {
      arguments.flag(implied, false);
    }
    Doc report = data.engine().listings().validate(namespace, invocation.operation());
    if (report == null) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND,
          "Collection '" + namespace + "' does not exist to validate.");
    }
    invocation.reply(new DocWriter(512).copyAll(report));
  }
}
