// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.RecordHistory;
import io.tapdb.sim.member.SimMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * {@link CopyIsHistory} for cluster replication: on any member, all collections that are copied are
 * the origin's as of the one position of the link, so no transaction is shown in part.
 */
public final class ReplicaIsHistory implements Invariant {
  private static final LinkId CLUSTER = LinkId.of("cluster");

  private final RecordHistory origin;
  private final Map<Integer, Long> timestamps = new HashMap<>();

  ReplicaIsHistory(RecordHistory origin) {
    this.origin = origin;
  }

  @Override
  public List<String> after(SimMember member) {
    List<String> problems = new ArrayList<>();
    MemberData.use(
        member,
        engine -> {
          long timestamp = engine.published().timestamp();
          if (!Objects.equals(timestamps.put(member.place(), timestamp), timestamp)) {
            try (ReadView view = MemberData.newest(engine)) {
              check(view, problem -> problems.add(member + ": " + problem));
            }
          }
        });
    return problems;
  }

  private void check(ReadView view, Consumer<String> problems) {
    ClusterRoles roles = view.catalog().cluster();
    if (!roles.is(OriginWrites.CARRIED, DatabaseRole.Kind.FOLLOWED)) {
      return;
    }
    LinkRow row = LinkRows.read(view.snapshot(), CLUSTER);
    if (row.position().at().equals(OpTime.NULL)) {
      return; // it is about to compare everything
    }
    LinkRow copied = row.withPosition(row.position().withCopiedTo(LinkPosition.ALL));
    for (CollectionEntry collection : view.catalog().inDatabase(OriginWrites.CARRIED)) {
      boolean isComplete = !roles.incomplete().contains(collection.uuid());
      if (isComplete || collection.uuid().equals(row.origin())) {
        new Copy(
                origin.of(collection.uuid()),
                isComplete ? copied : row,
                MemberData.records(view, collection),
                Set.of())
            .asReplica()
            .ifPresent(
                problem -> problems.accept(CopyIsHistory.describe(collection, row, problem)));
      }
    }
  }
}
