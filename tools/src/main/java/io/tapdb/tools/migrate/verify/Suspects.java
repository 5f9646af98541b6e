// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import io.tapdb.tools.migrate.side.Key;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The documents, or slices, of one collection that may differ. Two that were read unequal are a
 * difference only if the target has since caught up without a change that explains it.
 */
final class Suspects {
  /** So many are named, and then the collection is not read further. */
  static final int MAX_CONFIRMED = 1000;

  private final boolean areSlices;
  private final Set<Key> due = new LinkedHashSet<>();
  private final Map<Key, Difference> unequal = new LinkedHashMap<>();
  private final Map<Key, Difference> confirmed = new LinkedHashMap<>();

  Suspects(boolean areSlices) {
    this.areSlices = areSlices;
  }

  /** It has to be compared. */
  synchronized void add(Key key) {
    due.add(key);
  }

  /** The origin has changed it. Slices overlap, so a change of one may explain any. */
  synchronized void changed(Key key) {
    if (areSlices) {
      due.addAll(unequal.keySet());
      unequal.clear();
    } else if (unequal.remove(key) != null || confirmed.remove(key) != null) {
      due.add(key);
    }
  }

  synchronized List<Key> due() {
    return List.copyOf(due);
  }

  /** Takes the result of a comparison. */
  synchronized void compared(List<Key> keys, Map<Key, Difference> found) {
    keys.forEach(due::remove);
    unequal.putAll(found);
  }

  /** The target has all that the origin had at the last comparison. */
  synchronized void caughtUp() {
    unequal.entrySet().stream()
        .limit(MAX_CONFIRMED - confirmed.size())
        .forEach(each -> confirmed.put(each.getKey(), each.getValue()));
    unequal.clear();
  }

  /** How many are not decided. */
  synchronized int open() {
    return due.size() + unequal.size();
  }

  synchronized List<Difference> confirmed() {
    return List.copyOf(confirmed.values());
  }
}
