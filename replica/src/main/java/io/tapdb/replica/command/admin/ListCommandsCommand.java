// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.command.Access;
import io.tapdb.replica.command.ApiFields;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.CommandTable;
import io.tapdb.replica.command.Invocation;
import java.util.List;

/** Lists all commands. */
public final class ListCommandsCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("listCommands", "lists all commands")
          .anyClient()
          .withoutData()
          .inline()
          .build();

  private final CommandTable commands;

  public ListCommandsCommand(CommandTable commands) {
    super(SPEC);
    this.commands = commands;
  }

  @Override
  public void run(Invocation invocation) {

    DocWriter reply = new DocWriter(8192).open("commands");
    for (Command command : commands.all()) {
      CommandSpec each = command.spec();
      reply
          .open(each.name())
          .put("help", each.help())
          .put("requiresAuth", !(each.access() instanceof Access.AnyClient))
          .put("secondaryOk", !each.writes())
          .put("adminOnly", each.has(CommandSpec.Trait.ADMIN_ONLY))
          .putTexts("apiVersions", ApiFields.versionsOf(each.name()))
          .putTexts("deprecatedApiVersions", List.of());
      if (!each.aliases().isEmpty()) {
        reply.putTexts("aliases", each.aliases());
      }
      reply.close();
    }
    invocation.reply(reply.close());
  }
}
