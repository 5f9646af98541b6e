// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.link;

import io.tapdb.replica.command.Acknowledgement;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.cluster.ClusterControl;
import io.tapdb.replica.link.report.LinkServices;
import java.util.List;

/** Makes the commands about links. */
public final class LinkCommands {
  private LinkCommands() {}

  public static List<Command> of(
      LinkServices services, ClusterControl cluster, Acknowledgement acknowledgement) {
    LinkChoice choice = new LinkChoice(services.links(), acknowledgement);
    return List.of(
        new ReplicationReportCommand(services.reports()),
        new StartReplicationCommand(choice, services.control(), cluster),
        new StopReplicationCommand(choice, services.control(), cluster),
        new SkipReplicationTaskCommand(choice, services.control(), cluster));
  }
}
