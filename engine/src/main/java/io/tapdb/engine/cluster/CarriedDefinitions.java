// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import static io.tapdb.engine.catalog.DatabaseRole.Kind.CARRIED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.FOLLOWED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.HELD;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.cluster.OriginCommand.AddIndex;
import io.tapdb.engine.cluster.OriginCommand.BeginBuild;
import io.tapdb.engine.cluster.OriginCommand.Create;
import io.tapdb.engine.cluster.OriginCommand.DefineView;
import io.tapdb.engine.cluster.OriginCommand.Drop;
import io.tapdb.engine.cluster.OriginCommand.DropDatabase;
import io.tapdb.engine.cluster.OriginCommand.DropIndexes;
import io.tapdb.engine.cluster.OriginCommand.DropSearchIndex;
import io.tapdb.engine.cluster.OriginCommand.DropView;
import io.tapdb.engine.cluster.OriginCommand.Empty;
import io.tapdb.engine.cluster.OriginCommand.EndBuild;
import io.tapdb.engine.cluster.OriginCommand.Modify;
import io.tapdb.engine.cluster.OriginCommand.OfCollection;
import io.tapdb.engine.cluster.OriginCommand.PutSearchIndex;
import io.tapdb.engine.cluster.OriginCommand.Rename;
import io.tapdb.engine.cluster.OriginCommand.SetRoles;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.define.StoredDefinitions;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Repeats one DDL operation of the origin at a replica.
 *
 * <p>The entry of another set is never applied as it is: this catalog lacks what was skipped or has
 * not been copied yet, and an entry that does not fit would end the node. What concerns something
 * unknown is left out, and the next {@link CatalogReconciler} makes up for it. The indexes of a
 * collection that is still being copied are left to that as well.
 */
public final class CarriedDefinitions {
  private final OriginCommand command;

  /**
   * Reads an oplog entry of the kind {@code c}, or such an operation of a transaction.
   *
   * @throws TapdbException if it is malformed, or has something that this version does not know
   */
  public CarriedDefinitions(Doc operation, StoredDefinitions stored) {
    this.command = OriginCommand.read(IdleOptions.putBack(operation), stored);
  }

  /** The operation without the word that its links have an author. */
  public static Doc unsigned(Doc operation) {
    return operation.without(LinkOptions.SIGNED);
  }

  /** The search index that it defines, if it does. */
  public Optional<SearchIndexEntry> searchIndex() {
    return command instanceof PutSearchIndex put ? Optional.of(put.index()) : Optional.empty();
  }

  /** Whether the changes of a collection's documents are applied here. */
  public static boolean isFollowed(Catalog catalog, UUID collection) {
    CollectionEntry present = catalog.find(collection);
    return present != null && isFollowed(catalog, present.namespace());
  }

  private static boolean isFollowed(Catalog catalog, Namespace name) {
    return catalog.cluster().is(name.database(), FOLLOWED);
  }

  /** Whether a collection is followed and has all its documents. */
  public static boolean isComplete(Catalog catalog, UUID collection) {
    return isFollowed(catalog, collection) && !catalog.cluster().incomplete().contains(collection);
  }

  /** Whether the origin's catalog is needed after it: it may bring collections that are unknown. */
  public boolean needsReconciliation(Catalog before) {
    return switch (command) {
      case SetRoles set -> !set.roles().isEmpty();
      case Rename rename -> !isFollowed(before, rename.uuid()) && isFollowed(before, rename.to());
      default -> false;
    };
  }

  /** Whether it may leave unfinished indexes, whose builds then have to be started. */
  public boolean beginsBuild() {
    return command instanceof BeginBuild;
  }

  /**
   * The indexes that have to be built before the operation counts as done, or null if there are
   * none.
   */
  public WantedIndexes awaited(ReadView readView) {
    if (!(command instanceof OfCollection about) || !isComplete(readView.catalog(), about.uuid())) {
      return null;
    }
    CollectionEntry present = readView.catalog().find(about.uuid());
    List<Doc> specs =
        switch (about) {
          case EndBuild end -> end.specs();
          case AddIndex add -> isEmpty(readView, present) ? List.of() : List.of(add.spec());
          default -> List.of();
        };
    WantedIndexes wanted = new WantedIndexes(about.uuid(), specs);
    return wanted.areIn(present) ? null : wanted;
  }

  /**
   * The collection whose documents have to be saved first, or null: the operation removes them, and
   * they may have writes that the origin never had.
   */
  public UUID endangered(Catalog catalog) {
    UUID removed =
        switch (command) {
          case Drop drop -> drop.uuid();
          case Empty empty -> empty.uuid();
          case Rename rename ->
              isFollowed(catalog, rename.to()) ? rename.replaced() : rename.uuid();
          default -> null;
        };
    boolean mayDiffer =
        removed != null
            && isFollowed(catalog, removed)
            && catalog.cluster().mayDiffer(catalog.find(removed));
    return mayDiffer ? removed : null;
  }

  /**
   * Plans it, in any number of steps or none.
   *
   * @throws TapdbException if it does not fit what is here; the plan is unchanged then
   */
  public void plan(PlanBuilder plan, ReadView readView) {
    Catalog catalog = plan.catalog();
    switch (command) {
      case SetRoles set -> holdWithdrawn(plan, set.roles());
      case Rename rename -> rename(plan, rename);
      case DropDatabase drop -> {
        if (catalog.cluster().is(drop.database(), FOLLOWED)) {
          DefinitionSteps.dropDatabase(plan, drop.database());
        }
      }
      case DefineView view -> {
        if (isFollowed(catalog, view.name())) {
          DefinitionSteps.defineView(plan, view.name(), view.options());
        }
      }
      case DropView drop -> {
        ViewEntry present = catalog.view(drop.name());
        if (present != null && isFollowed(catalog, drop.name())) {
          DefinitionSteps.drop(plan, present);
        }
      }
      case Create create -> {
        if (isFollowed(catalog, create.name()) && catalog.find(create.uuid()) == null) {
          DefinitionSteps.create(plan, create.name(), create.options(), create.uuid());
        }
      }
      case OfCollection change -> {
        if (isFollowed(catalog, change.uuid())) {
          change(plan, readView, change);
        }
      }
    }
  }

  /** A database that the origin no longer offers stays as it is at this entry. */
  private static void holdWithdrawn(PlanBuilder plan, List<DatabaseRole> roles) {
    RoleChange change = new RoleChange();
    for (DatabaseRole role : roles) {
      if (role.kind() != CARRIED && plan.catalog().cluster().is(role.database(), FOLLOWED)) {
        change.set(plan.catalog().cluster().of(role.database()).as(HELD));
      }
    }
    DefinitionSteps.changeRoles(plan, change);
  }

  private static void rename(PlanBuilder plan, Rename rename) {
    Catalog catalog = plan.catalog();
    CollectionEntry present =
        isFollowed(catalog, rename.uuid()) ? catalog.find(rename.uuid()) : null;
    if (!isFollowed(catalog, rename.to())) {
      if (present != null) {
        DefinitionSteps.drop(plan, present);
      }
      return;
    }
    CollectionEntry other = catalog.find(rename.to());
    CollectionEntry replaced =
        other != null && other.uuid().equals(rename.replaced()) ? other : null;
    DefinitionSteps.requireFree(catalog, rename.to(), replaced);
    if (present != null) {
      DefinitionSteps.rename(plan, present, rename.to(), replaced);
    } else if (replaced != null) {
      DefinitionSteps.drop(plan, replaced);
    }
  }

  private static void change(PlanBuilder plan, ReadView readView, OfCollection change) {
    CollectionEntry present = plan.catalog().find(change.uuid());
    boolean complete = isComplete(plan.catalog(), change.uuid());
    switch (change) {
      case Drop drop -> DefinitionSteps.drop(plan, present);
      case Modify modify -> modify(plan, present, modify, complete);
      case DropIndexes drop -> DefinitionSteps.dropIndexes(plan, present, drop.names());
      case Empty empty -> {
        OriginChecks.require(present.isInMemory(), "collMod");
        DefinitionSteps.empty(plan, present);
      }
      case AddIndex add -> {
        if (complete && isEmpty(readView, present) && isMissing(present, add.spec())) {
          DefinitionSteps.addIndex(plan, present, add.spec());
        }
      }
      case BeginBuild begin -> {
        if (complete) {
          DefinitionSteps.beginIndexes(plan, present, early(present, begin.specs()));
        }
      }
      case EndBuild end -> {}
      case PutSearchIndex put -> new CopiedSearchIndexes(plan, put.uuid()).put(put.index());
      case DropSearchIndex drop -> new CopiedSearchIndexes(plan, drop.uuid()).drop(drop.id());
    }
  }

  /**
   * The indexes whose build begins together with the origin's. A unique one waits for the end of
   * that: until then the origin may have duplicates, and a build that is further here than there
   * would refuse a write that the origin has taken.
   */
  private static List<Doc> early(CollectionEntry present, List<Doc> specs) {
    return specs.stream()
        .filter(spec -> isMissing(present, spec) && !IndexEntry.of(spec, 0, true).unique())
        .toList();
  }

  private static void modify(
      PlanBuilder plan, CollectionEntry present, Modify modify, boolean complete) {
    Doc spec = modify.index();
    IndexEntry index = spec == null ? null : present.index(WantedIndexes.name(spec));
    boolean changesIndex = complete && index != null && !index.building();
    if (modify.options() != null || changesIndex) {
      Doc options =
          modify.options() == null
              ? null
              : LinkOptions.keepingAuthors(present.options(), modify.options());
      DefinitionSteps.modify(plan, present, options, changesIndex ? spec : null);
    }
  }

  private static boolean isMissing(CollectionEntry present, Doc spec) {
    return present.index(WantedIndexes.name(spec)) == null;
  }

  private static boolean isEmpty(ReadView readView, CollectionEntry present) {
    return readView.snapshot().totals(present.recordTable()).records() == 0;
  }
}
