// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.definition;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Acknowledgement;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.Targets;
import io.tapdb.replica.concern.WriteConcern;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.slow.SlowOperations;
import java.util.Set;

/** Renames a collection, also to another database. */
public final class RenameCollectionCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("renameCollection", "renames a collection, also to another database")
          .mayNeed(
              DefinitionPrivileges::ofRename,
              Action.RENAME_COLLECTION_SAME_DB.onCollection(),
              Action.DROP_COLLECTION.onCollection(),
              Action.FIND.onCollection(),
              Action.INSERT.onCollection(),
              Action.CREATE_INDEX.onCollection())
          .adminOnly()
          .writes()
          .build();
  private static final Set<String> FIELDS = Set.of("to", "dropTarget", "stayTemp");

  private final NodeData data;
  private final SlowOperations slow;
  private final Acknowledgement acknowledgement;

  public RenameCollectionCommand(
      NodeData data, SlowOperations slow, Acknowledgement acknowledgement) {
    super(SPEC);
    this.data = data;
    this.slow = slow;
    this.acknowledgement = acknowledgement;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    // only checked for its type: no collection is temporary
    arguments.flag("stayTemp", false);
    Value source = arguments.first();
    if (!source.isString()) {
      throw arguments.wrongType("renameCollection", source, "string");
    }
    Namespace from = namespace("source", source.string());
    Namespace to = namespace("target", arguments.requiredString("to"));
    if (Targets.isReserved(from) || Targets.isReserved(to)) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION,
          "renaming from or to a system collection is not allowed: " + from + ", " + to);
    }
    WriteConcern concern = acknowledgement.concern(invocation);
    data.engine()
        .catalogChanges()
        .rename(
            from,
            to,
            arguments.flag("dropTarget", false),
            invocation.operation(),
            acknowledgement.listener(invocation, concern, renamed -> reply(from, to)));
  }

  private DocWriter reply(Namespace from, Namespace to) {
    slow.uses().forget(from);
    slow.uses().forget(to);
    return new DocWriter(16);
  }

  static Namespace namespace(String which, String full) {
    try {
      return Namespace.parse(full);
    } catch (TapdbException invalid) {
      throw new TapdbException(
          invalid.code(), "Invalid " + which + " namespace: " + full + ": " + invalid.getMessage());
    }
  }
}
