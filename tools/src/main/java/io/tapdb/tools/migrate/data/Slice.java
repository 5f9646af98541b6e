// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Key;
import io.tapdb.tools.migrate.side.Server;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some measurements of a time series.
 *
 * @param filters say which; no measurement matches two of them
 */
public record Slice(List<Doc> filters) {
  /**
   * MongoDB finds buckets by the 32 bits of seconds in their {@code _id}. After a restart it has
   * forgotten those before 1902 and after 2105, and its filters on the time miss them.
   */
  static final long EARLIEST = Instant.parse("1903-01-01T00:00:00Z").toEpochMilli();

  static final long LATEST = Instant.parse("2105-01-01T00:00:00Z").toEpochMilli();

  private static final int MAX_FILTERS = 100;
  private static final int MAX_METAS = 500;
  private static final int MAX_META_BYTES = 1024;
  private static final long GROUP_MILLIS = 60_000;

  /**
   * The measurements of a series between two times, which are included.
   *
   * @param meta missing for all series
   */
  record Span(Value meta, long from, long to) {
    /** Far times are grouped most widely, since MongoDB unpacks all buckets to find one. */
    long group() {
      return Math.clamp(from, EARLIEST - GROUP_MILLIS, LATEST) / GROUP_MILLIS;
    }
  }

  /** Reads the form of {@link #toValue}. */
  public static Slice of(Value filters) {
    return new Slice(filters.doc().documents());
  }

  public Value toValue() {
    return Value.arrayOf(filters.stream().map(Value::of).toList());
  }

  static Doc between(long from, long to) {
    return doc("$gte", Value.date(from), "$lte", Value.date(to));
  }

  /** Few slices that together have these spans, and little else. */
  static List<Slice> covering(CollectionDefinition definition, List<Span> spans) {
    String time = definition.timeField();
    Map<Long, List<Span>> groups =
        spans.stream()
            .collect(Collectors.groupingBy(Span::group, TreeMap::new, Collectors.toList()));
    List<List<Doc>> slices = new ArrayList<>();
    for (Doc filter :
        groups.values().stream().flatMap(each -> filters(definition, each)).toList()) {
      Predicate<List<Doc>> hasRoom =
          slice ->
              slice.size() < MAX_FILTERS
                  && number(slice.getLast(), time, "$lte") < number(filter, time, "$gte");
      slices.stream()
          .filter(hasRoom)
          .findFirst()
          .ifPresentOrElse(
              slice -> slice.add(filter), () -> slices.add(new ArrayList<>(List.of(filter))));
    }
    return slices.stream().map(Slice::new).toList();
  }

  static Stream<Doc> filters(CollectionDefinition definition, List<Span> group) {
    Doc times =
        doc(
            definition.timeField(),
            between(
                group.stream().mapToLong(Span::from).min().orElseThrow(),
                group.stream().mapToLong(Span::to).max().orElseThrow()));
    List<Value> metas =
        group.stream().map(span -> new Key(span.meta())).distinct().map(Key::value).toList();
    if (definition.metaField().isEmpty() || !metas.stream().allMatch(Slice::narrows)) {
      return Stream.of(times);
    }
    return IntStream.iterate(0, i -> i < metas.size(), i -> i + MAX_METAS)
        .mapToObj(i -> metas.subList(i, Math.min(metas.size(), i + MAX_METAS)))
        .map(some -> Bsons.with(times, definition.metaField(), doc("$in", some)));
  }

  /** A slice that has all measurements of these ascending times. */
  static Slice around(String timeField, long[] times) {
    int step = Math.ceilDiv(times.length, MAX_FILTERS);
    return new Slice(
        IntStream.iterate(0, i -> i < times.length, i -> i + step)
            .mapToObj(i -> between(times[i], times[Math.min(times.length, i + step) - 1]))
            .map(bounds -> doc(timeField, bounds))
            .toList());
  }

  private static boolean narrows(Value meta) {
    return canName(meta) && !meta.isNullish() && meta.length() <= MAX_META_BYTES;
  }

  /** Whether a filter can hold a value that then stands for itself. */
  static boolean canName(Value value) {
    return value.type() != BsonTypes.UNDEFINED
        && value.type() != BsonTypes.REGEX
        && !(value.isDocument()
            && !value.doc().isEmpty()
            && value.doc().firstName().startsWith("$"));
  }

  /** The options with which a {@link Pair} reads it from a server, in one request. */
  Doc request(CollectionDefinition definition, Server server) {
    List<Doc> exact = filters.stream().map(each -> exact(each, definition, server)).toList();
    if (exact.size() == 1) {
      return Pair.matching(exact.getFirst());
    }
    // an $or would read all that lies between its times
    List<Doc> stages = new ArrayList<>(List.of(doc("$match", exact.getFirst())));
    for (Doc filter : exact.subList(1, exact.size())) {
      List<Doc> match = List.of(doc("$match", filter));
      stages.add(doc("$unionWith", doc("coll", definition.name().collection(), "pipeline", match)));
    }
    return doc("pipeline", stages, "cursor", Doc.EMPTY);
  }

  /** A filter in the form in which a server finds all that it matches. */
  static Doc exact(Doc filter, CollectionDefinition definition, Server server) {
    String time = definition.timeField();
    long from = number(filter, time, "$gte");
    long to = number(filter, time, "$lte");
    if (server.isTapdb() || (from >= EARLIEST && to < LATEST)) {
      return filter;
    }
    Doc millis = doc("$toLong", "$" + time);
    List<Doc> bounds =
        List.of(doc("$gte", List.of(millis, from)), doc("$lte", List.of(millis, to)));
    return Bsons.with(filter.without(time), "$expr", doc("$and", bounds));
  }

  /** Its first and last time, in words. */
  public String times(String timeField) {
    return Instant.ofEpochMilli(number(filters.getFirst(), timeField, "$gte"))
        + " to "
        + Instant.ofEpochMilli(number(filters.getLast(), timeField, "$lte"));
  }
}
