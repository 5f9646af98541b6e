// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.at;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Shape;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which measurements changes of a time series can have touched, as filters. TapDB reports
 * changes of measurements, MongoDB those of buckets. It has to be given each change once, in order.
 */
public final class Slices {
  private static final int REMEMBERED_BUCKETS = 50_000;
  private static final int MAX_METAS = 500;
  private static final long GROUP_MILLIS = 60_000;

  /** The time in an {@code _id} wraps round, so one after 2038 may mean one before 1970. */
  private static final long ID_PERIOD = 1000L << 32;

  /**
   * What is known of a bucket.
   *
   * @param meta missing if it can be any
   * @param next no measurement is appended before this time
   */
  private record Bucket(Value meta, long start, boolean isSorted, long next) {}

  private record Span(Value meta, long from, long to) {}

  private record Place(String collection, Key id) {}

  private final Map<Place, Bucket> buckets = new HashMap<>();

  /** The slices for changes of one time series. */
  public List<Doc> of(Pair pair, List<Change> changes) {
    Shape shape = pair.shape();
    if (pair.origin().server().isTapdb()) {
      return ofMeasurements(shape, changes);
    }
    Doc outline = doc("meta", 1, "control.version", 1, "control.min", 1);
    return ofBuckets(
        shape,
        changes,
        filter ->
            pair.origin()
                .all(
                    shape.name().database(),
                    doc("find", shape.buckets(), "filter", filter, "projection", outline)));
  }

  static List<Doc> ofMeasurements(Shape shape, List<Change> changes) {
    String timeField = shape.timeField();
    Set<Key> inserted = new LinkedHashSet<>();
    Set<Key> others = new LinkedHashSet<>();
    LongSummaryStatistics times = new LongSummaryStatistics();
    for (Change change : changes) {
      if (change.kind() == Change.Kind.INSERT) {
        inserted.add(new Key(change.id()));
        times.accept(number(change.body(), timeField));
      } else {
        others.add(new Key(change.id()));
      }
    }
    List<Doc> slices = Pair.filters(others);
    Pair.filters(inserted)
        .forEach(
            ids -> slices.add(Bsons.with(ids, timeField, between(times.getMin(), times.getMax()))));
    return slices;
  }

  List<Doc> ofBuckets(Shape shape, List<Change> changes, Function<Doc, List<Doc>> lookup) {
    if (buckets.size() > REMEMBERED_BUCKETS) {
      buckets.clear();
    }
    String key = shape.key();
    Set<Key> unknown =
        changes.stream()
            .filter(change -> change.kind() == Change.Kind.UPDATE)
            .map(change -> new Key(change.id()))
            .filter(id -> !buckets.containsKey(new Place(key, id)))
            .collect(Collectors.toSet());
    for (Doc filter : Pair.filters(unknown)) {
      lookup
          .apply(filter)
          .forEach(found -> buckets.put(new Place(key, Key.of(found)), bucket(shape, found)));
    }
    Map<Long, List<Span>> groups = new TreeMap<>();
    Consumer<Span> group =
        span ->
            groups.computeIfAbsent(span.from() / GROUP_MILLIS, any -> new ArrayList<>()).add(span);
    for (Change change : changes) {
      Span span = span(shape, new Place(key, new Key(change.id())), change);
      group.accept(span);
      if (span.meta().isMissing() && span.from() >= ID_PERIOD / 2) {
        group.accept(new Span(span.meta(), span.from() - ID_PERIOD, span.to() - ID_PERIOD));
      }
    }
    return groups.values().stream().flatMap(spans -> filters(shape, spans).stream()).toList();
  }

  private static Bucket bucket(Shape shape, Doc stored) {
    long start = number(stored, "control", "min", shape.timeField());
    boolean isSorted = number(stored, "control", "version") == 2;
    Value max = at(stored, "control", "max", shape.timeField());
    return new Bucket(
        stored.has("meta") ? stored.get("meta").detached() : Value.NULL,
        start,
        isSorted,
        isSorted && !max.isMissing() ? max.int64() : start);
  }

  private Span span(Shape shape, Place place, Change change) {
    String time = shape.timeField();
    Bucket known = buckets.remove(place);
    if (change.kind() == Change.Kind.INSERT) {
      Bucket made = bucket(shape, change.body());
      buckets.put(place, made);
      return new Span(made.meta(), made.start(), number(change.body(), "control", "max", time));
    }
    // the _id of a bucket begins with its first second
    long start =
        known != null
            ? known.start()
            : 1000 * Integer.toUnsignedLong(change.id().objectId().getTimestamp());
    long end = start + 1000 * number(shape.options(), "timeseries", "bucketMaxSpanSeconds");
    Doc diff = part(change.body(), "diff");
    if (known == null || !keepsMeta(shape, known, change)) {
      return new Span(Value.MISSING, start, end);
    }
    if (!diff.has("sdata") || part(diff, "scontrol", "u").has("version")) {
      return new Span(known.meta(), start, end);
    }
    Value max = at(diff, "scontrol", "smax", "u", time);
    buckets.put(
        place,
        known.isSorted() && !max.isMissing()
            ? new Bucket(known.meta(), start, true, max.int64())
            : known);
    // an append names its times if the bucket is not compressed
    LongSummaryStatistics times =
        part(diff, "sdata", "s" + time, "i").values().stream()
            .mapToLong(Value::int64)
            .summaryStatistics();
    if (times.getCount() > 0) {
      return new Span(known.meta(), times.getMin(), times.getMax());
    }
    return new Span(
        known.meta(),
        part(diff, "sdata").has("b") ? known.next() : start,
        max.isMissing() ? end : max.int64());
  }

  private static boolean keepsMeta(Shape shape, Bucket known, Change change) {
    Doc diff = part(change.body(), "diff");
    return switch (change.kind()) {
      case UPDATE ->
          !diff.has("smeta")
              && Stream.of("u", "i", "d").noneMatch(section -> part(diff, section).has("meta"));
      case REPLACE -> bucket(shape, change.body()).meta().sameBytes(known.meta());
      default -> change.kind() == Change.Kind.DELETE;
    };
  }

  private static List<Doc> filters(Shape shape, List<Span> group) {
    Doc times =
        doc(
            shape.timeField(),
            between(
                group.stream().mapToLong(Span::from).min().orElseThrow(),
                group.stream().mapToLong(Span::to).max().orElseThrow()));
    List<Value> metas =
        group.stream().map(span -> new Key(span.meta())).distinct().map(Key::value).toList();
    if (shape.metaField().isEmpty() || metas.stream().anyMatch(Value::isNullish)) {
      return List.of(times);
    }
    List<Doc> filters = new ArrayList<>();
    for (int i = 0; i < metas.size(); i += MAX_METAS) {
      filters.add(
          Bsons.with(
              times,
              shape.metaField(),
              doc("$in", metas.subList(i, Math.min(metas.size(), i + MAX_METAS)))));
    }
    return filters;
  }

  static Doc between(long from, long to) {
    return doc("$gte", Value.date(from), "$lte", Value.date(to));
  }
}
