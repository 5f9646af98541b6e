// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.RollbackFiles;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Counts the writes that this member has saved when its set gave up a database to another one, and
 * that nobody has put back. Thread-safe.
 */
public final class LostWrites {
  private static final long RECOUNT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RollbackFiles files;
  private final NodeClock clock;
  private final AtomicBoolean counting = new AtomicBoolean();
  private volatile Map<String, Long> counted = Map.of();
  private volatile long nextCountNanos;

  public LostWrites(RollbackFiles files, NodeClock clock) {
    this.files = files;
    this.clock = clock;
    this.nextCountNanos = clock.nanos();
  }

  /** Whether a set with these roles can have any. */
  static boolean arePossible(ClusterRoles roles) {
    return roles.all().stream().anyMatch(DatabaseRole::isReadOnly);
  }

  /** A row with {@code ns} and {@code documents} for each collection that has some. */
  List<Doc> rows(ClusterRoles roles) {
    if (arePossible(roles)) {
      count();
    }
    return lastCounted(roles);
  }

  /** The number of documents as of the last seconds, for a caller that asks all the time. */
  long recentTotal(ClusterRoles roles) {
    List<Doc> rows = clock.nanos() - nextCountNanos >= 0 ? rows(roles) : lastCounted(roles);
    return rows.stream().mapToLong(row -> row.get("documents").int64()).sum();
  }

  private List<Doc> lastCounted(ClusterRoles roles) {
    return counted.entrySet().stream()
        .filter(each -> each.getValue() > 0 && roles.isReadOnly(each.getKey().split("\\.", 2)[0]))
        .map(
            each ->
                new DocWriter()
                    .put("ns", each.getKey())
                    .put("documents", each.getValue().longValue())
                    .build())
        .toList();
  }

  /** While one thread reads the files, others use the last count: the disk may hang. */
  private void count() {
    if (counting.compareAndSet(false, true)) {
      try {
        counted = new TreeMap<>(files.lostDocuments());
        nextCountNanos = clock.nanos() + RECOUNT_NANOS;
      } finally {
        counting.set(false);
      }
    }
  }
}
