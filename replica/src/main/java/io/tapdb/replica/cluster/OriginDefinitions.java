// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.cluster.CarriedDefinitions;
import io.tapdb.engine.cluster.WantedIndexes;
import io.tapdb.engine.follow.FollowHooks;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.OriginChange;
import io.tapdb.engine.follow.OriginEntry;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.replica.link.Next;
import io.tapdb.replica.node.NodeContext;
import java.util.List;
import java.util.UUID;

/** What a replica adds to the tasks of its link: DDL, its own index builds, and saved documents. */
final class OriginDefinitions implements FollowHooks {
  private final NodeContext node;
  private final OwnBuilds builds;
  private final DisplacedDocuments displaced;
  private final Runnable wantCatalog;
  private volatile boolean hasBegunBuild;

  /** Why the indexes that the next task needs could not be built. */
  private volatile TapdbException buildFailure;

  OriginDefinitions(
      NodeContext node, OwnBuilds builds, DisplacedDocuments displaced, Runnable wantCatalog) {
    this.node = node;
    this.builds = builds;
    this.displaced = displaced;
    this.wantCatalog = wantCatalog;
  }

  @Override
  public boolean takes(Catalog catalog, UUID collection) {
    return CarriedDefinitions.isFollowed(catalog, collection)
        && !catalog.cluster().incomplete().contains(collection);
  }

  @Override
  public boolean copies(Catalog catalog, UUID collection) {
    return CopyOrder.isToCopy(catalog, collection);
  }

  @Override
  public void define(PlanBuilder plan, ReadView moment, ParsedLogEntry operation) {
    CarriedDefinitions definition = new CarriedDefinitions(operation.entry());
    WantedIndexes missing = definition.awaited(moment);
    if (missing != null) {
      TapdbException why = buildFailure;
      throw why != null
          ? why
          : new TapdbException(
              ErrorCode.INDEX_BUILD_ABORTED, "the indexes " + missing.names() + " are not built");
    }
    if (definition.needsAlignment(plan.catalog())) {
      wantCatalog.run();
    }
    definition.plan(plan, moment);
    if (definition.beginsBuild()) {
      hasBegunBuild = true;
    }
  }

  @Override
  public void beforeChange(long task) {
    node.failPoints().failTask(task);
  }

  @Override
  public void displacing(List<Displaced> documents) {
    displaced.save(documents);
  }

  /** Starts the builds that the last task has defined. */
  void resumeBuilds() {
    if (hasBegunBuild) {
      hasBegunBuild = false;
      builds.resume();
    }
  }

  /** Builds the indexes that the next task needs. If that fails, the task fails with the reason. */
  Next beforeTask(LinkRow row, OriginBatch batch) {
    resumeBuilds();
    buildFailure = null;
    try (ReadView moment = node.engine().links().readView(row.id(), ReadAt.NEWEST)) {
      for (OriginEntry entry : batch.entries()) {
        if (!row.position().covers(entry.at()) && isTaken(entry, row, moment.catalog())) {
          return awaitIndexes(entry, moment);
        }
      }
      return Next.PROCEED;
    }
  }

  private boolean isTaken(OriginEntry entry, LinkRow row, Catalog catalog) {
    for (OriginChange change : entry.changes()) {
      if (change.op() == OriginChange.Op.DEFINE
          || change.collection().equals(row.origin())
          || takes(catalog, change.collection())) {
        return true;
      }
    }
    return false;
  }

  private Next awaitIndexes(OriginEntry entry, ReadView moment) {
    for (OriginChange change : entry.changes()) {
      WantedIndexes missing =
          change.op() == OriginChange.Op.DEFINE
              ? new CarriedDefinitions(change.body()).awaited(moment)
              : null;
      if (missing != null) {
        return builds.await(
            missing,
            why -> {
              buildFailure = why;
              return Next.PROCEED;
            });
      }
    }
    return Next.PROCEED;
  }
}
