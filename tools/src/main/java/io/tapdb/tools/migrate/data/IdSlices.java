// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The slices for updates and deletes of measurements in TapDB, whose events name only an {@code
 * _id}. No index has that, so a slice of ids takes one pass over each side, unless a time bounds
 * it.
 */
final class IdSlices {
  private static final int FILTER_BYTES = 1 << 20;
  private static final Doc ALWAYS = Slice.between(Long.MIN_VALUE, Long.MAX_VALUE);

  /**
   * The times between which MongoDB has measurements without an {@code _id}. TapDB knows them under
   * ids of its own, so any change can mean one of them.
   *
   * @param bounds empty if there are none
   * @param carriedAt they were made equal to the origin as of this timestamp
   */
  private record Nameless(Doc bounds, long carriedAt) {}

  private final Map<String, Nameless> nameless = new HashMap<>();

  List<Slice> of(Pair pair, List<Change> changes) {
    List<Slice> slices = new ArrayList<>();
    String time = pair.definition().timeField();
    Nameless known = nameless.get(pair.definition().key());
    if (known == null
        || (!known.bounds().isEmpty() && isBefore(known.carriedAt(), changes.getLast().time()))) {
      known = new Nameless(namelessBounds(pair), pair.position());
      nameless.put(pair.definition().key(), known);
      if (!known.bounds().isEmpty()) {
        slices.add(new Slice(List.of(doc(time, known.bounds()))));
      }
    }
    List<Doc> ids =
        changes.stream().map(Change::id).allMatch(Slice::canName)
            ? Pair.filters(changes.stream().map(each -> new Key(each.id())).toList(), FILTER_BYTES)
            : List.of(Doc.EMPTY);
    for (Doc times : outside(known.bounds(), timesOf(pair, changes, ids))) {
      ids.forEach(each -> slices.add(new Slice(List.of(Bsons.with(each, time, times)))));
    }
    return slices;
  }

  /** The times that have expired, if the target has a surplus there for each change; else all. */
  private static Doc timesOf(Pair pair, List<Change> changes, List<Doc> ids) {
    OptionalLong age =
        Stream.concat(Stream.of(pair.definition().options()), pair.definition().indexes().stream())
            .filter(each -> each.has(CollectionDefinition.EXPIRY))
            .mapToLong(each -> number(each, CollectionDefinition.EXPIRY))
            .min();
    if (age.isEmpty() || !changes.stream().allMatch(each -> each.kind() == Change.Kind.DELETE)) {
      return ALWAYS;
    }
    long seconds = Math.max(0, (changes.getLast().time() >>> 32) + 1 - age.getAsLong());
    Doc expired = Slice.between(Slice.EARLIEST, 1000 * seconds);
    Map<Key, Integer> unexplained = new HashMap<>();
    changes.forEach(each -> unexplained.merge(new Key(each.id()), 1, Integer::sum));
    for (Doc some : ids) {
      Doc read = Pair.matching(Bsons.with(some, pair.definition().timeField(), expired));
      pair.readTarget(read, each -> unexplained.merge(Key.of(each), -1, Integer::sum));
      pair.readOrigin(read, each -> unexplained.merge(Key.of(each), 1, Integer::sum));
    }
    return unexplained.values().stream().allMatch(count -> count <= 0) ? expired : ALWAYS;
  }

  private static Doc namelessBounds(Pair pair) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    if (!pair.target().server().isTapdb()) {
      pair.readTarget(
          Pair.matching(doc("_id", doc("$exists", false))),
          each -> times.accept(number(each, pair.definition().timeField())));
    }
    return times.getCount() == 0 ? Doc.EMPTY : Slice.between(times.getMin(), times.getMax());
  }

  /** The parts of some times that lie before and after others, which may be empty. */
  private static List<Doc> outside(Doc others, Doc times) {
    if (others.isEmpty()) {
      return List.of(times);
    }
    List<Doc> parts = new ArrayList<>();
    if (number(times, "$gte") < number(others, "$gte")) {
      parts.add(Slice.between(number(times, "$gte"), number(others, "$gte") - 1));
    }
    if (number(times, "$lte") > number(others, "$lte")) {
      parts.add(Slice.between(number(others, "$lte") + 1, number(times, "$lte")));
    }
    return parts;
  }
}
