// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.Collection;
import java.util.List;

/**
 * One key of the order of hits.
 *
 * @param path null for the score
 * @param missingHighest whether documents without a value count as the highest, not the lowest
 */
public record SortKey(String path, boolean descending, boolean missingHighest) {
  private static final int MAX_KEYS = 32;

  public boolean isScore() {
    return path == null;
  }

  /** Reads the option {@code sort}. Without it, the best score comes first. */
  static List<SortKey> parseAll(Spec parent) {
    if (!parent.has("sort")) {
      return List.of(new SortKey(null, true, false));
    }
    Collection<SortKey> keys = parent.named("sort", SortKey::parse).values();
    if (keys.isEmpty() || keys.size() > MAX_KEYS) {
      throw parent.invalid("sort", "must have 1 to " + MAX_KEYS + " fields");
    }
    return List.copyOf(keys);
  }

  private static SortKey parse(Spec sort, String path) {
    if (!sort.raw(path).isDocument()) {
      return new SortKey(path, descending(sort, path), false);
    }
    return sort.read(
        path,
        spec -> {
          if (spec.has("$meta")) {
            spec.choice("$meta", "searchScore");
            return new SortKey(null, !spec.has("order") || descending(spec, "order"), false);
          }
          boolean highest = spec.option("noData", "lowest", "highest").equals("highest");
          return new SortKey(path, descending(spec, "order"), highest);
        });
  }

  private static boolean descending(Spec spec, String name) {
    if (Math.abs(spec.number(name)) != 1) {
      throw spec.invalid(name, "must be 1 or -1");
    }
    return spec.number(name) < 0;
  }
}
