// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.links.feed.FeedHolds;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.health.TakeoverFindings;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.MemberPoll;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Finds what a takeover has left to do, on either of its sides. */
public record TakeoverHealth(
    NodeData data, Membership member, Peers peers, ClusterReplication replication) {
  private static final long TIMEOUT_MILLIS = 500;
  private static final Doc STATUS =
      Json.parse("{clusterReplicationStatus: 1, tasks: 0, $readPreference: {mode: 'nearest'}}");

  /**
   * Passes on the findings, on any thread. Lost writes lie on the member that was primary at the
   * time, so a primary asks the others for theirs.
   */
  public void find(Consumer<List<Finding>> done) {
    SetView view = member.view();
    List<Finding> findings = new ArrayList<>();
    AtomicBoolean asks = new AtomicBoolean();
    var unused =
        data.use(
            () -> {
              ClusterRoles roles = data.engine().databases().catalog().cluster();
              asks.set(view.isWritable() && LostWrites.arePossible(roles));
              checkDirections(new Takeovers(roles.all()), findings);
              view.self()
                  .flatMap(
                      self ->
                          TakeoverFindings.writesLost(
                              self.host().toString(), replication.lostWrites().rows(roles)))
                  .ifPresent(findings::add);
            });
    if (asks.get()) {
      MemberPoll.ask(
          peers, view, STATUS, TIMEOUT_MILLIS, answers -> done.accept(with(findings, answers)));
    } else {
      done.accept(findings);
    }
  }

  private void checkDirections(Takeovers takeovers, List<Finding> into) {
    if (replication.hasObsoleteLink()) {
      List<String> databases = takeovers.own().stream().map(DatabaseRole::database).toList();
      into.add(TakeoverFindings.unfinished(databases, replication.sides().origin()));
    }
    replication.feeds().holds().readers().stream()
        .filter(ReplicaNote::isOfReplica)
        .forEach(reader -> checkReplica(reader, takeovers, into));
  }

  private static void checkReplica(FeedHolds.Row reader, Takeovers takeovers, List<Finding> into) {
    ReplicaNote note = new ReplicaNote(reader.note());
    List<String> lost = takeovers.lostTo(note.takenOver());
    if (!lost.isEmpty()) {
      into.add(TakeoverFindings.superseded(note.label(reader), lost));
    }
    if (note.lostDocuments() > 0) {
      into.add(TakeoverFindings.replicaWritesLost(note.label(reader), note.lostDocuments()));
    }
  }

  private static List<Finding> with(List<Finding> own, List<MemberPoll.Answer> answers) {
    List<Finding> all = new ArrayList<>(own);
    for (MemberPoll.Answer answer : answers) {
      if (answer.reply() != null && answer.reply().has("lost")) {
        TakeoverFindings.writesLost(answer.host(), answer.reply().get("lost").doc().documents())
            .ifPresent(all::add);
      }
    }
    return all;
  }
}
