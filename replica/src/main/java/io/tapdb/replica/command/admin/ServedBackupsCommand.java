// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.RunsOn;
import io.tapdb.replica.history.ServedBackups;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Takes another member's list of the backups that the set has served. */
public final class ServedBackupsCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("_servedBackups", "tells a member of the newest backups of its set; internal")
          .needs(Action.INTERNAL.onCluster())
          .adminOnly()
          .runsOn(RunsOn.ANY_MEMBER)
          .withoutData()
          .build();
  private static final Set<String> FIELDS = Set.of("runs");

  private final ServedBackups backups;

  public ServedBackupsCommand(ServedBackups backups) {
    super(SPEC);
    this.backups = backups;
  }

  @Override
  public void run(Invocation invocation) {
    backups.merge(Arguments.strict(invocation.command(), FIELDS).documents("runs"));
    invocation.replyOk();
  }
}
