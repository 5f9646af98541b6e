// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the runs of each query shape have taught. An entry is valid until the definition of its
 * collection changes. Thread-safe.
 */
public final class PlanCache {
  /** Enough for some ten thousand query shapes of usual length. */
  private static final int MAX_BYTES = 4 << 20;

  /** The size of an entry without its texts. */
  private static final int ENTRY_BYTES = 264;

  /**
   * A shape with the names of its candidates. Other constants may admit other indexes, partial ones
   * for example, and then have an entry of their own.
   *
   * @param bounds the {@link BoundsHash} of the queries that the entry is for; null for the rest
   */
  record Key(UUID collection, long version, String shape, List<String> candidates, Long bounds) {
    static Key of(CollectionEntry collection, String shape, List<String> candidates) {
      return new Key(collection.uuid(), collection.version(), shape, candidates, null);
    }

    Key withBounds(long hash) {
      return new Key(collection, version, shape, candidates, hash);
    }
  }

  /**
   * What is known of a shape.
   *
   * @param plan the place of the last winner among the candidates
   * @param branches the ways that it takes for the branches of an {@code $or}
   * @param trials how many runs have begun with a trial
   * @param runs counts those that have trusted the entry, without a change of the cache
   * @param usualWaste see {@link ReplanPolicy#usualAfter}
   * @param works the keys that the winner has examined
   * @param outline the winner as shown by {@code $planCacheStats}
   * @param filtered whether an index filter has restricted the candidates
   */
  public record Entry(
      int plan,
      List<String> branches,
      long trials,
      AtomicLong runs,
      long usualWaste,
      long works,
      Doc outline,
      boolean filtered) {
    private static Entry none() {
      return new Entry(0, List.of(), 0, new AtomicLong(), 0, 0, Doc.EMPTY, false);
    }
  }

  private final Cache<Key, Entry> choices =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .weigher(PlanCache::bytes)
          .executor(Runnable::run)
          .build();

  private static int bytes(Key key, Entry entry) {
    return ENTRY_BYTES
        + entry.outline.length()
        + 2 * key.shape.length()
        + Stream.concat(key.candidates.stream(), entry.branches.stream())
            .mapToInt(name -> 48 + name.length())
            .sum();
  }

  /** The entry for a key, or null. */
  Entry get(Key key) {
    return choices.getIfPresent(key);
  }

  /** Changes an entry; one that is missing has had no trials. */
  void update(Key key, UnaryOperator<Entry> change) {
    choices.asMap().compute(key, (same, old) -> change.apply(old == null ? Entry.none() : old));
  }

  /** The entries for the current definition of a collection: by their shapes. */
  public Map<String, Entry> all(CollectionEntry collection) {
    Map<String, Entry> all = new TreeMap<>();
    choices
        .asMap()
        .forEach(
            (key, entry) -> {
              if (key.collection().equals(collection.uuid())
                  && key.version() == collection.version()
                  && key.bounds() == null) {
                all.put(key.shape(), entry);
              }
            });
    return all;
  }

  /** Removes the entries of a collection whose shapes begin with that text. */
  public void forget(CollectionEntry collection, String start) {
    choices
        .asMap()
        .keySet()
        .removeIf(
            key -> key.collection().equals(collection.uuid()) && key.shape().startsWith(start));
  }
}
