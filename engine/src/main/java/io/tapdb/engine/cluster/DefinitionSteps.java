// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CatalogUpdate;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.define.DropCollection;
import io.tapdb.engine.define.DropIndexes;
import io.tapdb.engine.define.StoredDefinitions;
import io.tapdb.engine.define.TimeSeriesOptions;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.UUID;

/**
 * Adds DDL operations to a plan in the form in which the commands of users log them. One that does
 * not fit the catalog throws a {@link TapdbException} before it has added anything.
 */
final class DefinitionSteps {
  /** The options on which the stored documents and keys depend. */
  private static final List<String> FIXED_OPTIONS =
      List.of(CollectionEntry.STORAGE, CollectionEntry.CLUSTERED_INDEX, Collation.FIELD);

  private DefinitionSteps() {}

  static void changeRoles(PlanBuilder plan, RoleChange change) {
    if (!change.isEmpty()) {
      plan.define(RoleChange.DATABASE, null, change.encode());
    }
  }

  static void create(PlanBuilder plan, Namespace name, Doc options, UUID uuid) {
    requireFree(plan.catalog(), name, null);
    CreateCollection.createInternal(plan, name, options, uuid);
  }

  /** Checks that nothing has a name, except for the collection that is replaced, if any. */
  static void requireFree(Catalog catalog, Namespace name, CollectionEntry replaced) {
    catalog.refuseView(name);
    if (replaced == null) {
      requireNoCollection(catalog, name);
    }
  }

  private static void requireNoCollection(Catalog catalog, Namespace name) {
    if (catalog.find(name) != null) {
      throw differs(name + " exists here as another collection than at the origin");
    }
  }

  private static TapdbException differs(String message) {
    return new TapdbException(ErrorCode.NAMESPACE_EXISTS, message);
  }

  static void dropDatabase(PlanBuilder plan, String database) {
    plan.define(database, null, new DocWriter().put("dropDatabase", 1).build());
  }

  static void drop(PlanBuilder plan, CollectionEntry collection) {
    define(plan, collection, begin("drop", collection), DropCollection.about(collection));
  }

  /** Removes all documents of a collection in memory. */
  static void empty(PlanBuilder plan, CollectionEntry collection) {
    DocWriter command = begin("collMod", collection).put(MemoryApplier.EMPTIED, true);
    define(plan, collection, command, new DocWriter().put("options", collection.options()).build());
  }

  static void drop(PlanBuilder plan, ViewEntry view) {
    Namespace name = view.namespace();
    plan.define(name.database(), null, new DocWriter().put("drop", name.collection()).build());
  }

  /** Creates or replaces a view. */
  static void defineView(PlanBuilder plan, Namespace name, Doc options) {
    Catalog catalog = plan.catalog();
    requireNoCollection(catalog, name);
    String kind = catalog.view(name) == null ? "create" : "collMod";
    Doc command = new DocWriter().put(kind, name.collection()).copyAll(options).build();
    StoredDefinitions.checkViews(
        CatalogUpdate.apply(catalog, name.database(), null, command, 0).catalog(), name);
    plan.define(name.database(), null, command);
  }

  /**
   * Renames a collection.
   *
   * @param replaced the collection that has the new name and is dropped, or null
   */
  static void rename(
      PlanBuilder plan, CollectionEntry collection, Namespace to, CollectionEntry replaced) {
    requireFree(plan.catalog(), to, replaced);
    ClusterRoles roles = plan.catalog().cluster();
    DatabaseRole target = roles.of(to.database());
    if (roles.mayDiffer(collection) && !target.diverged()) {
      // its comparison has to save what it displaces under the new name too
      changeRoles(plan, new RoleChange().set(target.withDiverged(true)));
    }
    DocWriter command =
        new DocWriter()
            .put("renameCollection", collection.namespace().toString())
            .put("to", to.toString());
    if (replaced != null) {
      command.put("dropTarget", replaced.uuidValue());
    }
    define(plan, collection, command, Doc.EMPTY);
  }

  /**
   * Changes a collection.
   *
   * @param options all its new options, or null to leave them
   * @param index the new specification of one of its indexes, or null
   */
  static void modify(PlanBuilder plan, CollectionEntry collection, Doc options, Doc index) {
    DocWriter command = begin("collMod", collection);
    DocWriter before = new DocWriter().put("options", collection.options());
    if (index != null) {
      IndexEntry present = collection.index(WantedIndexes.name(index));
      if (!WantedIndexes.hasKeysOf(present, index)) {
        throw differs(
            "the index "
                + present.name()
                + " of "
                + collection.namespace()
                + " has other keys here than at the origin");
      }
      command.put("index", index);
      before.put("index", present.spec());
    }
    if (options != null) {
      FIXED_OPTIONS.forEach(name -> requireSame(collection, options, name));
      if (!TimeSeriesOptions.haveSameFields(collection.options(), options)) {
        throw differs(collection.namespace() + " has another 'timeseries' here than at the origin");
      }
      command.put("options", options);
    }
    define(plan, collection, command, before.build());
  }

  private static void requireSame(CollectionEntry collection, Doc options, String name) {
    if (!collection.options().get(name).sameBytes(options.get(name))) {
      throw differs(collection.namespace() + " has another '" + name + "' here than at the origin");
    }
  }

  /** Adds a finished index, which only an empty collection can get. */
  static void addIndex(PlanBuilder plan, CollectionEntry collection, Doc spec) {
    StoredDefinitions.checkRoom(collection, 1);
    plan.relyOnEmpty(collection);
    define(plan, collection, begin("createIndexes", collection).copyAll(spec), Doc.EMPTY);
  }

  /** Adds unfinished indexes, which a build has to fill. */
  static void beginIndexes(PlanBuilder plan, CollectionEntry collection, List<Doc> specs) {
    if (!specs.isEmpty()) {
      StoredDefinitions.checkRoom(collection, specs.size());
      define(
          plan,
          collection,
          begin("startIndexBuild", collection).putDocs("indexes", specs),
          Doc.EMPTY);
    }
  }

  /** Drops those of the named indexes that exist. */
  static void dropIndexes(PlanBuilder plan, CollectionEntry collection, List<String> names) {
    List<String> present = names.stream().filter(name -> collection.index(name) != null).toList();
    DropIndexes.drop(plan, collection, present);
  }

  private static DocWriter begin(String command, CollectionEntry collection) {
    return new DocWriter().put(command, collection.namespace().collection());
  }

  private static void define(
      PlanBuilder plan, CollectionEntry collection, DocWriter command, Doc about) {
    plan.define(collection.namespace().database(), collection.uuid(), command.build(), about);
  }
}
