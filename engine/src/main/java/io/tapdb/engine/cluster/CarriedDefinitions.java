// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import static io.tapdb.engine.catalog.DatabaseRole.Kind.CARRIED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.FOLLOWED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.HELD;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Repeats one DDL operation of the origin at a replica.
 *
 * <p>The entry of another set is never applied as it is: this catalog lacks what was skipped or has
 * not been copied yet, and an entry that does not fit would end the node. What concerns something
 * unknown is left out, and the next {@link Alignment} makes up for it. The indexes of a collection
 * that is still being copied are left to that as well.
 */
public final class CarriedDefinitions {
  private final String database;
  private final UUID uuid;
  private final Doc command;
  private final Value about;

  /** Reads an oplog entry of the kind {@code c}, or such an operation of a transaction. */
  public CarriedDefinitions(Doc operation) {
    String namespace = operation.get("ns").string();
    this.database = namespace.substring(0, namespace.indexOf('.'));
    this.uuid = operation.has("ui") ? CollectionEntry.uuidOf(operation.get("ui")) : null;
    this.command = operation.get("o").doc();
    this.about = operation.get("o2");
  }

  /** Whether the changes of a collection's documents are applied here. */
  public static boolean isFollowed(Catalog catalog, UUID collection) {
    CollectionEntry present = catalog.find(collection);
    return present != null && catalog.cluster().is(present.namespace().database(), FOLLOWED);
  }

  /** Has a followed collection copied again, because this set is about to lose its documents. */
  static void copyAgain(PlanBuilder plan, CollectionEntry lost) {
    if (isFollowed(plan.catalog(), lost.uuid())) {
      ClusterRoles roles = plan.catalog().cluster();
      // a copy that is under way would go on after the part that is lost
      DefinitionSteps.changeRoles(
          plan,
          roles.incomplete().contains(lost.uuid())
              ? new RoleChange().set(roles.of(lost.namespace().database()).as(HELD))
              : new RoleChange().toCopy(lost.uuid()));
    }
  }

  /** Whether the origin's catalog is needed after it: it may bring collections that are unknown. */
  public boolean needsAlignment(Catalog before) {
    return switch (command.firstName()) {
      case RoleChange.COMMAND -> !RoleChange.decode(command).roles().isEmpty();
      case "renameCollection" ->
          !isFollowed(before, uuid) && before.cluster().is(newName().database(), FOLLOWED);
      default -> false;
    };
  }

  /** Whether it may leave unfinished indexes, whose builds then have to be started. */
  public boolean beginsBuild() {
    return command.firstName().equals("startIndexBuild");
  }

  /**
   * The indexes that have to be built before the operation counts as done, or null if there are
   * none.
   */
  public WantedIndexes awaited(ReadView moment) {
    CollectionEntry present = complete(moment.catalog());
    if (present == null) {
      return null;
    }
    List<Doc> specs =
        switch (command.firstName()) {
          case "commitIndexBuild" -> OriginCatalog.list(about.doc().get("indexes"), Value::doc);
          case "createIndexes" -> isEmpty(moment, present) ? List.of() : List.of(options());
          default -> List.of();
        };
    WantedIndexes wanted = new WantedIndexes(uuid, specs);
    return wanted.areIn(present) ? null : wanted;
  }

  /**
   * Plans it, in any number of steps or none.
   *
   * @throws TapdbException if a name that it needs is taken
   */
  public void plan(PlanBuilder plan, ReadView moment) {
    String name = command.firstName();
    if (name.equals(RoleChange.COMMAND)) {
      holdWithdrawn(plan);
    } else if (name.equals("renameCollection")) {
      rename(plan);
    } else if (plan.catalog().cluster().is(database, FOLLOWED)) {
      if (uuid == null) {
        planWithoutCollection(plan, name);
      } else if (name.equals("create")) {
        create(plan);
      } else if (isFollowed(plan.catalog(), uuid)) {
        change(plan, moment, plan.catalog().find(uuid));
      }
    }
  }

  /** A database that the origin no longer offers stays as it is at this entry. */
  private void holdWithdrawn(PlanBuilder plan) {
    RoleChange change = new RoleChange();
    for (DatabaseRole role : RoleChange.decode(command).roles()) {
      if (role.kind() != CARRIED && plan.catalog().cluster().is(role.database(), FOLLOWED)) {
        change.set(plan.catalog().cluster().of(role.database()).as(HELD));
      }
    }
    DefinitionSteps.changeRoles(plan, change);
  }

  private void planWithoutCollection(PlanBuilder plan, String name) {
    if (name.equals("dropDatabase")) {
      plan.define(database, null, command);
      return;
    }
    ViewEntry present = plan.catalog().view(named());
    if (!name.equals("drop")) {
      requireNoCollection(plan.catalog(), named());
      DefinitionSteps.defineView(plan, named(), options());
    } else if (present != null) {
      DefinitionSteps.drop(plan, present);
    }
  }

  private void create(PlanBuilder plan) {
    if (plan.catalog().find(uuid) == null) {
      requireNoCollection(plan.catalog(), named());
      plan.catalog().refuseView(named());
      CreateCollection.createInternal(plan, named(), options(), uuid);
    }
  }

  private void rename(PlanBuilder plan) {
    Catalog catalog = plan.catalog();
    CollectionEntry present = isFollowed(catalog, uuid) ? catalog.find(uuid) : null;
    if (!catalog.cluster().is(newName().database(), FOLLOWED)) {
      if (present != null) {
        DefinitionSteps.drop(plan, present);
      }
      return;
    }
    catalog.refuseView(newName());
    CollectionEntry replaced = catalog.find(newName());
    if (replaced != null && !replaced.uuidValue().sameBytes(command.get("dropTarget"))) {
      throw taken(newName());
    }
    if (present != null) {
      DefinitionSteps.rename(plan, present, newName(), replaced);
    } else if (replaced != null) {
      DefinitionSteps.drop(plan, replaced);
    }
  }

  private void change(PlanBuilder plan, ReadView moment, CollectionEntry present) {
    boolean complete = complete(plan.catalog()) != null;
    switch (command.firstName()) {
      case "drop" -> DefinitionSteps.drop(plan, present);
      case "collMod" -> modify(plan, present, complete);
      case "dropIndexes", "abortIndexBuild" ->
          DefinitionSteps.dropIndexes(
              plan, present, OriginCatalog.list(command.get("names"), Value::string));
      case "createIndexes" -> {
        if (complete && isEmpty(moment, present) && isMissing(present, options())) {
          DefinitionSteps.addIndex(plan, present, options());
        }
      }
      case "startIndexBuild" -> {
        if (complete) {
          DefinitionSteps.beginIndexes(plan, present, early(present));
        }
      }
      case "commitIndexBuild" -> {}
      default ->
          throw new TapdbException(
              ErrorCode.NOT_IMPLEMENTED,
              "this version cannot repeat the origin's command " + command + "; upgrade this set");
    }
  }

  /**
   * The indexes whose build begins together with the origin's. A unique one waits for the end of
   * that: until then the origin may have duplicates, and a build that is further here than there
   * would refuse a write that the origin has taken.
   */
  private List<Doc> early(CollectionEntry present) {
    return OriginCatalog.list(command.get("indexes"), Value::doc).stream()
        .filter(spec -> isMissing(present, spec) && !IndexEntry.of(spec, 0, true).unique())
        .toList();
  }

  private void modify(PlanBuilder plan, CollectionEntry present, boolean complete) {
    if (command.has(MemoryApplier.EMPTIED) && present.isInMemory()) {
      DefinitionSteps.empty(plan, present);
      return;
    }
    Doc options = command.has("options") ? command.get("options").doc() : null;
    Doc spec = command.has("index") ? command.get("index").doc() : null;
    IndexEntry index = spec == null ? null : present.index(WantedIndexes.name(spec));
    boolean changesIndex = complete && index != null && !index.building();
    if (options != null || changesIndex) {
      DefinitionSteps.modify(plan, present, options, changesIndex ? spec : null);
    }
  }

  /** The collection, if it is followed and has all its documents; otherwise null. */
  private CollectionEntry complete(Catalog catalog) {
    boolean complete =
        uuid != null && isFollowed(catalog, uuid) && !catalog.cluster().incomplete().contains(uuid);
    return complete ? catalog.find(uuid) : null;
  }

  private static boolean isMissing(CollectionEntry present, Doc spec) {
    return present.index(WantedIndexes.name(spec)) == null;
  }

  private static boolean isEmpty(ReadView moment, CollectionEntry present) {
    return moment.snapshot().totals(present.recordTable()).records() == 0;
  }

  private static void requireNoCollection(Catalog catalog, Namespace name) {
    if (catalog.find(name) != null) {
      throw taken(name);
    }
  }

  private static TapdbException taken(Namespace name) {
    return new TapdbException(
        ErrorCode.NAMESPACE_EXISTS, name + " exists here as another collection than at the origin");
  }

  private Namespace named() {
    return new Namespace(database, command.get(command.firstName()).string());
  }

  private Namespace newName() {
    return Namespace.parse(command.get("to").string());
  }

  private Doc options() {
    return WantedIndexes.without(command, Set.of(command.firstName()));
  }
}
