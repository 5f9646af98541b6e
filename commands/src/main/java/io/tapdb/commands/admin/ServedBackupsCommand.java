// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.replica.history.ServedBackups;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Takes what another member knows of the set's backups. */
public final class ServedBackupsCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("_servedBackups", "tells a member of the newest backups of its set; internal")
          .needs(Action.INTERNAL.onCluster())
          .adminOnly()
          .runsOn(RunsOn.ANY_MEMBER)
          .withoutData()
          .build();
  private static final Set<String> FIELDS = Set.of("runs", "oplogAsOf", "places");

  private final ServedBackups backups;

  public ServedBackupsCommand(ServedBackups backups) {
    super(SPEC);
    this.backups = backups;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    if (arguments.has("oplogAsOf")) {
      backups.mergeOplog(arguments.count("oplogAsOf", 0));
    } else if (arguments.has("places")) {
      backups.mergePlaces(arguments.documents("places"));
    } else {
      backups.merge(arguments.documents("runs"));
    }
    invocation.replyOk();
  }
}
