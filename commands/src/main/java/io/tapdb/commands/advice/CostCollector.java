// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Reads;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.query.SearchExample;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.shape.QueryStats;
import io.tapdb.replica.shape.ShapeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Collects the {@link MemberCosts} of this node from its statistics of queries and indexes. */
public final class CostCollector {
  private static final int MAX_SHAPE_BYTES = 2 << 20;

  /** A shape while all are summed up and sorted. */
  private static final int SORTED_BYTES = 512;

  private final NodeData data;
  private final QueryStats stats;
  private final NodeClock clock;

  public CostCollector(NodeData data, QueryStats stats, NodeClock clock) {
    this.data = data;
    this.stats = stats;
    this.clock = clock;
  }

  /**
   * The costs within a scope. The data must be open.
   *
   * @param visible tells the shapes that are wanted
   */
  MemberCosts collect(Scope scope, Listing listing, Predicate<Doc> visible, Operation operation) {
    long millis = clock.millis();
    long nanos = clock.nanos();
    List<ShapeCost> all =
        ShapeCost.summed(
            stats
                .snapshots()
                .map(entry -> ShapeCost.of(entry, listing.window(), millis, nanos))
                .filter(cost -> isWanted(cost, scope, operation) && visible.test(cost.shape())));
    Reads reads = data.engine().reads();
    List<CollectionEntry> collections = scope.in(data.engine().databases().catalog());
    long counted = nanos - stats.startNanos();
    if (listing.window() != null) {
      counted = Math.min(counted, nanos - listing.window().startNanos(nanos));
    }
    Set<ShapeCost> taken = Collections.newSetFromMap(new IdentityHashMap<>());
    taken.addAll(first(all));
    taken.addAll(first(listing.sorted(all)));
    return new MemberCosts(
        reads.usesSince(),
        millis - Duration.ofNanos(counted).toMillis(),
        all.stream().filter(taken::contains).toList(),
        ids(collections, reads.uses()::isUsed),
        ids(collections, reads.uses()::isHinted),
        stats.isComplete(),
        !reads.uses().isFull());
  }

  /** For how long the uses of an index have to be counted before it may be called spare. */
  Duration watchTime() {
    return Duration.ofSeconds(stats.watchSeconds());
  }

  private static Set<Long> ids(
      List<CollectionEntry> collections, BiPredicate<CollectionEntry, IndexEntry> wanted) {
    Set<Long> ids = new HashSet<>();
    for (CollectionEntry collection : collections) {
      collection.secondaryIndexes().stream()
          .filter(index -> wanted.test(collection, index))
          .forEach(index -> ids.add(MemberCosts.id(collection, index)));
    }
    return ids;
  }

  /** A shape is also wanted for a collection that it reads through a view or a join. */
  private static boolean isWanted(ShapeCost cost, Scope scope, Operation operation) {
    operation.checkForInterrupt();
    operation.memory().grow(SORTED_BYTES, "the costs of query shapes");
    return scope.has(ShapeKey.namespaces(cost.shape()).getFirst())
        || cost.searches().stream().map(SearchExample::namespace).anyMatch(scope::has);
  }

  /** The first shapes, and the first of those with costly searches. */
  private static List<ShapeCost> first(List<ShapeCost> all) {
    List<ShapeCost> taken = new ArrayList<>();
    int searching = 0;
    long bytes = 0;
    for (ShapeCost cost : all) {
      boolean searches = !cost.searches().isEmpty();
      if (taken.size() < MemberCosts.MAX_SHAPES
          || (searches && searching < MemberCosts.MAX_SHAPES)) {
        bytes +=
            cost.shape().length() + cost.listed().bytes() + CostlySearch.bytes(cost.searches());
        if (bytes > MAX_SHAPE_BYTES) {
          break;
        }
        taken.add(cost);
        searching += searches ? 1 : 0;
      }
    }
    return taken;
  }
}
