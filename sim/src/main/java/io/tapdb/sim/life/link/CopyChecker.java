// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.link;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Judges the snapshots of one copy by the history of its origin. Documents are in the order of ids.
 */
final class CopyChecker {
  private final OriginHistory history;
  private final CopyKind kind;
  private final Set<Integer> shownRevisions = new TreeSet<>();
  private final NavigableMap<Long, Integer> revisionsByTime = new TreeMap<>(Long::compareUnsigned);

  CopyChecker(OriginHistory history, CopyKind kind) {
    this.history = history;
    this.kind = kind;
  }

  /** The revision that some documents claim to be; 0 for none. */
  static int revisionOf(List<Item> shown) {
    return shown.stream()
        .filter(item -> item.id() == Item.HEAD)
        .mapToInt(Item::revision)
        .findAny()
        .orElse(0);
  }

  /**
   * What is wrong with a committed snapshot of the copy, or has turned out to be wrong with an
   * earlier one.
   *
   * @param clusterTime its timestamp in the copy's set
   * @param isFollowing false while the link reports that it copies or compares
   */
  Optional<String> check(long clusterTime, List<Item> shown, boolean isFollowing) {
    return checkVersions(shown)
        .or(
            () ->
                isFollowing && kind.showsExactStates()
                    ? checkState(clusterTime, shown)
                    : Optional.empty());
  }

  private Optional<String> checkVersions(List<Item> shown) {
    for (Item item : shown) {
      if (!kind.carries(item) || !history.at(item.revision()).contains(item)) {
        return Optional.of("has " + item + ", which cannot have come from its origin");
      }
      shownRevisions.add(item.revision());
    }
    return shownRevisions.stream()
        .filter(history::isAbandoned)
        .findFirst()
        .map(revision -> "has shown revision " + revision + ", which was never committed");
  }

  private Optional<String> checkState(long clusterTime, List<Item> shown) {
    int revision = revisionOf(shown);
    if (!shown.equals(expected(revision))) {
      return Optional.of("has " + shown + " instead of " + expected(revision));
    }
    Map.Entry<Long, Integer> earlier = revisionsByTime.floorEntry(clusterTime);
    Map.Entry<Long, Integer> later = revisionsByTime.ceilingEntry(clusterTime);
    revisionsByTime.put(clusterTime, revision);
    return (earlier != null && earlier.getValue() > revision)
            || (later != null && later.getValue() < revision)
        ? Optional.of("has revision " + revision + " between " + earlier + " and " + later)
        : Optional.empty();
  }

  /** Whether the copy has the origin's last commit. */
  boolean isCurrent(List<Item> shown) {
    List<Item> expected = expected(history.latest());
    return kind == CopyKind.SOURCE ? shown.containsAll(expected) : shown.equals(expected);
  }

  private List<Item> expected(int revision) {
    return history.at(revision).stream().filter(kind::carries).toList();
  }
}
