// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.definitions.DefinitionDiff;
import io.tapdb.tools.migrate.catalog.Adaptation;
import io.tapdb.tools.migrate.catalog.Listing;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.data.Range;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.DeferredSettings;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Reconciles the collections and views of a migration's target with those that the origin has now.
 *
 * <p>It compares listings instead of replaying DDL, so it is idempotent and does not depend on
 * which DDL events the feed reports. Changes find their collection by UUID, so a rename may safely
 * be applied ahead of them.
 */
final class TargetCatalogReconciler {
  /** Reading larger documents again costs more than sorting their keys saves. */
  private static final int LARGE_DOCUMENT = 700;

  private final Route route;
  private final Lease lease;
  private final IndexBuilds builds;
  private final Quarantine quarantine;
  private final DeferredSettings deferred;
  private final Map<String, Carried> carried = new LinkedHashMap<>();

  /** Loads the collections that the migration has already created at the target. */
  TargetCatalogReconciler(Route route, Lease lease, IndexBuilds builds, Quarantine quarantine) {
    this.route = route;
    this.lease = lease;
    this.builds = builds;
    this.quarantine = quarantine;
    deferred = new DeferredSettings(lease.ledger());
    Map<String, CollectionDefinition> present = new HashMap<>();
    for (String database : route.atTarget().databases()) {
      route
          .atTarget()
          .everythingIn(
              database,
              name -> route.scope().has(name) || name.collection().startsWith(Scope.STATE))
          .forEach(each -> present.put(each.key(), each));
    }
    for (Copy copy : lease.ledger().copies()) {
      if (present.containsKey(copy.targetKey())) {
        carried.put(copy.key(), new Carried(copy, present.get(copy.targetKey())));
      } else {
        // an earlier run ended while creating this collection, which the origin may no longer have
        present.values().stream()
            .filter(each -> each.name().toString().equals(copy.targetKey()))
            .forEach(each -> vacate(each.name()));
        lease.forget(copy.key());
      }
    }
    quarantine.load();
    carried.values().stream()
        .filter(each -> quarantine.has(each.subject()))
        .forEach(each -> each.flow = Carried.Flow.STALLED);
  }

  List<Carried> all() {
    return List.copyOf(carried.values());
  }

  List<Carried> unstalled() {
    return carried.values().stream().filter(each -> !each.isStalled()).toList();
  }

  /** The collection of a change; null if the origin no longer has it. */
  Carried of(Change change) {
    if (!change.uuid().isMissing()) {
      return carried.get(change.key());
    }
    return carried.values().stream()
        .filter(each -> each.present.name().equals(change.name()))
        .findAny()
        .orElse(null);
  }

  /** Reconciles all databases. */
  void reconcile() {
    Set<String> databases = route.atOrigin().databases();
    carried.values().forEach(each -> databases.add(each.present.name().database()));
    Set<String> keys = reconcile(databases);
    keys.addAll(carried.keySet());
    quarantine.release(subject -> !subject.key().isEmpty() && !keys.contains(subject.key()));
  }

  /** Reconciles the databases that have DDL events in a batch, before the batch is applied. */
  void follow(List<Change> changes) {
    Set<String> databases = new TreeSet<>();
    Set<String> created = new HashSet<>();
    for (Change change : changes.stream().filter(each -> !each.isOfDocument()).toList()) {
      databases.add(change.name().database());
      if (change.kind() == Change.Kind.CREATE) {
        created.add(change.key());
      } else if (change.kind() == Change.Kind.RESET) {
        created.remove(change.key());
        Optional.ofNullable(of(change)).ifPresent(this::discard);
      }
    }
    if (databases.isEmpty()) {
      return;
    }
    reconcile(databases);
    // new collections need no copy: all their documents arrive through the feed
    List<Carried> empty =
        created.stream()
            .map(carried::get)
            .filter(each -> each != null && each.portions == null && !each.isInRepair())
            .toList();
    empty.forEach(each -> each.divide(List.of()));
    lease.save(empty.stream().map(Carried::stored).toList());
  }

  /** Returns the keys of what the origin has in these databases. */
  private Set<String> reconcile(Set<String> databases) {
    Map<String, CollectionDefinition> definitions = new LinkedHashMap<>();
    route.atOrigin().in(databases).forEach(each -> definitions.put(each.key(), each));
    long listedAt = route.origin().now();
    List<Carried> kept = new ArrayList<>();
    for (Carried each : all()) {
      if (databases.contains(each.present.name().database())) {
        each.definition = definitions.get(each.key);
        each.isBlocked = false;
        if (canStay(each)) {
          kept.add(each);
        } else {
          orBlock(each, () -> dropOutdated(each));
        }
      }
    }
    rename(kept.stream().filter(TargetCatalogReconciler::isRenamed).toList());
    kept.stream().filter(each -> !each.isBlocked).forEach(each -> modify(each, false));
    for (CollectionDefinition definition : definitions.values()) {
      if (!carried.containsKey(definition.key())) {
        createOrReport(definition, listedAt);
      }
    }
    return new HashSet<>(definitions.keySet());
  }

  /** Changes the catalog for a collection that cannot follow without that change. */
  private void orBlock(Carried each, Runnable change) {
    try {
      change.run();
    } catch (Failure failure) {
      each.definition = Objects.requireNonNullElse(each.definition, each.present);
      quarantine.stall(each, failure);
      each.isBlocked = true;
    }
  }

  private void dropOutdated(Carried each) {
    if (each.definition != null && !each.present.isView()) {
      lease.requireMayCopyAgain(each.present.name());
    }
    drop(each);
  }

  /** Drops a collection that needs a new copy, or stalls it if the target refuses. */
  void discard(Carried each) {
    orBlock(each, () -> drop(each));
  }

  private static boolean isRenamed(Carried each) {
    return !each.present.name().equals(each.definition.name());
  }

  private boolean canStay(Carried each) {
    return each.definition != null
        && !route.diff(each.present, each.definition, false).needsNewCopy()
        && !(isRenamed(each) && each.definition.isSeries() && !route.target().server().isTapdb());
  }

  /** Drops a collection at the target. If the origin has it, it is copied again later. */
  void drop(Carried each) {
    builds.await(each);
    new OriginGuard(route.origin(), lease.ledger()).require();
    drop(each.present.name());
    lease.forget(each.key);
    carried.remove(each.key);
  }

  private void drop(Namespace name) {
    lease.require();
    if (isPermanent(name)) {
      try (Session session = route.target().session()) {
        session.delete(name, List.of(Doc.EMPTY));
      }
    } else {
      route.target().write(name.database(), doc("drop", name.collection()));
    }
  }

  /** Older versions of MongoDB can only empty the collection of stored functions. */
  private boolean isPermanent(Namespace name) {
    return name.collection().equals("system.js")
        && route.target().server().major() < 8
        && Listing.withoutIndexes(route.target(), name).isPresent();
  }

  /** An index stays excluded under the new name of its collection, or the target would drop it. */
  private void keepExclusions(List<Carried> renamed) {
    Set<String> all = new TreeSet<>(route.scope().excluded());
    renamed.forEach(
        each ->
            all.addAll(
                route.scope().indexesAfterRename(each.present.name(), each.definition.name())));
    if (!route.scope().excluded().containsAll(all)) {
      lease.require();
      lease.ledger().exclude(List.copyOf(all));
      throw new Mover.Outdated();
    }
  }

  private void rename(List<Carried> renamed) {
    keepExclusions(renamed);
    Set<Namespace> wanted =
        renamed.stream().map(each -> each.definition.name()).collect(Collectors.toSet());
    for (Carried each : renamed) {
      // another collection needs this name, so go through a temporary one
      if (wanted.contains(each.present.name())) {
        Namespace aside =
            new Namespace(each.definition.name().database(), Scope.STATE + "." + UUID.randomUUID());
        orBlock(each, () -> rename(each, aside));
      }
    }
    renamed.forEach(each -> orBlock(each, () -> rename(each, each.definition.name())));
  }

  private void rename(Carried each, Namespace to) {
    builds.await(each);
    vacate(to);
    route
        .target()
        .write(
            "admin", doc("renameCollection", each.present.name().toString(), "to", to.toString()));
    each.present = listed(to);
  }

  /** Frees a name, unless documents would be lost. */
  private void vacate(Namespace name) {
    lease.require();
    Optional<CollectionDefinition> found = Listing.withoutIndexes(route.target(), name);
    if (found.isPresent()) {
      if (carried.values().stream()
          .anyMatch(each -> each.isBlocked && each.present.name().equals(name))) {
        throw Failure.lasting("the target still has the former " + name);
      }
      if (route.atTarget().hasData(found.get())) {
        throw Failure.lasting(
            "the target has data in "
                + name
                + " that are not from this move: drop or rename that collection, and run this again");
      }
      drop(name);
    }
  }

  private void createOrReport(CollectionDefinition definition, long listedAt) {
    try {
      create(definition, listedAt);
    } catch (Failure failure) {
      quarantine.add(Refusal.Subject.documents(definition.key()), definition.name(), failure);
      lease.forget(definition.key());
    }
  }

  private void create(CollectionDefinition definition, long listedAt) {
    Namespace name = definition.name();
    vacate(name);
    List<Range> rest = definition.isView() ? List.of() : null;
    lease.save(List.of(new Copy(definition.key(), name.toString(), rest, listedAt, 0, 0, 0)));
    if (!isPermanent(name)) {
      route.target().write(name.database(), route.adaptation(false).of(definition).create());
    }
    CollectionDefinition present = listed(name);
    DefinitionDiff diff = route.diff(present, definition, false);
    if (diff.needsNewCopy()) {
      throw Failure.lasting(
          "the target cannot define "
              + name
              + " as the origin does: "
              + diff.differences().getFirst());
    }
    Doc statistics = route.atOrigin().statistics(definition);
    long size = number(statistics, "size");
    Copy copy = new Copy(definition.key(), present.key(), rest, listedAt, size, 0, 0);
    Carried made = new Carried(copy, present);
    made.definition = definition;
    modify(made, false);
    prepareIndexes(made, number(statistics, "avgObjSize") > LARGE_DOCUMENT);
    quarantine.release(made.subject()::equals);
    lease.save(List.of(copy));
    carried.put(made.key, made);
  }

  /**
   * Tries the indexes, so that TapDB refuses one before the copy and not after it.
   *
   * @param keeps whether those that are not unique stay, and are filled by the copy
   */
  private void prepareIndexes(Carried empty, boolean keeps) {
    if (route.target().server().isTapdb()
        && !quarantine.isOpen()
        && empty.size > 0
        && !empty.missingIndexes.isEmpty()) {
      CollectionDefinition present = empty.present;
      route.target().write(present.name().database(), present.createIndexes(empty.missingIndexes));
      dropIndexes(
          present,
          empty.missingIndexes.stream().filter(index -> !keeps || isSet(index, "unique")).toList());
      relist(empty);
    }
  }

  private void dropIndexes(CollectionDefinition of, List<Doc> indexes) {
    for (Doc index : indexes) {
      route.target().write(of.name().database(), of.dropIndex(CollectionDefinition.nameOf(index)));
    }
  }

  /** Changes options and drops indexes, and notes those that have to be built. */
  void modify(Carried each, boolean hasEnded) {
    if (!hasEnded) {
      deferred.keep(
          each.present.key(),
          Adaptation.deferredSettings(
              route.origin().server(), route.target().server(), each.present, each.definition));
    }
    if (builds.isRunning(each)
        && !route.diff(each.present, each.definition, hasEnded).commands().isEmpty()) {
      builds.await(each);
      each.present = listed(each.present.name());
    }
    DefinitionDiff diff = route.diff(each.present, each.definition, hasEnded);
    quarantine.attempt(
        new Refusal.Subject(Refusal.Kind.OPTIONS, each.key, ""),
        each.present.name(),
        () -> alter(each, diff.commands()));
    each.missingIndexes = diff.missingIndexes();
  }

  /** Tries all commands, so that a refused option does not keep an index from being dropped. */
  private void alter(Carried each, List<Doc> commands) {
    if (commands.isEmpty()) {
      return;
    }
    lease.require();
    List<Failure> refused = new ArrayList<>();
    for (Doc command : commands) {
      try {
        route.target().write(each.present.name().database(), command);
      } catch (Failure failure) {
        if (failure.isTransient()) {
          throw failure;
        }
        refused.add(failure);
      }
    }
    each.present = listed(each.present.name());
    if (!refused.isEmpty()) {
      throw refused.getFirst();
    }
  }

  /** Takes note of indexes that were built or dropped. */
  void relist(Carried each) {
    each.present = listed(each.present.name());
    modify(each, false);
  }

  /**
   * Drops indexes that stand in the way of changes from a time when the origin did not have them.
   * They are built again once the move has caught up.
   *
   * @return whether one may have caused the failure
   */
  boolean suspendIndexes(Carried each, Failure failure) {
    if (!failure.isOfIndex()) {
      return false;
    }
    boolean onlyUnique = failure.is(ErrorCode.DUPLICATE_KEY);
    builds.await(each);
    List<Doc> indexes =
        listed(each.present.name()).indexes().stream()
            .filter(index -> !onlyUnique || isSet(index, "unique"))
            .toList();
    dropIndexes(each.present, indexes);
    each.readAt = route.origin().now();
    relist(each);
    return !indexes.isEmpty();
  }

  private CollectionDefinition listed(Namespace name) {
    return route
        .atTarget()
        .one(name)
        .orElseThrow(
            () -> Failure.of(ErrorCode.QUERY_PLAN_KILLED, name + " was dropped at the target"));
  }
}
