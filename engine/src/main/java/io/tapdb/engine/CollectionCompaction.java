// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.engine.store.Compaction;
import io.tapdb.engine.store.StableStore;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The steps that give back the disk space of one collection and its indexes: {@link #seal}, a wait
 * until it {@link #isFlushed}, and {@link #begin}. None of them blocks.
 */
public final class CollectionCompaction {
  private final DataSet set;
  private final StableStore disk;
  private final List<Integer> tables;
  private final Supplier<BooleanSupplier> merge;
  private volatile BooleanSupplier merged = () -> true;
  private volatile OpTime sealed;

  CollectionCompaction(
      DataSet set, StableStore disk, List<Integer> tables, Supplier<BooleanSupplier> merge) {
    this.merge = merge;
    this.set = set;
    this.disk = disk;
    this.tables = tables;
  }

  /**
   * Lets the deletes so far be flushed.
   *
   * @param done called soon, on any thread, when there is something for the flusher
   */
  public void seal(Runnable done) {
    set.lane()
        .runBetweenWrites(
            () -> {
              set.store().seal();
              sealed = set.store().lastPut();
              done.run();
            });
  }

  /** Whether they have reached the stable store. */
  public boolean isFlushed() {
    return sealed != null && set.store().maintenance().hasFlushed(sealed);
  }

  /** Whether they wait for a majority, which may never come, rather than for the disk. */
  public boolean awaitsMajority() {
    return sealed != null && !set.store().maintenance().isStable(sealed);
  }

  /** The size of the collection and its indexes on disk. */
  public long bytes() {
    return disk.sizeOf(tables);
  }

  /** About how much of that is deleted. */
  public long deletedBytes() {
    return disk.deletedBytes(tables);
  }

  /** Begins to rewrite them, without what only unused history would still show. */
  public Compaction begin() {
    set.store().maintenance().dropUnusedHistory();
    merged = merge.get();
    return disk.compact(tables);
  }

  /** Whether the merges of search indexes that {@link #begin} has started are over. */
  public boolean isMerged() {
    return merged.getAsBoolean();
  }
}
