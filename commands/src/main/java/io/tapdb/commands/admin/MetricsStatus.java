// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandTable;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.query.IndexUses;
import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.Cursors;
import io.tapdb.replica.node.OpCounters;
import io.tapdb.replica.node.RequestHooks;

/** The section {@code metrics} of {@code serverStatus}. */
public record MetricsStatus(
    CommandTable commands,
    OpCounters counters,
    Cursors cursors,
    ConcernWaiters waiters,
    Membership member,
    NodeData data,
    RequestHooks hooks) {
  public void write(DocWriter into) {
    into.open("commands").put("<UNKNOWN>", commands.unknown());
    for (Command each : commands.all()) {
      CommandTable.Entry entry = commands.find(each.name());
      into.open(each.name())
          .put("failed", entry.failed().sum())
          .put("total", entry.total().sum())
          .close();
    }
    into.close();
    cursors(into.open("cursor"));
    ConcernWaiters.Counts concerns = waiters.counts();
    into.close()
        .open("getLastError")
        .open("wtime")
        .put("num", concerns.waits())
        .put("totalMillis", concerns.waitedMillis())
        .close()
        .put("wtimeouts", concerns.timeouts())
        .close()
        .open("repl")
        .open("waiters")
        .put("replication", (long) waiters.size())
        .close();
    ReplicationMetrics.write(member.replicationMetrics(), into);
    into.close()
        .open("document")
        .put("deleted", counters.documentsDeleted.sum())
        .put("inserted", counters.documentsInserted.sum())
        .put("returned", counters.documentsReturned.sum())
        .put("updated", counters.documentsUpdated.sum())
        .close()
        .open("ttl")
        .put("deletedDocuments", counters.ttlDeleted.sum())
        .put("passes", counters.ttlPasses.sum())
        .close();
    queries(into);
    hooks.queryStats().status(into.open("queryStats"));
    into.close();
  }

  private void queries(DocWriter into) {
    IndexUses uses = data.engine().reads().uses();
    into.open("operation")
        .put("scanAndOrder", uses.sorts())
        .close()
        .open("queryExecutor")
        .put("scanned", hooks.slow().keysExamined())
        .put("scannedObjects", hooks.slow().documentsExamined())
        .copyAll(uses.scans())
        .close();
  }

  private void cursors(DocWriter into) {
    into.put("timedOut", cursors.timedOut())
        .open("open")
        .put("noTimeout", cursors.immortal())
        .put("pinned", cursors.pinned())
        .put("total", (long) cursors.size())
        .close();
  }
}
