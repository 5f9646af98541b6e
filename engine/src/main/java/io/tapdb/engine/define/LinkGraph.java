// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.OriginName;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.write.PlanBuilder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks new links against the catalog and the data. */
final class LinkGraph {
  private LinkGraph() {}

  /**
   * Refuses options by which documents would come back to their collection. Ways through other sets
   * are found when a link connects.
   */
  static void checkNoCycle(Catalog catalog, Namespace target, Doc options) {
    Map<Namespace, Namespace> readers = new HashMap<>();
    Deque<Namespace> open = new ArrayDeque<>(List.of(target));
    while (!open.isEmpty()) {
      Namespace reader = open.remove();
      for (Namespace origin :
          origins(reader, reader.equals(target) ? options : optionsOf(catalog, reader))) {
        if (origin.equals(target)) {
          throw cycle(target, reader, readers);
        }
        if (readers.putIfAbsent(origin, reader) == null) {
          open.add(origin);
        }
      }
    }
  }

  private static Doc optionsOf(Catalog catalog, Namespace namespace) {
    CollectionEntry collection = catalog.find(namespace);
    return collection == null ? Doc.EMPTY : collection.options();
  }

  private static List<Namespace> origins(Namespace reader, Doc options) {
    return LinkOptions.of(reader, null, options).stream()
        .map(CollectionLink::from)
        .filter(from -> !from.isRemote())
        .map(OriginName::namespace)
        .toList();
  }

  private static TapdbException cycle(
      Namespace target, Namespace first, Map<Namespace, Namespace> readers) {
    StringBuilder way = new StringBuilder(target.toString());
    for (Namespace next = first; next != null; next = readers.get(next)) {
      way.append(" => ").append(next);
    }
    return new TapdbException(
        ErrorCode.GRAPH_CONTAINS_CYCLE, "the links would form a cycle: " + way);
  }

  /** Refuses a new name that would let the links of a collection write for the server. */
  static void checkRename(CollectionEntry collection, Namespace to) {
    if (LinkOptions.areIn(collection.options())) {
      LinkChecks.checkTarget(
          to, LinkOptions.isMirror(collection) ? LinkOptions.MIRROR : LinkOptions.SOURCES);
    }
  }

  /** Checks the changed options of a collection; a new mirror has to begin empty. */
  static void checkChange(
      ReadView view, PlanBuilder plan, CollectionEntry collection, Doc options) {
    checkNoCycle(view.catalog(), collection.namespace(), options);
    if (!options.has(LinkOptions.MIRROR)) {
      return;
    }
    LinkId mirror =
        LinkOptions.of(collection.namespace(), collection.uuid(), options).getFirst().id();
    if (LinkOptions.find(collection, mirror) != null) {
      return;
    }
    CollectionTotals totals = view.snapshot().totals(collection.recordTable());
    if (totals.records() > 0) {
      throw LinkChecks.invalid(
          collection.namespace()
              + " has documents, and a mirror, also one with another filter or start, has to begin empty");
    }
    plan.relyOnEmpty(collection);
  }
}
