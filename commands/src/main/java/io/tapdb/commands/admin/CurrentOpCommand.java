// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.AccessCheck;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.node.WriteLock;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Shows the operations in progress; other fields of the command are a filter. */
public final class CurrentOpCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("currentOp", "shows the operations in progress")
          .mayNeed(CurrentOpCommand::check, Action.INPROG.onCluster())
          .aliases("currentop")
          .adminOnly()
          .withoutData()
          .build();

  private static final Set<String> OPTIONS = Set.of("$ownOps", "$all", "$idleCursors");

  private final NodeData data;
  private final WriteLock writeLock;
  private final OperationRows rows;

  public CurrentOpCommand(NodeData data, WriteLock writeLock, OperationRows rows) {
    super(SPEC);
    this.data = data;
    this.writeLock = writeLock;
    this.rows = rows;
  }

  private static void check(AccessCheck request) {
    if (!request.arguments().flag("$ownOps", false)) {
      request.need(Action.INPROG.onCluster());
    }
  }

  @Override
  public void run(Invocation invocation) {
    Doc command = invocation.command();
    Arguments arguments = Arguments.lenient(command);
    boolean own = arguments.flag("$ownOps", false);
    boolean all = arguments.flag("$all", false);
    boolean cursors = arguments.flag("$idleCursors", false);
    Predicate<Doc> filter = data.engine().reads().filter(filter(command), invocation.operation());
    DocWriter reply = new DocWriter(4096).openArray("inprog");
    List<Doc> shown =
        own && !invocation.identity().isLoggedIn()
            ? rows.of(invocation.connection())
            : rows.all(
                new OperationRows.Wanted(
                    all, cursors, true, false, own ? invocation.identity() : null));
    shown.stream().filter(filter).forEach(reply::add);
    reply.close();
    if (writeLock.count() > 0) {
      reply
          .put("fsyncLock", true)
          .put("info", "use db.fsyncUnlock() to terminate the fsync write/snapshot lock");
    }
    invocation.reply(reply);
  }

  private static Doc filter(Doc command) {
    DocWriter filter = new DocWriter();
    FieldCursor field = command.fields();
    field.next();
    while (field.next()) {
      String name = field.name();
      boolean own = OPTIONS.contains(name) || Arguments.isGeneric(name);
      if (!own) {
        filter.copy(field);
      }
    }
    return filter.build();
  }
}
