// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands;

import io.tapdb.backup.source.BackupSource;
import io.tapdb.commands.admin.CatalogStatus;
import io.tapdb.commands.admin.MemoryStatus;
import io.tapdb.commands.admin.MetricsStatus;
import io.tapdb.commands.admin.QueueStatus;
import io.tapdb.commands.admin.RequestStatus;
import io.tapdb.commands.admin.ServerStatusCommand.Section;
import io.tapdb.commands.admin.SetStatus;
import io.tapdb.commands.admin.StoreStatus;
import io.tapdb.commands.admin.TransactionStatus;
import io.tapdb.commands.dispatch.CommandTable;
import io.tapdb.commands.health.WritePathProbe;
import io.tapdb.commands.link.CollectionLinks;
import io.tapdb.commands.replset.SetFacts;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.fitness.HealingState;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.HealingProbe;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.node.RequestHooks;
import io.tapdb.replica.parameter.Compatibility;
import io.tapdb.replica.port.ProcessFacts;
import java.util.ArrayList;
import java.util.List;

/** The sections of {@code serverStatus}, in the order in which it shows them. */
final class StatusSections {
  private StatusSections() {}

  static List<Section> of(
      NodeContext node,
      CommandTable commands,
      TransactionStatus transactions,
      CollectionLinks links,
      BackupSource backups,
      StoreStatus store) {
    Membership member = node.member();
    RequestHooks hooks = node.requestHooks();
    ConcernWaiters waiters = node.concerns().waiters();
    RequestStatus requests =
        new RequestStatus(
            node.operations(), node.counters(), commands, node.process(), node.clock());
    MetricsStatus metrics =
        new MetricsStatus(
            commands, node.counters(), node.cursors(), waiters, member, node.data(), hooks);
    QueueStatus queues =
        new QueueStatus(
            node.operations(), hooks.flow(), waiters, node.workers().admission(), node.clock());
    MemoryStatus memory = new MemoryStatus(node.operations(), node.counters(), node.process());
    SetStatus set = new SetStatus(member, new SetFacts(member, node.shutdownState()), node.data());
    WritePathProbe writePath = HealthAssembly.writePath(node);
    List<Section> sections = new ArrayList<>();
    sections.add(new Section("accessControl", true, into -> accessControl(node, into)));
    sections.add(new Section("asserts", true, requests::asserts));
    sections.add(new Section("backups", true, backups::status));
    sections.add(new Section("catalogStats", true, new CatalogStatus(node.data())::write));
    sections.add(new Section("connections", true, requests::connections));
    sections.add(new Section("damage", true, into -> damage(node, into)));
    sections.add(new Section("disk", true, into -> disk(node.process().disk(), into)));
    sections.add(new Section(Compatibility.ID, true, hooks.compatibility()::status));
    sections.add(new Section("flowControl", true, into -> hooks.flow().status().write(into)));
    sections.add(new Section("globalLock", true, requests::clients));
    sections.add(new Section("links", true, links::status));
    sections.add(new Section("logicalSessionRecordCache", true, into -> sessions(node, into)));
    sections.add(new Section("mem", true, into -> into.copyAll(node.process().memory())));
    sections.add(new Section("memory", true, memory::write));
    sections.add(new Section("metrics", true, metrics::write));
    sections.add(new Section("network", true, requests::network));
    sections.add(new Section("opcounters", true, requests::opcounters));
    sections.add(new Section("opLatencies", true, hooks.slow().latencies()::write));
    sections.add(new Section("opcountersRepl", true, set::opcountersRepl));
    sections.add(new Section("oplogTruncation", true, store::oplogTruncation));
    sections.add(new Section("querySettings", true, hooks.querySettings()::status));
    sections.add(new Section("queues", true, queues::write));
    sections.add(new Section("scrub", true, node.data().scrubs()::status));
    sections.add(new Section("search", true, into -> search(node, into)));
    sections.add(new Section("security", true, node.process().transport()::status));
    sections.add(new Section("storageEngine", true, store::storageEngine));
    sections.add(new Section("store", true, store::store));
    sections.add(new Section("transactions", true, transactions::write));
    sections.add(new Section("transportSecurity", true, node.process().transport()::versions));
    sections.add(new Section("writesStopped", true, into -> writePath.sample().write(into)));
    sections.add(wiredTiger(node, store));
    sections.addAll(member.isInSet() ? ofSet(set) : List.of());
    sections.addAll(onRequest(node, store));
    return sections;
  }

  private static List<Section> ofSet(SetStatus set) {
    return List.of(
        new Section("electionMetrics", true, set::electionMetrics),
        new Section("repl", true, set::repl));
  }

  private static Section wiredTiger(NodeContext node, StoreStatus store) {
    return new Section(
        "wiredTiger",
        true,
        store::reportsWiredTiger,
        (options, into) -> store.wiredTiger(node.operations().all().size(), into));
  }

  /** The sections that a request has to ask for. */
  private static List<Section> onRequest(NodeContext node, StoreStatus store) {
    RequestHooks hooks = node.requestHooks();
    return List.of(
        new Section("oplog", false, store::oplog),
        new Section("mirroredReads", false, into -> hooks.mirror().write(into)),
        new Section("deployment", false, into -> node.process().deployment().write(into)),
        new Section(
            "searchIndexes", false, into -> node.engine().search().summary().writeEach(into)),
        new Section("errors", false, node.counters().errors::write),
        new Section("requestDurations", false, hooks.slow().latencies()::writeWithoutLongPolls));
  }

  private static void damage(NodeContext node, DocWriter into) {
    node.data().damage().status(into);
    HealingProbe healing = new HealingProbe(node.data(), node.member());
    boolean isSound = node.data().damage().all().isEmpty();
    into.put("healing", (isSound ? HealingState.NONE : healing.sample()).step().toString())
        .put("healings", node.data().damageState().healings().get());
  }

  private static void search(NodeContext node, DocWriter into) {
    node.engine().search().summary().write(into);
    node.data().searchCounts().write(into);
  }

  private static void disk(ProcessFacts.Disk disk, DocWriter into) {
    into.put("usedBytes", disk.usedBytes()).put("totalBytes", disk.totalBytes());
  }

  private static void sessions(NodeContext node, DocWriter into) {
    into.put("activeSessionsCount", (long) node.sessions().size());
  }

  private static void accessControl(NodeContext node, DocWriter into) {
    into.put("enforced", node.access().isEnforced())
        .put("exposed", HealthAssembly.exposure(node).isPresent() ? 1 : 0);
  }
}
