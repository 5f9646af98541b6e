// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The writes that create, update and drop the search indexes of one collection. */
public record SearchIndexChanges(Namespace namespace) {
  /** The most search indexes that a collection may have. */
  public static final int MAX_INDEXES = 64;

  /** An index as a client names it: by its name, or else by its id. */
  public record Choice(String name, String id) {
    /** The index, or null. */
    public SearchIndexEntry in(CollectionEntry collection) {
      return name == null ? collection.searchIndexWithId(id) : collection.searchIndex(name);
    }
  }

  /** Creates those that do not exist yet; the result has all of them. */
  public WriteTask<List<SearchIndexEntry>> create(List<SearchIndexEntry> wanted) {
    return view -> {
      UUID uuid = collection(view).uuid();
      PlanBuilder plan = new PlanBuilder(view);
      List<SearchIndexEntry> all = new ArrayList<>();
      for (SearchIndexEntry index : wanted) {
        CollectionEntry collection = plan.catalog().find(uuid);
        SearchIndexEntry present = collection.searchIndex(index.name());
        if (present == null) {
          checkRoom(collection);
          plan.define(namespace.database(), uuid, index.putIn(collection));
        } else if (!present.type().equals(index.type())
            || BsonOrder.compare(present.definition(), index.definition()) != 0) {
          throw new TapdbException(
              ErrorCode.INDEX_ALREADY_EXISTS,
              namespace
                  + " already has a search index named '"
                  + index.name()
                  + "' with another definition");
        }
        all.add(present == null ? index : present);
      }
      return new WriteTask.Planned<>(plan.build(), all);
    };
  }

  static void checkRoom(CollectionEntry collection) {
    Namespace namespace = collection.namespace();
    String kind =
        collection.isTimeSeries()
            ? "a time series collection"
            : collection.isInMemory()
                ? "a collection in memory"
                : namespace.isLocal() ? "a collection that is not replicated" : null;
    if (kind != null) {
      throw new TapdbException(
          ErrorCode.COMMAND_NOT_SUPPORTED,
          namespace + " is " + kind + ", which cannot have search indexes");
    }
    if (collection.searchIndexes().size() >= MAX_INDEXES) {
      throw new TapdbException(
          ErrorCode.CANNOT_CREATE_INDEX,
          "a collection may have at most " + MAX_INDEXES + " search indexes");
    }
  }

  /** Gives an index another definition of its type. */
  public WriteTask<Boolean> update(Choice which, String type, Doc definition, long nowMillis) {
    return view -> {
      CollectionEntry collection = collection(view);
      SearchIndexEntry old = index(collection, which);
      if (!old.type().equals(type)) {
        throw new TapdbException(
            ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
            "the search index '"
                + old.name()
                + "' has the type "
                + old.type()
                + ", which cannot be changed");
      }
      PlanBuilder plan = new PlanBuilder(view);
      if (!old.definition().sameBytes(definition)) {
        SearchIndexEntry next =
            new SearchIndexEntry(
                old.id(), old.name(), old.type(), definition, old.version() + 1, nowMillis, 0, 0);
        plan.define(namespace.database(), collection.uuid(), next.putIn(collection));
      }
      return new WriteTask.Planned<>(plan.build(), true);
    };
  }

  public WriteTask<Boolean> drop(Choice which) {
    return view -> {
      CollectionEntry collection = collection(view);
      PlanBuilder plan = new PlanBuilder(view);
      plan.define(
          namespace.database(), collection.uuid(), index(collection, which).dropFrom(collection));
      return new WriteTask.Planned<>(plan.build(), true);
    };
  }

  private CollectionEntry collection(ReadView view) {
    view.catalog().refuseView(namespace);
    CollectionEntry found = view.catalog().find(namespace);
    if (found == null) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND, "Collection '" + namespace + "' does not exist.");
    }
    return found;
  }

  private SearchIndexEntry index(CollectionEntry collection, Choice which) {
    SearchIndexEntry found = which.in(collection);
    if (found == null) {
      throw new TapdbException(
          ErrorCode.INDEX_NOT_FOUND,
          namespace
              + " has no search index "
              + (which.name() == null ? "with the id '" + which.id() : "named '" + which.name())
              + "'");
    }
    return found;
  }
}
