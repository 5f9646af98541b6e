// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.link;

import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.link.LinkControl;
import java.util.Set;

/** Leaves out the change at which a link has stopped. */
final class SkipReplicationTaskCommand extends Command {
  private static final CommandSpec SPEC =
      LinkChoice.changing(
              CommandSpec.of("skipReplicationTask", "skips the task at which a link has stopped"))
          .build();

  private static final Set<String> FIELDS = Set.of("task", "from");

  private final LinkChoice choice;
  private final LinkControl control;

  SkipReplicationTaskCommand(LinkChoice choice, LinkControl control) {
    super(SPEC);
    this.choice = choice;
    this.control = control;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    long task = arguments.require("task").count("task", 0);
    control.skip(choice.of(arguments), task, invocation.operation(), choice.reply(invocation));
  }
}
