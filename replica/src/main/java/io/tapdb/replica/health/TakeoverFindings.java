// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a takeover between clusters has left to do. The set works meanwhile, so all are warnings.
 */
public final class TakeoverFindings {
  /** The finding whose command depends on how the member is run. */
  public static final String WRITES_LOST = "writesLost";

  private static final String REPLICA_WRITES_LOST = "replicaWritesLost";
  private static final String UNFINISHED = "takeoverUnfinished";
  private static final String SUPERSEDED = "originSuperseded";
  private static final String IF_GONE =
      ". If that set no longer exists, this warning ends a day after its last contact";
  private static final int MAX_NAMES = 5;

  private TakeoverFindings() {}

  /** Whether it is one of these findings. */
  public static boolean isOne(Finding finding) {
    return Set.of(WRITES_LOST, REPLICA_WRITES_LOST, UNFINISHED, SUPERSEDED)
        .contains(finding.problem());
  }

  /**
   * Of a set that has taken over, and still names an origin.
   *
   * @param takesReplicas whether it is an origin already
   */
  public static Finding unfinished(List<String> databases, boolean takesReplicas) {
    return new Finding(
        UNFINISHED,
        "this set has taken over "
            + names(databases)
            + ", but still names an origin. It lacks any writes that the former origin had not sent."
            + " Reverse the replication: that origin saves such writes once it follows this set",
        new DocWriter().putTexts("databases", databases).build(),
        "db.adminCommand({setParameter: 1, "
            + (takesReplicas ? "" : "clusterReplicationSlaveNum: 1, ")
            + "clusterReplicationMasterCtl: \"\"})  // on each member, and in its start options;"
            + " then turn the databases on");
  }

  /** Of an origin that still takes writes for databases that a replica has taken over. */
  public static Finding superseded(String replica, List<String> databases) {
    return new Finding(
        SUPERSEDED,
        "the replica "
            + Printable.name(replica)
            + " has taken over "
            + names(databases)
            + ", and gets no more writes from here. Keep applications away from this set and let it"
            + " follow that one, or undo the takeover there"
            + IF_GONE,
        new DocWriter().put("target", replica).putTexts("databases", databases).build(),
        "");
  }

  /**
   * Of a member that has saved writes; empty if it has none.
   *
   * @param rows each with {@code ns} and the number of {@code documents}
   */
  public static Optional<Finding> writesLost(String host, List<Doc> rows) {
    long documents = rows.stream().mapToLong(row -> row.get("documents").int64()).sum();
    if (documents == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            WRITES_LOST,
            host
                + " has saved "
                + counted(documents)
                + " of "
                + names(rows.stream().map(row -> row.get("ns").string()).toList())
                + " as lost writes. Put them back at the origin with tapdb rollback restore, or move"
                + " the rollback files out of the data directory",
            new DocWriter().put("host", host).put("documents", documents).build()));
  }

  /** Of the origin of such a member. */
  public static Finding replicaWritesLost(String replica, long documents) {
    return new Finding(
        REPLICA_WRITES_LOST,
        "the replica "
            + Printable.name(replica)
            + " has saved "
            + counted(documents)
            + " as lost writes. Its replSetHealth names the member that has the files, from which"
            + " tapdb rollback restore puts them back here"
            + IF_GONE,
        new DocWriter().put("target", replica).put("documents", documents).build());
  }

  private static String counted(long documents) {
    return documents + (documents == 1 ? " document" : " documents");
  }

  private static String names(List<String> all) {
    return all.stream().limit(MAX_NAMES).map(Printable::name).collect(Collectors.joining(", "))
        + (all.size() > MAX_NAMES ? " and " + (all.size() - MAX_NAMES) + " more" : "");
  }
}
