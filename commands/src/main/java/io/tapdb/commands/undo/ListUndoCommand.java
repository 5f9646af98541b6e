// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.undo;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Undo;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Lists the recent large statements and drops in the collections that its sender may read. */
public final class ListUndoCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("listUndo", "lists recent large statements and drops, which undo takes back")
          .checksItself(Action.FIND.onCollection())
          .adminOnly()
          .build();

  private static final Set<String> FIELDS = Set.of("ns", "limit");
  private static final int USUAL_LIMIT = 20;
  private static final int MAX_LIMIT = 1000;

  private final NodeData data;
  private final UndoStatus status;
  private final Executor workers;

  public ListUndoCommand(NodeData data, UndoStatus status, Executor workers) {
    super(SPEC);
    this.data = data;
    this.status = status;
    this.workers = workers;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    int limit = Math.clamp(arguments.count("limit", USUAL_LIMIT), 1, MAX_LIMIT);
    String wanted = arguments.string("ns", null);
    SenderRights rights = new SenderRights(invocation);
    rights.checkList();
    Predicate<Namespace> shows =
        name ->
            (wanted == null || wanted.equals(name.database()) || wanted.equals(name.toString()))
                && rights.mayRead(name);
    Undo undo = data.engine().undo();
    Runnable reply =
        () -> {
          List<Doc> statements = undo.list(limit, shows, invocation.operation());
          DocWriter fields = status.write(new DocWriter());
          List<String> excluded =
              undo.settings().excluded().stream()
                  .filter(name -> rights.mayRead(named(name)))
                  .sorted()
                  .toList();
          invocation.reply(fields.putTexts("exclude", excluded).putDocs("statements", statements));
        };
    undo.whenListed(() -> invocation.guarding(workers).execute(reply));
  }

  private static Namespace named(String excluded) {
    return excluded.contains(".") ? Namespace.parse(excluded) : new Namespace(excluded, "");
  }
}
