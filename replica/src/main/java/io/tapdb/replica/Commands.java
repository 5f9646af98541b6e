// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.backup.BackupSource;
import io.tapdb.replica.command.Acknowledgement;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandTable;
import io.tapdb.replica.command.CursorReplies;
import io.tapdb.replica.command.QueryOptions;
import io.tapdb.replica.command.ReplayDispatcher;
import io.tapdb.replica.command.VirtualCollections;
import io.tapdb.replica.command.WriteServices;
import io.tapdb.replica.command.admin.AutoCompactCommand;
import io.tapdb.replica.command.admin.BackupCommand;
import io.tapdb.replica.command.admin.BuildInfoCommand;
import io.tapdb.replica.command.admin.CompactCommand;
import io.tapdb.replica.command.admin.ConfigureFailPointCommand;
import io.tapdb.replica.command.admin.ConnPoolStatsCommand;
import io.tapdb.replica.command.admin.CurrentOpCommand;
import io.tapdb.replica.command.admin.DropConnectionsCommand;
import io.tapdb.replica.command.admin.FeaturesCommand;
import io.tapdb.replica.command.admin.FsyncCommand;
import io.tapdb.replica.command.admin.FsyncUnlockCommand;
import io.tapdb.replica.command.admin.GetCmdLineOptsCommand;
import io.tapdb.replica.command.admin.GetDiagnosticDataCommand;
import io.tapdb.replica.command.admin.GetHistoryCommand;
import io.tapdb.replica.command.admin.GetLogCommand;
import io.tapdb.replica.command.admin.GetParameterCommand;
import io.tapdb.replica.command.admin.HostInfoCommand;
import io.tapdb.replica.command.admin.KillAllSessionsCommand;
import io.tapdb.replica.command.admin.KillOpCommand;
import io.tapdb.replica.command.admin.ListCommandsCommand;
import io.tapdb.replica.command.admin.LockInfoCommand;
import io.tapdb.replica.command.admin.LogApplicationMessageCommand;
import io.tapdb.replica.command.admin.LogRotateCommand;
import io.tapdb.replica.command.admin.OperationRows;
import io.tapdb.replica.command.admin.PingCommand;
import io.tapdb.replica.command.admin.ProfileCommand;
import io.tapdb.replica.command.admin.RotateCertificatesCommand;
import io.tapdb.replica.command.admin.ServedBackupsCommand;
import io.tapdb.replica.command.admin.ServerStatusCommand;
import io.tapdb.replica.command.admin.SessionKiller;
import io.tapdb.replica.command.admin.SessionListCommand;
import io.tapdb.replica.command.admin.SetParameterCommand;
import io.tapdb.replica.command.admin.ShardingStateCommand;
import io.tapdb.replica.command.admin.ShutdownCommand;
import io.tapdb.replica.command.admin.StartSessionCommand;
import io.tapdb.replica.command.admin.StoreStatus;
import io.tapdb.replica.command.admin.TopCommand;
import io.tapdb.replica.command.admin.TransactionStatus;
import io.tapdb.replica.command.admin.WhatsMyUriCommand;
import io.tapdb.replica.command.advice.IndexAdviceCommand;
import io.tapdb.replica.command.advice.QueryCostsCommand;
import io.tapdb.replica.command.cluster.ClusterControl;
import io.tapdb.replica.command.definition.CollModCommand;
import io.tapdb.replica.command.definition.CollStatsCommand;
import io.tapdb.replica.command.definition.CollectionSizesCommand;
import io.tapdb.replica.command.definition.ConvertToCappedCommand;
import io.tapdb.replica.command.definition.CountExpiredCommand;
import io.tapdb.replica.command.definition.CreateCommand;
import io.tapdb.replica.command.definition.CreateIndexesCommand;
import io.tapdb.replica.command.definition.DbHashCommand;
import io.tapdb.replica.command.definition.DbStatsCommand;
import io.tapdb.replica.command.definition.DropCommand;
import io.tapdb.replica.command.definition.DropDatabaseCommand;
import io.tapdb.replica.command.definition.DropIndexesCommand;
import io.tapdb.replica.command.definition.ListCollectionsCommand;
import io.tapdb.replica.command.definition.ListDatabasesCommand;
import io.tapdb.replica.command.definition.ListIndexesCommand;
import io.tapdb.replica.command.definition.ReIndexCommand;
import io.tapdb.replica.command.definition.RenameCollectionCommand;
import io.tapdb.replica.command.definition.SetIndexCommitQuorumCommand;
import io.tapdb.replica.command.definition.ValidateAllCommand;
import io.tapdb.replica.command.definition.ValidateCommand;
import io.tapdb.replica.command.definition.ValidateDbMetadataCommand;
import io.tapdb.replica.command.document.AggregateCommand;
import io.tapdb.replica.command.document.BulkWriteCommand;
import io.tapdb.replica.command.document.ChangeStreamOpening;
import io.tapdb.replica.command.document.CloneCollectionAsCappedCommand;
import io.tapdb.replica.command.document.CountCommand;
import io.tapdb.replica.command.document.DataSizeCommand;
import io.tapdb.replica.command.document.DeleteCommand;
import io.tapdb.replica.command.document.DistinctCommand;
import io.tapdb.replica.command.document.DocumentReads;
import io.tapdb.replica.command.document.ExplainCommand;
import io.tapdb.replica.command.document.ExplainReplies;
import io.tapdb.replica.command.document.FileMd5Command;
import io.tapdb.replica.command.document.FindAndModifyCommand;
import io.tapdb.replica.command.document.FindCommand;
import io.tapdb.replica.command.document.GetMoreCommand;
import io.tapdb.replica.command.document.InsertCommand;
import io.tapdb.replica.command.document.KillCursorsCommand;
import io.tapdb.replica.command.document.MirroredReadCommand;
import io.tapdb.replica.command.document.UpdateCommand;
import io.tapdb.replica.command.document.WritingAggregation;
import io.tapdb.replica.command.feed.CreateReaderCommand;
import io.tapdb.replica.command.feed.FeedCommand;
import io.tapdb.replica.command.feed.FeedHoldCommand;
import io.tapdb.replica.command.feed.ReaderCommand;
import io.tapdb.replica.command.link.CollectionLinks;
import io.tapdb.replica.command.link.LinkCommands;
import io.tapdb.replica.command.replay.ApplyOpsCommand;
import io.tapdb.replica.command.replset.HelloCommand;
import io.tapdb.replica.command.replset.MemoryDocumentsCommand;
import io.tapdb.replica.command.replset.ReplSetAbortPrimaryCatchUpCommand;
import io.tapdb.replica.command.replset.ReplSetCheckpointCommand;
import io.tapdb.replica.command.replset.ReplSetFreezeCommand;
import io.tapdb.replica.command.replset.ReplSetGetConfigCommand;
import io.tapdb.replica.command.replset.ReplSetGetRbidCommand;
import io.tapdb.replica.command.replset.ReplSetGetStatusCommand;
import io.tapdb.replica.command.replset.ReplSetHasEntriesCommand;
import io.tapdb.replica.command.replset.ReplSetHeartbeatCommand;
import io.tapdb.replica.command.replset.ReplSetInitiateCommand;
import io.tapdb.replica.command.replset.ReplSetMaintenanceCommand;
import io.tapdb.replica.command.replset.ReplSetProcessesCommand;
import io.tapdb.replica.command.replset.ReplSetReconfigCommand;
import io.tapdb.replica.command.replset.ReplSetRequestVotesCommand;
import io.tapdb.replica.command.replset.ReplSetResizeOplogCommand;
import io.tapdb.replica.command.replset.ReplSetStepDownCommand;
import io.tapdb.replica.command.replset.ReplSetStepUpCommand;
import io.tapdb.replica.command.replset.ReplSetSurveyCommand;
import io.tapdb.replica.command.replset.ReplSetSyncFromCommand;
import io.tapdb.replica.command.replset.ReplSetTestEgressCommand;
import io.tapdb.replica.command.replset.ResyncCommand;
import io.tapdb.replica.command.replset.SetFacts;
import io.tapdb.replica.command.report.CollectionReports;
import io.tapdb.replica.command.report.NodeReports;
import io.tapdb.replica.command.report.NodeStages;
import io.tapdb.replica.command.report.ShapeReport;
import io.tapdb.replica.command.search.ListSearchIndexesCommand;
import io.tapdb.replica.command.search.SearchDefining;
import io.tapdb.replica.command.search.SearchIndexStatesCommand;
import io.tapdb.replica.command.search.SearchListing;
import io.tapdb.replica.command.transaction.AbortTransactionCommand;
import io.tapdb.replica.command.transaction.CommitTransactionCommand;
import io.tapdb.replica.command.user.UserCommands;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.history.History;
import io.tapdb.replica.link.cluster.ClusterReplication;
import io.tapdb.replica.link.report.LinkServices;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.node.ShutdownSequence;
import io.tapdb.replica.node.WriteLock;
import io.tapdb.replica.parameter.DefaultMaxTime;
import io.tapdb.replica.slow.SlowOperations;
import io.tapdb.replica.sync.Checkpoints;
import java.util.ArrayList;
import java.util.List;

/** Makes the commands of a node, each with the parts of the node that it uses. */
public final class Commands {
  private final NodeContext node;
  private final NodeData data;
  private final Membership member;
  private final SlowOperations slow;
  private final QueryOptions options;
  private final DocumentReads reads;
  private final Acknowledgement acknowledgement;
  private final CursorReplies replies;
  private final SetFacts facts;
  private final TransactionStatus transactions;
  private final OperationRows operations;
  private final LinkServices links;
  private final CollectionLinks collectionLinks;
  private final CollStatsCommand collStats;
  private final ReplSetGetStatusCommand setStatus;
  private final WriteLock writeLock;

  private Commands(NodeContext node, LinkServices links) {
    this.links = links;
    this.collectionLinks = new CollectionLinks(node, links.links());
    this.node = node;
    this.data = node.data();
    this.member = node.member();
    this.writeLock = node.requestHooks().writeLock();
    this.slow = node.requestHooks().slow();
    this.options = new QueryOptions(node.limits(), node.parameters(), node.concerns().reads());
    this.reads =
        new DocumentReads(
            data,
            new VirtualCollections(data, member),
            node.watching().cursors(),
            node.requestHooks().querySettings(),
            new DefaultMaxTime(data));
    this.acknowledgement = new Acknowledgement(member, node.concerns(), data.waiters());
    this.replies = new CursorReplies(node.limits(), node.cursors(), node.counters());
    this.facts = new SetFacts(member, node.shutdownState());
    this.collStats = new CollStatsCommand(data, collectionLinks);
    this.setStatus = new ReplSetGetStatusCommand(member, facts, data, node.levels(), node.clock());
    this.transactions =
        new TransactionStatus(node.transactions(), data, node.counters(), node.clock());
    this.operations = new OperationRows(node, transactions);
  }

  /**
   * The commands of a node.
   *
   * @param checkpoints the checkpoints that other members copy in initial sync
   * @param volatileStore whether the store is empty after a restart
   */
  public static CommandTable table(
      NodeContext node,
      Checkpoints checkpoints,
      LinkServices links,
      ClusterReplication clusters,
      History history,
      boolean volatileStore) {
    Commands all = new Commands(node, links);
    List<Command> commands = new ArrayList<>();
    commands.addAll(all.documents());
    commands.addAll(all.catalog());
    commands.addAll(all.collections());
    commands.addAll(all.node());
    commands.addAll(all.sessions());
    commands.addAll(all.administration());
    commands.addAll(all.set());
    commands.addAll(SettingCommands.of(node, all.writeServices()));
    commands.add(new ReplSetCheckpointCommand(checkpoints));
    commands.add(new MemoryDocumentsCommand(node.data()));
    commands.add(new FeedCommand(node, links.feeds()));
    commands.add(new FeedHoldCommand(links.feeds().holds()));
    BackupSource backups = new BackupSource(node, history.backups());
    commands.add(new BackupCommand(backups));
    commands.add(new ServedBackupsCommand(history.backups()));
    commands.add(new IndexAdviceCommand(node));
    commands.add(new QueryCostsCommand(node));
    commands.add(new GetHistoryCommand(history));
    commands.addAll(ReaderCommand.all(links.feeds().readers(), all.acknowledgement));
    commands.add(
        new CreateReaderCommand(node.data(), node.levels(), links.feeds(), all.acknowledgement));
    commands.addAll(new SearchDefining(node, all.acknowledgement).commands());
    commands.add(new ListSearchIndexesCommand(new SearchListing(node)));
    commands.add(new SearchIndexStatesCommand(new SearchListing(node)));
    commands.addAll(UserCommands.of(node, all.acknowledgement));
    ClusterControl cluster =
        new ClusterControl(node, clusters, links.control(), all.acknowledgement);
    commands.addAll(cluster.commands());
    commands.addAll(LinkCommands.of(links, cluster, all.acknowledgement));
    CommandTable table = new CommandTable(commands);
    table.add(new MirroredReadCommand(node.requestHooks().mirror(), node.clock(), table));
    table.add(new ListCommandsCommand(table));
    table.add(
        new ApplyOpsCommand(
            all.writeServices(),
            new ReplayDispatcher(node, table, DispatcherAssembly.lastSteps(node))));
    table.add(new ExplainCommand(all.reads, all.options, all.explanations(), table));
    ServerStatusCommand status = all.status(table, backups, history, volatileStore);
    table.add(status);
    table.add(new ReplSetProcessesCommand(node, asked -> status.write(asked, new DocWriter())));
    table.add(new GetDiagnosticDataCommand(status, all.setStatus, all.collStats, node.clock()));
    return table;
  }

  private ServerStatusCommand status(
      CommandTable table, BackupSource backups, History history, boolean volatileStore) {
    StoreStatus store = new StoreStatus(data, volatileStore);
    List<ServerStatusCommand.Section> sections =
        new ArrayList<>(
            StatusSections.of(node, table, transactions, collectionLinks, backups, store));
    sections.add(
        new ServerStatusCommand.Section(
            "jobs", false, into -> history.jobs().write(node.clock().millis(), into)));
    return new ServerStatusCommand(sections, node.process(), node.levels(), node.clock());
  }

  private ExplainReplies explanations() {
    return new ExplainReplies(node.process(), options);
  }

  private WriteServices writeServices() {
    return new WriteServices(
        data,
        options,
        acknowledgement,
        node.counters(),
        node.workers(),
        slow,
        node.requestHooks().queryStats());
  }

  private List<Command> documents() {
    return List.of(
        new InsertCommand(writeServices()),
        new UpdateCommand(writeServices()),
        new DeleteCommand(writeServices()),
        new BulkWriteCommand(writeServices(), replies),
        new FindAndModifyCommand(writeServices()),
        new FindCommand(reads, options, replies, node.counters()),
        new AggregateCommand(
            reads,
            options,
            replies,
            explanations(),
            stages(),
            new WritingAggregation(writeServices(), node.requestHooks().flow()),
            new ChangeStreamOpening(node, links.feeds(), replies)),
        new CountCommand(reads, options),
        new DistinctCommand(reads, options),
        new DataSizeCommand(data, options, node.clock()),
        new FileMd5Command(data, options),
        new GetMoreCommand(
            data,
            node.failPoints(),
            node.clock(),
            node.watching().requests(),
            replies,
            node.access()),
        new KillCursorsCommand(node.cursors()));
  }

  private NodeStages stages() {
    return new NodeStages(
        new NodeReports(data, node.sessions(), operations, node.requestHooks().querySettings()),
        new CollectionReports(data, collStats, slow, node.process(), node.clock()),
        new ShapeReport(data, node.requestHooks().queryStats(), node.clock()),
        new SearchListing(node));
  }

  private List<Command> catalog() {
    return List.of(
        new CreateCommand(data, node.levels(), collectionLinks, node.clock(), acknowledgement),
        new DropCommand(data, slow, acknowledgement),
        new DropDatabaseCommand(data, slow, acknowledgement),
        new RenameCollectionCommand(data, slow, acknowledgement),
        new CollModCommand(data, node.levels(), collectionLinks, node.clock(), acknowledgement),
        new ConvertToCappedCommand(data, acknowledgement),
        new CloneCollectionAsCappedCommand(writeServices(), node.requestHooks().flow()),
        new CreateIndexesCommand(data, node.levels(), node.log(), node.clock(), acknowledgement),
        new SetIndexCommitQuorumCommand(data),
        new DropIndexesCommand(data, acknowledgement),
        new ListCollectionsCommand(data, member, replies),
        new ListIndexesCommand(data, replies),
        new ListDatabasesCommand(data));
  }

  private List<Command> collections() {
    return List.of(
        new ValidateCommand(data),
        new ValidateAllCommand(data),
        new ValidateDbMetadataCommand(data),
        new CompactCommand(data, member, node.workers()),
        collStats,
        new CollectionSizesCommand(data),
        new DbStatsCommand(data, node.process()),
        new CountExpiredCommand(data, node.clock()),
        new DbHashCommand(data, node.clock(), node.process()),
        new TopCommand(data, slow),
        new ReIndexCommand(member));
  }

  private List<Command> node() {
    return List.of(
        new PingCommand(),
        new HelloCommand(
            member,
            node.shutdownState(),
            node.limits(),
            node.parameters(),
            node.clock(),
            node.workers().reserve(),
            node.access(),
            facts),
        new BuildInfoCommand(node.limits(), node.process()),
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

  private List<Command> sessions() {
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

  private List<Command> administration() {
    return List.of(
        new CurrentOpCommand(data, writeLock, operations),
        new KillOpCommand(data, node.operations()),
        new FsyncCommand(data, member, node.workers(), writeLock),
        new FsyncUnlockCommand(data, writeLock),
        new LockInfoCommand(writeLock),
        new ShardingStateCommand(),
        new FeaturesCommand(data),
        new AutoCompactCommand(),
        new ShutdownCommand(new ShutdownSequence(node), node.process(), node.log()),
        new ConfigureFailPointCommand(node.parameters(), node.failPoints()),
        new ProfileCommand(data, node.parameters(), slow),
        new ReplSetResizeOplogCommand(data, node.log(), acknowledgement),
        new ReplSetHasEntriesCommand(node));
  }

  private List<Command> set() {
    return List.of(
        new ReplSetInitiateCommand(member, node.process().transport()),
        new ReplSetReconfigCommand(
            member, node.process().transport(), node.log(), node.requestHooks().audit()),
        new ReplSetGetConfigCommand(member),
        setStatus,
        new ReplSetStepDownCommand(member),
        new ReplSetStepUpCommand(member),
        new ReplSetFreezeCommand(member),
        new ReplSetMaintenanceCommand(member),
        new ReplSetSyncFromCommand(member),
        new ResyncCommand(member, writeLock, data.condition()),
        new ReplSetGetRbidCommand(member),
        new ReplSetTestEgressCommand(member),
        new ReplSetAbortPrimaryCatchUpCommand(member),
        new ReplSetHeartbeatCommand(member),
        new ReplSetSurveyCommand(member),
        new ReplSetRequestVotesCommand(member));
  }
}
