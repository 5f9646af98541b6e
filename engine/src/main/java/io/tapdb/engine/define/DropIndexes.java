// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Drops indexes; returns how many the collection had before.
 *
 * @param which a name, {@code "*"}, a list of names, or a key pattern
 */
public record DropIndexes(Namespace namespace, Value which) implements WriteTask<Integer> {
  @Override
  public Planned<Integer> plan(ReadView view) {
    CollectionEntry collection = view.find(namespace);
    if (collection == null) {
      view.catalog().refuseView(namespace);
      throw new TapdbException(ErrorCode.NAMESPACE_NOT_FOUND, "ns not found " + namespace);
    }
    Set<String> names = names(collection);
    PlanBuilder plan = new PlanBuilder(view);
    if (!names.isEmpty()) {
      drop(plan, collection, names);
      TimeSeriesIndexes.checkForSources(plan.catalog().find(collection.uuid()));
    }
    return new Planned<>(plan.build(), collection.shownIndexCount());
  }

  /** Plans the drop of existing indexes; each is an entry of its own, as in MongoDB. */
  public static void drop(PlanBuilder plan, CollectionEntry collection, Collection<String> names) {
    Namespace name = collection.namespace();
    for (String index : names) {
      List<String> one = List.of(index);
      Doc command =
          new DocWriter().put("dropIndexes", name.collection()).putTexts("names", one).build();
      plan.define(name.database(), collection.uuid(), command, collection.specs(one));
    }
  }

  /** Whether that is {@code "*"}, or a list of only that. */
  public static boolean meansAll(Value which) {
    return (which.isArray() && which.doc().size() == 1 ? which.doc().get("0") : which)
        .sameBytes(Value.of("*"));
  }

  private Set<String> names(CollectionEntry collection) {
    Set<String> names = new LinkedHashSet<>();
    if (meansAll(which)) {
      collection.secondaryIndexes().forEach(index -> names.add(index.name()));
    } else if (which.isString()) {
      names.add(checked(collection, which.string()));
    } else if (which.isArray()) {
      FieldCursor name = which.doc().fields();
      while (name.next()) {
        if (!name.value().isString()) {
          throw new TapdbException(
              ErrorCode.TYPE_MISMATCH,
              "dropIndexes.index must hold names of indexes, not " + name.value());
        }
        names.add(checked(collection, name.value().string()));
      }
    } else if (which.isDocument()) {
      names.add(byKey(collection));
    } else {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "dropIndexes.index must be a name, a list of names, a key pattern or '*'");
    }
    return names;
  }

  private static String checked(CollectionEntry collection, String name) {
    if (collection.isClustered() && collection.index(name) == collection.idIndex()) {
      throw new TapdbException(
          ErrorCode.CLUSTERED_INDEX_DROPPED, "It is illegal to drop the clusteredIndex");
    }
    if (name.equals(IndexEntry.ID_NAME) && !collection.isTimeSeries()) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "cannot drop _id index");
    }
    if (collection.index(name) == null) {
      throw new TapdbException(
          ErrorCode.INDEX_NOT_FOUND, "index not found with name [" + name + "]");
    }
    return name;
  }

  private String byKey(CollectionEntry collection) {
    List<IndexEntry> indexes = collection.indexesOn(which.doc());
    if (indexes.isEmpty()) {
      throw new TapdbException(ErrorCode.INDEX_NOT_FOUND, "can't find index with key: " + which);
    }
    if (indexes.size() > 1) {
      throw new TapdbException(
          ErrorCode.AMBIGUOUS_INDEX_KEY_PATTERN,
          indexes.size()
              + " indexes found for key: "
              + which
              + ", identify by name instead. Conflicting indexes: "
              + indexes.get(0).name()
              + ", "
              + indexes.get(1).name());
    }
    return checked(collection, indexes.getFirst().name());
  }
}
