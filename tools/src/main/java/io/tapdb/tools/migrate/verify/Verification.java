// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Shape;
import io.tapdb.tools.migrate.data.Crew;
import io.tapdb.tools.migrate.data.Pair;
import io.tapdb.tools.migrate.move.Pace;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Key;
import io.tapdb.tools.migrate.side.Waits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Compares all documents, in rounds between which the target catches up. Each collection is read
 * once; after that a round costs only as much as has changed since the one before.
 */
public final class Verification {
  /** With more changed documents than this, a collection is read again instead. */
  private static final int MAX_REMEMBERED = 400_000;

  private final Route route;
  private final Pace pace;
  private final Crew crew;
  private final boolean rechecksChanges;
  private final Map<String, Comparison> comparisons = new LinkedHashMap<>();
  private int remembered;
  private boolean hasFailed;

  /**
   * One that has compared nothing yet.
   *
   * @param rechecksChanges whether a document that was found equal is compared again when it
   *     changes
   */
  public Verification(Route route, Pace pace, Crew crew, boolean rechecksChanges) {
    this.route = route;
    this.pace = pace;
    this.crew = crew;
    this.rechecksChanges = rechecksChanges;
  }

  /** Lets the target catch up, which decides about what was read unequal; returns its position. */
  public long catchUp() {
    long position = pace.catchUp(this::touched);
    comparisons.values().forEach(each -> each.suspects.caughtUp());
    return position;
  }

  private void touched(String collection, List<Value> ids) {
    Comparison comparison = comparisons.get(collection);
    if (comparison == null || !comparison.hasBegun()) {
      return;
    }
    remembered -= comparison.suspects.open();
    for (Value id : ids) {
      comparison.suspects.changed(new Key(id));
      if (rechecksChanges) {
        comparison.suspects.add(new Key(id));
      }
    }
    if (remembered + comparison.suspects.open() > MAX_REMEMBERED) {
      comparisons.remove(collection);
    } else {
      remembered += comparison.suspects.open();
    }
  }

  /**
   * Catches up and compares for about a second.
   *
   * @param chosen the collections to compare
   * @return whether all of them have been read
   */
  public boolean round(Predicate<Shape> chosen) {
    return Waits.persist(
        route.warnings(),
        () -> {
          if (hasFailed) {
            pace.doubt();
          }
          hasFailed = true;
          Map<Comparison, Pair> pairs = pairs(chosen, catchUp());
          pairs.forEach(Comparison::recheck);
          remembered = 0;
          if (!comparisons.values().stream().allMatch(Comparison::hasBegun)) {
            scan(pairs);
          }
          scan(pairs);
          hasFailed = false;
          return comparisons.values().stream().allMatch(Comparison::isScanned);
        });
  }

  private Map<Comparison, Pair> pairs(Predicate<Shape> chosen, long position) {
    Map<Comparison, Pair> pairs = new LinkedHashMap<>();
    for (Pace.Twin twin : pace.twins()) {
      if (!twin.origin().isView() && chosen.test(twin.origin())) {
        Comparison comparison =
            comparisons.compute(
                twin.origin().key(),
                (key, known) ->
                    known != null && known.targetKey.equals(twin.target().key())
                        ? known
                        : new Comparison(twin, crew));
        pairs.put(comparison, route.pair(twin.origin(), position));
      }
    }
    comparisons.values().retainAll(pairs.keySet());
    return pairs;
  }

  private void scan(Map<Comparison, Pair> pairs) {
    List<BooleanSupplier> tasks = new ArrayList<>();
    pairs.forEach((comparison, pair) -> tasks.addAll(comparison.tasks(pair, route.atOrigin())));
    crew.round(tasks);
  }

  /**
   * Reads all that is left, and tries to decide about the suspects.
   *
   * @param attempts how many further rounds that may take; two are enough without writes
   * @param progress is told the number of documents so far
   */
  public void complete(Predicate<Shape> chosen, int attempts, LongConsumer progress) {
    while (!round(chosen)) {
      progress.accept(documents());
    }
    for (int i = 0; i < attempts && undecided() > 0; i++) {
      round(chosen);
    }
  }

  /** How many documents of the origin it has read. */
  public long documents() {
    return comparisons.values().stream().mapToLong(each -> each.documents.get()).sum();
  }

  /** How many have changed whenever they were compared. */
  public int undecided() {
    return comparisons.values().stream().mapToInt(each -> each.suspects.open()).sum();
  }

  /** Those that no change explains. */
  public List<Difference> differences() {
    return comparisons.values().stream()
        .flatMap(each -> each.suspects.confirmed().stream())
        .toList();
  }
}
