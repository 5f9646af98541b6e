// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.FailedChange;
import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.write.PlanBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Decides which changes of the origin a link carries, plans them, and notes those that fail. */
final class TaskChanges {
  private final LinkTarget link;
  private final LinkRow row;
  private final ReadView view;
  private final PlanBuilder plan;
  private final FollowOrigin.Setting setting;
  private final TaskTally tally = new TaskTally();
  private final boolean skip;

  /** By the UUID of the origin's collection. */
  private final Map<UUID, Placement> placements = new LinkedHashMap<>();

  private final List<FailedChange> failures = new ArrayList<>();

  /** The collection that the link was last found to take, and the catalog that said so. */
  private UUID taken;

  private Catalog takenIn;

  TaskChanges(
      LinkTarget link,
      LinkRow row,
      ReadView view,
      PlanBuilder plan,
      FollowOrigin.Setting setting,
      boolean skip) {
    this.link = link;
    this.row = row;
    this.view = view;
    this.plan = plan;
    this.setting = setting;

    this.skip = skip;
  }

  /** Whether the link carries any change of an entry. */
  boolean concerns(OriginEntry entry) {
    for (OriginChange change : entry.changes()) {
      if (carries(change)) {
        return true;
      }
    }
    return false;
  }

  private boolean carries(OriginChange change) {
    boolean ofItsKind =
        switch (change.op()) {
          case INSERT, PUT, REPLACE, DIFF -> true;
          case DELETE -> link.kind() != LinkKind.SOURCE;
          case EXPIRE -> link.kind().isExactCopy();
          case DEFINE -> link.kind() == LinkKind.CLUSTER;
        };
    if (!ofItsKind || change.op() == OriginChange.Op.DEFINE) {
      return ofItsKind;
    }
    boolean cluster = link.kind() == LinkKind.CLUSTER;
    if (change.collection().equals(row.origin()) && (!cluster || row.position().isCopying())) {
      return change.recordId() > row.floor() && change.recordId() <= row.position().copiedTo();
    }
    return cluster && takes(change.collection());
  }

  private boolean takes(UUID collection) {
    if (plan.catalog() != takenIn || !collection.equals(taken)) {
      if (!link.hooks().takes(plan.catalog(), collection)) {
        return false;
      }
      takenIn = plan.catalog();
      taken = collection;
    }
    return true;
  }

  /** Plans the changes of an entry; false if one of them fails the task. */
  boolean apply(OriginEntry entry) {
    for (OriginChange change : entry.changes()) {
      boolean made =
          !carries(change)
              || (change.op() == OriginChange.Op.DEFINE ? define(change) : change(change));
      if (!made) {
        return false;
      }
    }
    return true;
  }

  private boolean change(OriginChange change) {
    Placement placement = placementOf(change.collection());
    if (placement == null) {
      // its creation was skipped
      tally.missed();
      return true;
    }
    String type =
        switch (change.op()) {
          case INSERT, PUT -> "INSERT";
          case REPLACE, DIFF -> "UPDATE";
          default -> "DELETE";
        };
    long copiedTo =
        change.collection().equals(row.origin()) ? row.position().copiedTo() : LinkPosition.ALL;
    return attempt(type, nameOf(placement), change.id(), () -> placement.change(change, copiedTo));
  }

  private boolean define(OriginChange change) {
    Doc command = change.body().get("o").doc();
    String name = command.firstName();
    String logged = change.body().get("ns").string();
    Value subject = command.get(name);
    String collection = subject.isString() ? subject.string() : "";
    String database = logged.substring(0, logged.indexOf('.'));
    // the names are kept with the task, so their length has to be bounded
    Namespace.checkDatabase(database);
    Namespace namespace =
        name.equals("renameCollection")
            ? Namespace.parse(collection)
            : collection.isEmpty()
                ? new Namespace(database, "")
                : Namespace.of(database, collection);

    return attempt(
        name, namespace, Value.MISSING, () -> link.hooks().define(plan, view, change.body()));
  }

  /** Plans a document of the copy; false if it fails the task. */
  boolean copy(OriginRange.Copied copied, Placement placement) {
    String type = row.comparing() ? "COMPARE" : "INSERT";
    return attempt(
        type, nameOf(placement), copied.document().get("_id"), () -> placement.copy(copied));
  }

  /** Plans the removal of a document that only the target has; false if it fails the task. */
  boolean removeExtra(Extras extra) {
    return attempt(
        row.comparing() ? "COMPARE" : "DELETE",
        nameOf(extra.placement()),
        extra.document().get("_id"),
        () -> extra.placement().removeExtra(extra.recordId(), extra.document()));
  }

  private static Namespace nameOf(Placement placement) {
    return placement.target().entry().namespace();
  }

  private boolean attempt(String type, Namespace namespace, Value id, Runnable change) {
    tally.took(type, namespace);
    try {
      link.hooks().beforeChange(row.task() + 1);
      change.run();
      return true;
    } catch (TapdbException refused) {
      if (failures.size() < LinkRow.MAX_SKIPPED) {
        long now = setting.context().clock().millis();
        failures.add(
            new FailedChange(
                row.task() + 1,
                namespace.toString(),
                id,
                refused.code().code(),
                refused.getMessage(),
                now));
      }
      return skip;
    }
  }

  /** What writes the documents of a collection of the origin; null if the target lacks it. */
  Placement placementOf(UUID origin) {
    UUID uuid = link.kind() == LinkKind.CLUSTER ? origin : link.collection();
    CollectionEntry collection = uuid == null ? null : plan.catalog().find(uuid);
    if (collection == null) {
      return null;
    }
    Placement known = placements.get(origin);
    if (known != null) {
      // a definition in the same transaction may have added an index
      known.target().redefine(collection);
      return known;
    }
    TargetCollection target =
        new TargetCollection(collection, view, plan, setting.context(), !link.kind().isExactCopy());
    Placement placement =
        link.kind().keepsRecordIds()
            ? new ByRecordId(target, link.kind(), row, tally)
            : new ByDocumentId(target, link, row, tally);
    placements.put(origin, placement);
    return placement;
  }

  /** Applies the limits of capped targets after the last change; see {@link TargetCollection}. */
  void trim(long replacedAfter) {
    placements.values().forEach(placement -> placement.target().trim(replacedAfter));
  }

  TaskTally tally() {
    return tally;
  }

  boolean hasFailed() {
    return !skip && !failures.isEmpty();
  }

  List<FailedChange> failures() {
    return failures;
  }
}
