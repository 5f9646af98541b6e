// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands;

import io.tapdb.commands.admin.AutoCompactCommand;
import io.tapdb.commands.admin.BuildInfoCommand;
import io.tapdb.commands.admin.ConfigureFailPointCommand;
import io.tapdb.commands.admin.ConnPoolStatsCommand;
import io.tapdb.commands.admin.CurrentOpCommand;
import io.tapdb.commands.admin.DropConnectionsCommand;
import io.tapdb.commands.admin.FeaturesCommand;
import io.tapdb.commands.admin.FsyncCommand;
import io.tapdb.commands.admin.FsyncUnlockCommand;
import io.tapdb.commands.admin.GetCmdLineOptsCommand;
import io.tapdb.commands.admin.GetLogCommand;
import io.tapdb.commands.admin.GetParameterCommand;
import io.tapdb.commands.admin.HostInfoCommand;
import io.tapdb.commands.admin.KillAllSessionsCommand;
import io.tapdb.commands.admin.KillOpCommand;
import io.tapdb.commands.admin.LockInfoCommand;
import io.tapdb.commands.admin.LogApplicationMessageCommand;
import io.tapdb.commands.admin.LogRotateCommand;
import io.tapdb.commands.admin.OperationRows;
import io.tapdb.commands.admin.PingCommand;
import io.tapdb.commands.admin.ProfileCommand;
import io.tapdb.commands.admin.RotateCertificatesCommand;
import io.tapdb.commands.admin.SessionKiller;
import io.tapdb.commands.admin.SessionListCommand;
import io.tapdb.commands.admin.SetParameterCommand;
import io.tapdb.commands.admin.ShardingStateCommand;
import io.tapdb.commands.admin.ShutdownCommand;
import io.tapdb.commands.admin.StartSessionCommand;
import io.tapdb.commands.admin.WhatsMyUriCommand;
import io.tapdb.commands.dispatch.Acknowledgement;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.replset.HelloCommand;
import io.tapdb.commands.replset.ReplSetHasEntriesCommand;
import io.tapdb.commands.replset.ReplSetResizeOplogCommand;
import io.tapdb.commands.replset.SetFacts;
import io.tapdb.commands.transaction.AbortTransactionCommand;
import io.tapdb.commands.transaction.CommitTransactionCommand;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.node.ShutdownSequence;
import io.tapdb.replica.node.WriteLock;
import java.util.List;

/** Makes the commands for the process of a node, its sessions and its maintenance. */
final class AdminCommands {
  private AdminCommands() {}

  static List<Command> process(NodeContext node, SetFacts facts) {
    return List.of(
        new PingCommand(),
        new HelloCommand(
            node.member(),
            node.shutdownState(),
            node.limits(),
            node.parameters(),
            node.clock(),
            node.workers().reserve(),
            node.access(),
            facts),
        new BuildInfoCommand(
            node.limits(), node.process(), node.parameters().javascriptEnabled.get()),
        new HostInfoCommand(node.process()),
        new WhatsMyUriCommand(),
        new ConnPoolStatsCommand(),
        new DropConnectionsCommand(node.process()),
        new GetCmdLineOptsCommand(node.process()),
        new GetParameterCommand(node.parameters()),
        new SetParameterCommand(node.parameters(), node.log()),
        new GetLogCommand(node.process()),
        new LogRotateCommand(node.process()),
        new RotateCertificatesCommand(node.process(), node.log()),
        new LogApplicationMessageCommand(node.requestHooks().audit()));
  }

  static List<Command> sessions(NodeContext node, Acknowledgement acknowledgement) {
    NodeData data = node.data();
    SessionKiller end =
        new SessionKiller(data, node.operations(), node.cursors(), node.transactions());
    return List.of(
        new StartSessionCommand(node.parameters(), node.sessions(), node.random()),
        SessionListCommand.end(node.sessions(), end),
        SessionListCommand.refresh(node.sessions()),
        SessionListCommand.kill(end),
        KillAllSessionsCommand.ofUsers(end, node.sessions()),
        KillAllSessionsCommand.byPattern(end, node.sessions()),
        new CommitTransactionCommand(data, node.concerns().waiters(), acknowledgement),
        new AbortTransactionCommand());
  }

  static List<Command> maintenance(
      NodeContext node, OperationRows operations, Acknowledgement acknowledgement) {
    NodeData data = node.data();
    Membership member = node.member();
    WriteLock writeLock = node.requestHooks().writeLock();
    return List.of(
        new CurrentOpCommand(data, writeLock, operations),
        new KillOpCommand(data, node.operations()),
        new FsyncCommand(data, member, node.workers(), writeLock),
        new FsyncUnlockCommand(data, writeLock),
        new LockInfoCommand(writeLock),
        new ShardingStateCommand(),
        new FeaturesCommand(data, node.parameters().javascriptEnabled.get()),
        new AutoCompactCommand(),
        new ShutdownCommand(new ShutdownSequence(node), node.process(), node.log()),
        new ConfigureFailPointCommand(node.parameters(), node.failPoints()),
        new ProfileCommand(data, node.parameters(), node.requestHooks().slow()),
        new ReplSetResizeOplogCommand(data, node.log(), acknowledgement),
        new ReplSetHasEntriesCommand(data, member, node.clock(), node.process()));
  }
}
