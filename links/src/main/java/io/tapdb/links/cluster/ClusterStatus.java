// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import static io.tapdb.engine.catalog.DatabaseRole.Kind.CARRIED;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.cluster.RoleSwitch.Sides;
import io.tapdb.engine.link.LinkState;
import io.tapdb.links.feed.FeedHolds;
import io.tapdb.links.run.LinkStatus;
import io.tapdb.links.run.TaskHistory;
import io.tapdb.replica.changestream.StreamScope;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.NodeClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * The reply of {@code clusterReplicationStatus}, as this member knows it. The data must be open.
 */
final class ClusterStatus {
  private final NodeData data;
  private final NodeClock clock;
  private final ClusterReplication replication;
  private final Catalog catalog;
  private final DocWriter reply = new DocWriter(1024);
  private final int tasks;

  private ClusterStatus(ClusterReplication replication, NodeData data, NodeClock clock, int tasks) {
    this.data = data;
    this.clock = clock;
    this.replication = replication;
    this.catalog = data.engine().databases().catalog();
    this.tasks = tasks;
  }

  /** See {@link ClusterReplication#status}. */
  static DocWriter of(
      ClusterReplication replication, NodeData data, NodeClock clock, int tasks, long seconds) {
    ClusterStatus status = new ClusterStatus(replication, data, clock, tasks);
    Sides sides = replication.sides();
    status.reply.put("role", !sides.replica() ? "origin" : sides.origin() ? "both" : "replica");
    if (sides.replica()) {
      status.replica(replication.link(), seconds);
    } else {
      status.reply.put("state", status.originState());
    }
    status.databases();
    if (sides.origin()) {
      status.origin();
    }
    return status.reply;
  }

  private String originState() {
    return (catalog.cluster().isPaused() ? LinkState.DISABLED : LinkState.ENABLED).name();
  }

  private void databases() {
    ClusterRoles roles = catalog.cluster();
    SortedSet<String> names = catalog.databases(collection -> true);
    roles.all().forEach(role -> names.add(role.database()));
    names.removeIf(StreamScope::isInternal);
    Map<String, Value> offered = new HashMap<>();
    replication
        .offers()
        .forEach(offer -> offered.put(offer.database(), Value.of((int) offer.generation())));
    reply.openArray("databases");
    for (String name : names) {
      DatabaseRole role = roles.of(name);
      reply
          .addOpen()
          .put("dbName", name)
          .put("enabled", roles.isEnabled(name))
          .put("role", (role == null ? DatabaseRole.Kind.OWN : role.kind()).label())
          .putCount("generation", role == null ? 0 : role.generation())
          .put("originGeneration", offered.getOrDefault(name, Value.MISSING))
          .putCount(
              "collectionsToCopy",
              catalog.inDatabase(name).stream()
                  .filter(collection -> roles.incomplete().contains(collection.uuid()))
                  .count())
          .close();
    }
    reply.close();
  }

  private void replica(LinkStatus link, long seconds) {
    reply
        .put("state", link.state().name())
        .put("origin", link.label().origin())
        .put("error", link.error().isEmpty() ? Value.MISSING : Value.of(link.error()))
        .put("lagSeconds", link.lag() == null ? Value.NULL : Value.of(link.lag().seconds()))
        .putCount("lastFinishedTaskId", link.row().task());
    link.writeLine(reply);
    replication.progress().write(link.row(), reply);
    reply.putDocs("tasks", TaskRows.of(link, tasks));
    link.writeSkipped(reply);
    reply.putDocs("lost", replication.lostWrites().rows(catalog.cluster()));
    metrics(link, seconds);
  }

  private void metrics(LinkStatus link, long seconds) {
    long now = clock.millis();
    TaskHistory history = link.history();
    TaskHistory.Totals totals = new TaskHistory.Totals(0, 0, 0, 0);
    long since = now;
    if (history != null) {
      since = Math.max(history.sinceMillis(), seconds < 0 ? 0 : now - seconds * 1000);
      totals = seconds < 0 ? history.totals() : history.totalsSince(since);
    }
    boolean hasMore =
        link.failure() != null
            || CopyOrder.first(catalog) != null
            || replication.progress().isBehind(link.row());
    reply
        .open("metrics")
        .put("status", link.state().name())
        .putCount("finishedTasks", totals.tasks())
        .put("unfinishedTasks", hasMore ? 1 : 0)
        .put("finishedTasksPerSec", rounded(totals.tasks() * 1000.0 / Math.max(1000, now - since)))
        .put("maxCostPerTask", totals.maxCostMillis() / 1000.0)
        .put("avgCostPerTask", rounded(totals.costMillis() / 1000.0 / Math.max(1, totals.tasks())))
        .put(
            "avgOperationsPerTask",
            rounded((double) totals.operations() / Math.max(1, totals.tasks())))
        .close();
  }

  private static double rounded(double number) {
    return Math.round(number * 1000) / 1000.0;
  }

  private void origin() {
    Takeovers takeovers = new Takeovers(catalog.cluster().all());
    reply.put("originState", originState()).openArray("replicas");
    for (FeedHolds.Row reader : replication.feeds().holds().readers()) {
      if (ReplicaNote.isOfReplica(reader)) {
        ReplicaNote note = new ReplicaNote(reader.note());
        note.write(reply.addOpen().put("name", reader.name()).put("label", note.label(reader)));
        reply
            .put(
                "obsolete",
                takeovers.leaveNothingToOffer(note.takenOver()) ? Value.TRUE : Value.MISSING)
            .putDate("lastPullTime", reader.lastSeenMillis())
            .putDocs("tasks", tasksOf(note))
            .close();
      }
    }
    reply.close();
  }

  /** The newest first; those that wait leave at least half of the room to those it has reported. */
  private List<Doc> tasksOf(ReplicaNote replica) {
    List<Doc> reported = replica.tasks();
    int room = tasks - Math.min(reported.size(), tasks / 2);
    List<Doc> rows = new ArrayList<>();
    if (replica.position() != 0 && room > 0) {
      rows.addAll(
          Backlog.after(
                  data.oplog(),
                  replica.position(),
                  name -> catalog.cluster().is(name, CARRIED),
                  room)
              .reversed());
    }
    rows.addAll(reported);
    return rows.subList(0, Math.min(tasks, rows.size()));
  }
}
