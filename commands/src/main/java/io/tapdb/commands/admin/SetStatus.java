// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Admission;
import io.tapdb.commands.replset.SetFacts;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.engine.catalog.WriteBlock;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.DataMetrics;
import io.tapdb.replica.sync.Progress;
import io.tapdb.replica.sync.RollbackCounts;
import java.util.List;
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

  private void lines(SetView view, DocWriter into) {
    into.openArray("lines");
    for (Member other : view.config().map(SetConfig::members).orElse(List.of())) {
      if (view.self().filter(self -> self.id() != other.id()).isPresent()) {
        String host = other.host().toString();
        member
            .line(other.host())
            .ifPresent(line -> into.addOpen().put("host", host).copyAll(line.toDoc()).close());
      }
    }
    into.close();
  }

  public void repl(DocWriter into) {
    SetView view = member.view();
    Admission.topology(view, into);
    facts.write(view, false, "", into);
    into.put("myState", view.state().code())
        .put("membersDown", view.core().members().stream().filter(each -> !each.isUp()).count());
    lines(view, into);
    if (view.isWritable()) {
      into.put("greatestLagMillis", greatestLagMillis(view));
    }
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

  /** How far the slowest secondary that answers is behind this primary, beyond its set delay. */
  private long greatestLagMillis(SetView view) {
    long newest = member.progress().own().applied().wallMillis();
    long greatest = 0;
    for (Progress.Row row : member.progress().others()) {
      long applied = row.log().applied().wallMillis();
      int id = row.memberId();
      if (applied > 0
          && view.core().member(id).filter(each -> each.state().isReadable()).isPresent()) {
        long delay =
            view.config()
                .flatMap(config -> config.byId(id))
                .map(each -> each.options().secondaryDelaySecs() * 1000L)
                .orElse(0L);
        greatest = Math.max(greatest, newest - applied - delay);
      }
    }
    return greatest;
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
