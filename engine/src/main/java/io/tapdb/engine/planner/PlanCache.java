// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Which index won the trial for each query shape, so that the next query of that shape needs no
 * trial. An entry is valid until the definition of the collection changes or the plan performs
 * badly. Thread-safe.
 */
public final class PlanCache {
  /** Enough for some ten thousand query shapes of usual length. */
  private static final int MAX_BYTES = 4 << 20;

  /** The size of an entry without its shape. */
  private static final int ENTRY_BYTES = 240;

  private record Key(UUID collection, long version, String shape) {}

  private final Cache<Key, String> choices =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .weigher((Key key, String name) -> ENTRY_BYTES + 2 * key.shape().length())
          .executor(Runnable::run)
          .build();

  /** The name of the winning candidate, or null. */
  public String get(CollectionEntry collection, String shape) {
    return choices.getIfPresent(new Key(collection.uuid(), collection.version(), shape));
  }

  /**
   * The entries for the current definition of a collection: shapes with the names of the winners.
   */
  public Map<String, String> all(CollectionEntry collection) {
    Map<String, String> all = new TreeMap<>();
    choices
        .asMap()
        .forEach(
            (key, name) -> {
              if (key.collection().equals(collection.uuid())
                  && key.version() == collection.version()) {
                all.put(key.shape(), name);
              }
            });
    return all;
  }

  /** Removes the entry for a shape, or all of the collection if it is null. */
  public void forget(CollectionEntry collection, String shape) {
    choices
        .asMap()
        .keySet()
        .removeIf(
            key ->
                key.collection().equals(collection.uuid())
                    && (shape == null || key.shape().equals(shape)));
  }

  public void put(CollectionEntry collection, String shape, String name) {
    choices.put(new Key(collection.uuid(), collection.version(), shape), name);
  }
}
