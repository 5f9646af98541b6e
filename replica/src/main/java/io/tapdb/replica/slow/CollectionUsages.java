// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.RunningOperation;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Usage statistics of each collection. If there are very many collections, only the recently used
 * ones are kept: they are stored in two generations, and a collection that is not used during a
 * whole generation is dropped. Thread-safe.
 */
public final class CollectionUsages {
  static final int MAX = 2000;
  private static final int LONGEST_NAME = 255;

  /** The commands that name a collection, and nothing else, in their first field. */
  private static final Set<String> ON_COLLECTIONS =
      Set.of(
          "find",
          "getMore",
          "aggregate",
          "count",
          "distinct",
          "mapReduce",
          "insert",
          "update",
          "delete",
          "findAndModify",
          "findandmodify",
          "createIndexes",
          "dropIndexes",
          "listIndexes",
          "collMod",
          "collStats",
          "validate");

  private volatile Map<Namespace, CollectionUsage> recent = new ConcurrentHashMap<>();
  private Map<Namespace, CollectionUsage> earlier = new ConcurrentHashMap<>();

  void add(RunningOperation operation, boolean writing, long nanos) {
    String command = operation.command().firstName();
    if (command == null || !ON_COLLECTIONS.contains(command)) {
      return;
    }
    Value target = operation.command().get(command.equals("getMore") ? "collection" : command);
    if (!target.isString()) {
      return;
    }
    String name = target.string();
    if (name.length() <= LONGEST_NAME && operation.database().length() <= LONGEST_NAME) {
      of(new Namespace(operation.database(), name)).add(command, writing, nanos);
    }
  }

  /** The statistics of a collection; created if there are none. */
  public CollectionUsage of(Namespace namespace) {
    CollectionUsage use = recent.get(namespace);
    return use == null ? remember(namespace) : use;
  }

  private synchronized CollectionUsage remember(Namespace namespace) {
    if (recent.size() >= MAX / 2) {
      earlier = recent;
      recent = new ConcurrentHashMap<>();
    }
    CollectionUsage known = earlier.get(namespace);
    return recent.computeIfAbsent(namespace, key -> known == null ? new CollectionUsage() : known);
  }

  /** The statistics of each collection that is remembered, by name. */
  public synchronized Map<Namespace, CollectionUsage> all() {
    Map<Namespace, CollectionUsage> all = new TreeMap<>(Comparator.comparing(Namespace::toString));
    all.putAll(earlier);
    all.putAll(recent);
    return all;
  }

  /**
   * Drops the statistics of collections that no longer exist, because their names may be reused.
   */
  public synchronized void forget(Predicate<Namespace> gone) {
    recent.keySet().removeIf(gone);
    earlier.keySet().removeIf(gone);
  }

  /** The same for one collection. */
  public synchronized void forget(Namespace gone) {
    recent.remove(gone);
    earlier.remove(gone);
  }
}
