// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.IndexFilling;
import io.tapdb.engine.write.UnfinishedBuild;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;

/**
 * The indexes that another node is building: this node fills them at the same time, chunk by chunk
 * between oplog batches, so that little is left to do when the entry arrives that finishes the
 * build.
 *
 * <p>This is only an optimization. It stops when memory is short, when a document cannot be
 * indexed, or when this node becomes primary. Used by the lane only.
 */
public final class ReplicatedIndexBuilds implements IndexFilling {
  private final CommitLane lane;
  private final CatalogHistory catalogs;
  private final Executor workers;

  /** The last record in the index, by table. */
  private final Map<Integer, Long> filledTo = new HashMap<>();

  public ReplicatedIndexBuilds(CommitLane lane, CatalogHistory catalogs, Executor workers) {
    this.lane = lane;
    this.catalogs = catalogs;
    this.workers = workers;
  }

  @Override
  public void begun(UUID collection) {
    filledTo.keySet().retainAll(unfinished());
    List<Integer> tables = building(catalogs.newest().find(collection));
    tables.removeIf(filledTo::containsKey);
    tables.forEach(table -> filledTo.put(table, 0L));
    goOn(collection, tables);
  }

  private List<Integer> unfinished() {
    return catalogs.newest().having(Trait.BUILDING).stream()
        .flatMap(each -> building(each).stream())
        .toList();
  }

  private static List<Integer> building(CollectionEntry collection) {
    List<Integer> tables = new ArrayList<>();
    if (collection != null) {
      for (IndexEntry index : collection.indexes()) {
        if (index.building()) {
          tables.add(index.table());
        }
      }
    }
    return tables;
  }

  private void goOn(UUID collection, List<Integer> tables) {
    workers.execute(() -> lane.runBetweenWrites(() -> step(collection, tables)));
  }

  private void step(UUID collection, List<Integer> tables) {
    List<Integer> left = building(catalogs.newest().find(collection));
    left.retainAll(tables);
    if (left.isEmpty() || !lane.canFillIndexes()) {
      return;
    }
    try {
      if (fill(collection, left, start(left), true) != DONE) {
        goOn(collection, left);
      }
    } catch (TapdbException refused) {
      // the node that builds the index decides whether it is kept
    }
  }

  private long start(List<Integer> tables) {
    long start = Long.MAX_VALUE;
    for (int table : tables) {
      start = Math.min(start, filledTo.getOrDefault(table, 0L));
    }
    return start;
  }

  private long fill(UUID collection, List<Integer> tables, long after, boolean mayFail) {
    FillIndexes.Progress progress =
        lane.runNow(new FillIndexes(collection, tables, after, mayFail));
    tables.forEach(table -> filledTo.put(table, progress.lastRecordId()));
    return progress.done() ? DONE : progress.lastRecordId();
  }

  @Override
  public long fill(UnfinishedBuild ended, long afterRecordId) {
    List<Integer> tables =
        RunningBuilds.tables(catalogs.newest().find(ended.collection()), ended.indexes());
    return fill(
        ended.collection(), tables, afterRecordId == 0 ? start(tables) : afterRecordId, false);
  }
}
