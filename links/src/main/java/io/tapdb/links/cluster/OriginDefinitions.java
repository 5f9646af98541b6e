// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.cluster.CarriedDefinitions;
import io.tapdb.engine.cluster.WantedIndexes;
import io.tapdb.engine.follow.FollowHooks;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.OriginChange;
import io.tapdb.engine.follow.OriginEntry;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.links.run.Next;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.FailPoints;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/** What a replica adds to the tasks of its link: DDL, its own index builds, and saved documents. */
final class OriginDefinitions implements FollowHooks {
  private final NodeData data;
  private final FailPoints failPoints;
  private final OwnBuilds builds;
  private final DisplacedDocuments displaced;
  private final CatalogRounds catalogs;
  private volatile boolean hasBegunBuild;

  /** Why the indexes that the next task needs could not be built. */
  private volatile TapdbException buildFailure;

  /** What is saved before the next task; null if nothing has had to be. */
  private volatile Removal removal;

  /** The documents are the same only as long as the link is at one entry, and no role changes. */
  private record Removal(OpTime entry, long roles, Saving saving) {}

  OriginDefinitions(
      NodeData data,
      FailPoints failPoints,
      OwnBuilds builds,
      DisplacedDocuments displaced,
      CatalogRounds catalogs) {
    this.data = data;
    this.failPoints = failPoints;
    this.builds = builds;
    this.displaced = displaced;
    this.catalogs = catalogs;
  }

  @Override
  public boolean takes(Catalog catalog, UUID collection) {
    return CarriedDefinitions.isComplete(catalog, collection);
  }

  @Override
  public boolean copies(Catalog catalog, UUID collection) {
    return CopyOrder.isToCopy(catalog, collection);
  }

  @Override
  public void define(PlanBuilder plan, ReadView view, Doc operation) {
    CarriedDefinitions definition = read(operation);
    if (!definition.searchIndex().map(catalogs::canStore).orElse(true)) {
      return;
    }
    WantedIndexes missing = definition.awaited(view);
    if (missing != null) {
      TapdbException why = buildFailure;
      throw why != null
          ? why
          : new TapdbException(
              ErrorCode.INDEX_BUILD_ABORTED, "the indexes " + missing.names() + " are not built");
    }
    UUID endangered = definition.endangered(plan.catalog());
    if (endangered != null && !isSaved(endangered, view.catalog())) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED,
          "the documents of " + plan.catalog().find(endangered).namespace() + " are not saved yet");
    }
    if (definition.needsReconciliation(plan.catalog())) {
      catalogs.want();
    }
    definition.plan(plan, view);
    if (definition.beginsBuild()) {
      hasBegunBuild = true;
    }
  }

  private CarriedDefinitions read(Doc operation) {
    return new CarriedDefinitions(
        catalogs.authors().canBeStored() ? operation : CarriedDefinitions.unsigned(operation),
        data.engine().catalogChanges().stored());
  }

  private boolean isSaved(UUID collection, Catalog catalog) {
    Removal last = removal;
    return last != null
        && last.roles() == catalog.cluster().version()
        && last.saving().saved().contains(collection);
  }

  @Override
  public void beforeChange(long task) {
    failPoints.failTask(task);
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

  /** Builds the indexes that the next task needs, and saves the documents that it would lose. */
  Next beforeTask(LinkRow row, OriginBatch batch) {
    resumeBuilds();
    buildFailure = null;
    Next first =
        catalogs.prepareLevels(
            defines(batch, each -> each.has(LinkOptions.SIGNED)), searchIndexesIn(batch));
    if (!(first instanceof Next.Proceed)) {
      return first;
    }
    try (ReadView view = data.engine().links().readView(row.id(), ReadAt.NEWEST)) {
      for (OriginEntry entry : batch.entries()) {
        if (!row.position().covers(entry.at()) && isTaken(entry, row, view.catalog())) {
          return prepare(entry, view);
        }
      }
      return Next.PROCEED;
    }
  }

  private List<SearchIndexEntry> searchIndexesIn(OriginBatch batch) {
    if (!defines(batch, any -> true)) {
      return List.of();
    }
    return batch.entries().stream()
        .flatMap(entry -> definitionsIn(entry).stream())
        .flatMap(definition -> definition.searchIndex().stream())
        .toList();
  }

  private static boolean defines(OriginBatch batch, Predicate<Doc> kind) {
    for (OriginEntry entry : batch.entries()) {
      for (OriginChange change : entry.changes()) {
        if (change.op() == OriginChange.Op.DEFINE && kind.test(change.body())) {
          return true;
        }
      }
    }
    return false;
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

  private Next prepare(OriginEntry entry, ReadView view) {
    for (CarriedDefinitions definition : definitionsIn(entry)) {
      WantedIndexes missing = definition.awaited(view);
      if (missing != null) {
        return builds.await(missing, this::failTask);
      }
      UUID endangered = definition.endangered(view.catalog());
      if (endangered != null) {
        Saving saving = savingBefore(entry.at(), view.catalog().cluster().version());
        if (!saving.saved().contains(endangered)) {
          return saving.step(view, endangered);
        }
      }
    }
    return Next.PROCEED;
  }

  private List<CarriedDefinitions> definitionsIn(OriginEntry entry) {
    try {
      return entry.changes().stream()
          .filter(change -> change.op() == OriginChange.Op.DEFINE)
          .map(change -> read(change.body()))
          .toList();
    } catch (TapdbException malformed) {
      // the task fails with this too, and a task can be skipped
      return List.of();
    }
  }

  private Next failTask(TapdbException why) {
    buildFailure = why;
    return Next.PROCEED;
  }

  private Saving savingBefore(OpTime entry, long roles) {
    Removal last = removal;
    if (last == null || !last.entry().equals(entry) || last.roles() != roles) {
      last = new Removal(entry, roles, new Saving(displaced));
      removal = last;
    }
    return last.saving();
  }
}
