// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.WriteBlock;
import io.tapdb.replica.command.Admission;
import io.tapdb.replica.command.replset.SetFacts;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.DataMetrics;
import io.tapdb.replica.sync.RollbackCounts;
import java.util.Map;
import java.util.TreeMap;

/** The sections of {@code serverStatus} about the set and this member of it. */
public record SetStatus(Membership member, SetFacts facts, NodeData data) {
  public void opcountersRepl(DocWriter into) {
    DataMetrics moved = member.replicationMetrics();
    into.put("insert", moved.insertsApplied.sum())
        .put("query", 0L)
        .put("update", moved.updatesApplied.sum())
        .put("delete", moved.deletesApplied.sum())
        .put("getmore", 0L)
        .put("command", moved.commandsApplied.sum());
  }

  public void repl(DocWriter into) {
    SetView view = member.view();
    Admission.topology(view, into);
    facts.write(view, false, into);
    RollbackCounts rollbacks = member.recoveryHistory().rollbacks();
    into.put("rbid", member.rollbackId())
        .open("rollbacks")
        .put("count", rollbacks.rollbacks())
        .put("entries", rollbacks.entries())
        .put("documentsSaved", rollbacks.documents())
        .close();
    WriteBlock block = data.engine().databases().catalog().writeBlock();
    into.put("userWriteBlockMode", block.isOn() ? 2 : 1)
        .put(
            "userWriteBlockReason",
            block.isOn() ? SetUserWriteBlockModeCommand.REASONS.indexOf(block.reason()) : 0);
  }

  /** Counters with a common prefix are grouped under it. */
  public void electionMetrics(DocWriter into) {
    String open = "";
    Map<String, Long> counters = new TreeMap<>(member.view().core().metrics().counters());
    double fetched = counters.getOrDefault("catchUpOps", 0L);
    counters.remove("catchUpOps");
    into.put("averageCatchUpOps", fetched / Math.max(1, counters.getOrDefault("numCatchUps", 0L)));
    for (Map.Entry<String, Long> each : counters.entrySet()) {
      int dot = each.getKey().indexOf('.');
      String group = dot < 0 ? "" : each.getKey().substring(0, dot);
      if (!group.equals(open)) {
        close(open, into);
        if (!group.isEmpty()) {
          into.open(group);
        }
        open = group;
      }
      into.put(each.getKey().substring(dot + 1), (long) each.getValue());
    }
    close(open, into);
  }

  private static void close(String group, DocWriter into) {
    if (!group.isEmpty()) {
      into.close();
    }
  }
}
