// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;

/** Adds DDL operations to a plan in the form in which the commands of users log them. */
final class DefinitionSteps {
  private DefinitionSteps() {}

  static void changeRoles(PlanBuilder plan, RoleChange change) {
    if (!change.isEmpty()) {
      plan.define(RoleChange.DATABASE, null, change.encode());
    }
  }

  static void drop(PlanBuilder plan, CollectionEntry collection) {
    define(plan, collection, begin("drop", collection), Doc.EMPTY);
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
    String command = plan.catalog().view(name) == null ? "create" : "collMod";
    plan.define(
        name.database(),
        null,
        new DocWriter().put(command, name.collection()).copyAll(options).build());
  }

  /**
   * Renames a collection.
   *
   * @param replaced the collection that has the new name and is dropped, or null
   */
  static void rename(
      PlanBuilder plan, CollectionEntry collection, Namespace to, CollectionEntry replaced) {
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
      command.put("index", index);
      before.put("index", collection.index(index.get("name").string()).spec());
    }
    if (options != null) {
      command.put("options", options);
    }
    define(plan, collection, command, before.build());
  }

  /** Adds a finished index, which only an empty collection can get. */
  static void addIndex(PlanBuilder plan, CollectionEntry collection, Doc spec) {
    plan.relyOnEmpty(collection);
    define(plan, collection, begin("createIndexes", collection).copyAll(spec), Doc.EMPTY);
  }

  /** Adds unfinished indexes, which a build has to fill. */
  static void beginIndexes(PlanBuilder plan, CollectionEntry collection, List<Doc> specs) {
    if (!specs.isEmpty()) {
      DocWriter command = begin("startIndexBuild", collection).openArray("indexes");
      specs.forEach(command::add);
      define(plan, collection, command.close(), Doc.EMPTY);
    }
  }

  /** Drops those of the named indexes that exist. */
  static void dropIndexes(PlanBuilder plan, CollectionEntry collection, List<String> names) {
    List<String> present = names.stream().filter(name -> collection.index(name) != null).toList();
    if (!present.isEmpty()) {
      DocWriter command = begin("dropIndexes", collection).openArray("names");
      present.forEach(command::add);
      define(plan, collection, command.close(), collection.specs(present));
    }
  }

  private static DocWriter begin(String command, CollectionEntry collection) {
    return new DocWriter().put(command, collection.namespace().collection());
  }

  private static void define(
      PlanBuilder plan, CollectionEntry collection, DocWriter command, Doc about) {
    plan.define(collection.namespace().database(), collection.uuid(), command.build(), about);
  }
}
