// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.bson.Doc;
import io.tapdb.tools.migrate.catalog.Listing;
import io.tapdb.tools.migrate.data.Crew;
import io.tapdb.tools.migrate.data.Measurements;
import io.tapdb.tools.migrate.data.Pair;
import io.tapdb.tools.migrate.data.Range;
import io.tapdb.tools.migrate.data.Slice;
import io.tapdb.tools.migrate.move.Pace;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Key;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Reads one collection on both sides once, and its suspects again. */
final class Comparison {
  /** The scan waits while so many are undecided. */
  private static final int MAX_OPEN = 20_000;

  private static final int MAX_EXTRA = 20_000;

  final Suspects suspects;
  final AtomicLong documents = new AtomicLong();

  /** The key at the target: a new copy is compared anew. */
  final String targetKey;

  private final Crew crew;
  private List<Crew.Portion> portions;

  Comparison(Pace.Twin twin, Crew crew) {
    this.crew = crew;
    targetKey = twin.target().key();
    suspects = new Suspects(twin.origin().isSeries());
  }

  boolean hasBegun() {
    return portions != null;
  }

  boolean isScanned() {
    return hasBegun()
        && (portions.stream().allMatch(each -> each.rest() == null)
            || suspects.confirmed().size() >= Suspects.MAX_CONFIRMED);
  }

  /** The tasks of the scan for a crew. */
  List<BooleanSupplier> tasks(Pair pair, Listing origin) {
    if (!hasBegun()) {
      return List.of(
          () -> {
            List<Range> ranges =
                pair.shape().isSeries()
                    ? new Measurements(pair).ranges()
                    : pair.ranges(number(origin.statistics(pair.shape()), "size"));
            portions = ranges.stream().map(Crew.Portion::new).toList();
            return false;
          });
    }
    return isScanned()
        ? List.of()
        : portions.stream()
            .filter(each -> each.rest() != null)
            .<BooleanSupplier>map(each -> () -> scan(pair, each) && suspects.open() < MAX_OPEN)
            .toList();
  }

  private boolean scan(Pair pair, Crew.Portion portion) {
    if (!pair.shape().isSeries()) {
      return crew.advance(pair, portion, chunk -> scan(pair, chunk));
    }
    new Measurements(pair)
        .compare(portion.rest().slice(pair.shape().timeField()), documents)
        .ifPresent(slice -> suspects.add(new Key(slice.toValue())));
    portion.complete();
    return false;
  }

  private void scan(Pair pair, Pair.Chunk chunk) {
    Map<Key, Doc> left = HashMap.newHashMap(chunk.documents().size());
    for (Doc each : chunk.documents()) {
      // shards can each have the same _id
      if (left.put(new Key(each.get("_id")), each) != null) {
        suspects.add(Key.of(each));
      }
    }
    pair.readTarget(
        chunk.read(),
        left.size() + MAX_EXTRA,
        each -> {
          Doc original = left.remove(new Key(each.get("_id")));
          if (original == null || !original.sameBytes(each)) {
            suspects.add(Key.of(each));
          }
        });
    left.values().forEach(each -> suspects.add(Key.of(each)));
    documents.addAndGet(chunk.documents().size());
    crew.pay(chunk.bytes());
  }

  /** Compares the suspects that are due. */
  void recheck(Pair pair) {
    List<Key> due = suspects.due();
    suspects.compared(due, pair.shape().isSeries() ? ofSlices(pair, due) : ofDocuments(pair, due));
  }

  private static Map<Key, Difference> ofSlices(Pair pair, List<Key> slices) {
    Map<Key, Difference> found = new LinkedHashMap<>();
    for (Key slice : slices) {
      new Measurements(pair)
          .compare(Slice.of(slice.value()), new AtomicLong())
          .ifPresent(
              narrower ->
                  found.put(
                      new Key(narrower.toValue()), Difference.ofSlice(pair.shape(), narrower)));
    }
    return found;
  }

  private static Map<Key, Difference> ofDocuments(Pair pair, List<Key> ids) {
    Map<Key, Long> atTarget = new HashMap<>();
    Map<Key, Long> atOrigin = new HashMap<>();
    for (Doc filter : Pair.filters(ids)) {
      // the origin last: it confirms that the name still meant this collection
      pair.readTarget(
          Pair.matching(filter),
          each -> atTarget.merge(Key.of(each), Bsons.checksum(each), Long::sum));
      pair.readOrigin(
          Pair.matching(filter),
          each -> atOrigin.merge(Key.of(each), Bsons.checksum(each), Long::sum));
    }
    Map<Key, Difference> found = new LinkedHashMap<>();
    for (Key id : ids) {
      if (!Objects.equals(atOrigin.get(id), atTarget.get(id))) {
        found.put(id, Difference.ofDocument(pair.name(), id, atOrigin.get(id), atTarget.get(id)));
      }
    }
    return found;
  }
}
