// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.cluster.CarriedDefinitions;
import io.tapdb.engine.cluster.WantedIndexes;
import io.tapdb.engine.request.IndexBuildListener;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;

/** The databases that are replicated between clusters. Thread-safe. */
public final class ReplicatedDatabases {
  private final DataSet replicated;
  private final IndexBuilds indexBuilds;

  ReplicatedDatabases(DataSet replicated, IndexBuilds indexBuilds) {
    this.replicated = replicated;
    this.indexBuilds = indexBuilds;
  }

  /** The newest catalog, which has their roles. Cheap. */
  public Catalog catalog() {
    return replicated.catalogs().newest();
  }

  /**
   * Takes one step towards the indexes of a followed collection: it defines them, and waits for
   * their builds. May wait for the disk.
   *
   * @param listener gets whether indexes were built, so that a further step may be needed
   */
  public void buildIndexes(
      WantedIndexes wanted, IndexBuildListener builds, WriteListener<Boolean> listener) {
    WriteListener<OpTime> built = listener.afterStep((last, at) -> listener.committed(true, at));
    replicated
        .lane()
        .submit(
            view -> define(view, wanted),
            false,
            listener.afterStep(
                (unfinished, at) -> {
                  if (unfinished) {
                    indexBuilds.await(
                        replicated, wanted.collection(), wanted.names(), builds, built);
                  } else {
                    listener.committed(false, at);
                  }
                }));
  }

  private static WriteTask.Planned<Boolean> define(ReadView view, WantedIndexes wanted) {
    PlanBuilder plan = new PlanBuilder(view, Author.LINK);
    boolean unfinished =
        CarriedDefinitions.isFollowed(view.catalog(), wanted.collection()) && wanted.plan(plan);
    return new WriteTask.Planned<>(plan.build(), unfinished);
  }
}
