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

/**
 * Which plan won the trial for each query shape, so that the next query of that shape needs no
 * trial. An entry is valid until the definition of the collection changes or the plan performs
 * badly. Thread-safe.
 */
public final class PlanCache {
  /** Enough for some ten thousand query shapes of usual length. */
  private static final int MAX_BYTES = 4 << 20;

  /** The size of an entry without its shape. */
  private static final int ENTRY_BYTES = 240;

  private record Key(UUID collection, long version, String shape) {}

  /**
   * The result of a trial.
   *
   * @param name of the winner
   * @param rivals the names of all candidates
   * @param works the keys that the winner examined for its first results
   * @param wins how many later trials it has won in a row
   * @param outline the winner as shown by {@code $planCacheStats}
   * @param filtered whether an index filter has restricted the candidates
   */
  public record Entry(
      String name, List<String> rivals, long works, long wins, Doc outline, boolean filtered) {
    private int bytes() {
      return outline.length() + rivals.stream().mapToInt(each -> 48 + each.length()).sum();
    }
  }

  private final Cache<Key, Entry> choices =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .weigher((Key key, Entry entry) -> ENTRY_BYTES + entry.bytes() + 2 * key.shape().length())
          .executor(Runnable::run)
          .build();

  /** The entry for a shape, or null. */
  public Entry get(CollectionEntry collection, String shape) {
    return choices.getIfPresent(new Key(collection.uuid(), collection.version(), shape));
  }

  /** The entries for the current definition of a collection: by their shapes. */
  public Map<String, Entry> all(CollectionEntry collection) {
    Map<String, Entry> all = new TreeMap<>();
    choices
        .asMap()
        .forEach(
            (key, entry) -> {
              if (key.collection().equals(collection.uuid())
                  && key.version() == collection.version()) {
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

  public void put(CollectionEntry collection, String shape, Entry entry) {
    choices.put(new Key(collection.uuid(), collection.version(), shape), entry);
  }
}
