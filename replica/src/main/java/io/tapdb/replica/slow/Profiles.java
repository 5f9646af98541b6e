// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.replica.data.NodeData;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The profiling level of each database. Thread-safe. */
public final class Profiles {
  /** Profiles nothing. */
  public static final int OFF = 0;

  /** Profiles slow operations. */
  public static final int SLOW = 1;

  /** Profiles everything. */
  public static final int ALL = 2;

  /** The options of a new {@code system.profile}. */
  public static final Doc COLLECTION_OPTIONS =
      new DocWriter().put("capped", true).put("size", 1L << 20).build();

  /** The filter that selects operations instead of {@code slowms}. */
  public record Filter(Doc document, Predicate<Doc> test) {
    /**
     * Parses a filter. It outlives a rollback, so it does not keep the engine.
     *
     * @throws io.tapdb.document.TapdbException if it is not a query
     */
    public static Filter of(Doc document, NodeData data) {
      return new Filter(
          document, FilterBudget.bounded(budget -> data.engine().reads().filter(document, budget)));
    }
  }

  private final Map<String, Integer> levels = new ConcurrentHashMap<>();
  private final int usualLevel;
  private volatile boolean any;
  private volatile Filter filter;

  /**
   * The levels of a node.
   *
   * @param usualLevel that of users' databases until they get their own
   */
  Profiles(int usualLevel) {
    this.usualLevel = usualLevel;
    this.any = usualLevel != OFF;
  }

  /** Whether anything is profiled at all. */
  boolean any() {
    return any;
  }

  public int level(String database) {
    return levels.getOrDefault(database, usualLevel(database));
  }

  /** The level of a database that has none of its own. */
  private int usualLevel(String database) {
    return usualLevel == OFF || Catalog.isOfNode(database) ? OFF : usualLevel;
  }

  /** Forgets the level of a database that was dropped. */
  public void forget(String database) {
    level(database, usualLevel(database));
  }

  public void level(String database, int level) {
    if (level == usualLevel(database)) {
      levels.remove(database);
    } else {
      levels.put(database, level);
    }
    any = usualLevel != OFF || !levels.isEmpty();
  }

  /** The filter, null if slow operations are selected. */
  public Filter filter() {
    return filter;
  }

  public void filter(Filter newFilter) {
    filter = newFilter;
  }
}
