// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.shape.ShapeEntry;
import io.tapdb.replica.shape.Tally;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the executions of one shape have cost, from whichever clients.
 *
 * @param hinted whether an execution has had a hint
 * @param searches they have values, so they go to other members only
 */
record ShapeCost(
    Doc shape,
    long count,
    long micros,
    long maxMicros,
    long keys,
    long documents,
    long returned,
    long latestMillis,
    boolean hinted,
    List<CostlySearch> searches) {

  /** The most work comes first, and then the most time. */
  static final Comparator<ShapeCost> COSTLIEST_FIRST =
      Comparator.comparingLong(ShapeCost::work).thenComparingLong(ShapeCost::micros).reversed();

  private static final long NANOS_PER_MILLI = 1_000_000;

  static ShapeCost of(ShapeEntry.Snapshot entry, long nowMillis, long nowNanos) {
    Tally tally = entry.tally();
    return new ShapeCost(
        entry.key().shape(),
        tally.count(),
        tally.sum(Tally.Metric.MICROS),
        tally.max(Tally.Metric.MICROS),
        tally.sum(Tally.Metric.KEYS),
        tally.sum(Tally.Metric.DOCUMENTS),
        tally.sum(Tally.Metric.RETURNED),
        nowMillis - (nowNanos - tally.latestNanos()) / NANOS_PER_MILLI,
        entry.key().hasHint(),
        entry.searches());
  }

  /** One for each shape among some, the costliest first. */
  static List<ShapeCost> summed(Stream<ShapeCost> costs) {
    Map<ByteBuffer, ShapeCost> byShape = new LinkedHashMap<>();
    costs.forEach(
        cost -> {
          Doc shape = cost.shape;
          byShape.merge(
              ByteBuffer.wrap(shape.bytes(), shape.offset(), shape.length()),
              cost,
              ShapeCost::plus);
        });
    return byShape.values().stream().sorted(COSTLIEST_FIRST).toList();
  }

  private ShapeCost plus(ShapeCost other) {
    List<CostlySearch> all = searches;
    for (CostlySearch search : other.searches) {
      all = search.addedTo(all);
    }
    return new ShapeCost(
        shape,
        count + other.count,
        micros + other.micros,
        Math.max(maxMicros, other.maxMicros),
        keys + other.keys,
        documents + other.documents,
        returned + other.returned,
        Math.max(latestMillis, other.latestMillis),
        hinted || other.hinted,
        all);
  }

  long work() {
    return keys + documents;
  }

  /** Writes what a client may see of it. */
  DocWriter write(DocWriter into) {
    return into.put("queryShape", shape)
        .put("execCount", count)
        .put("totalExecMicros", micros)
        .put("maxExecMicros", maxMicros)
        .put("keysExamined", keys)
        .put("docsExamined", documents)
        .put("docsReturned", returned)
        .put("work", work())
        .putDate("latestSeenTimestamp", latestMillis);
  }

  /** All of it, for another member. */
  Doc encode() {
    DocWriter row = write(new DocWriter()).put("hinted", hinted).openArray("searches");
    for (CostlySearch search : searches) {
      row.addOpen()
          .put("kind", search.kind())
          .put("example", search.example())
          .put("waste", search.waste())
          .put("work", search.work())
          .put("found", search.found())
          .close();
    }
    return row.close().build();
  }

  static ShapeCost decode(Doc row) {
    return new ShapeCost(
        row.get("queryShape").doc(),
        row.get("execCount").int64(),
        row.get("totalExecMicros").int64(),
        row.get("maxExecMicros").int64(),
        row.get("keysExamined").int64(),
        row.get("docsExamined").int64(),
        row.get("docsReturned").int64(),
        row.get("latestSeenTimestamp").int64(),
        row.has("hinted") && row.get("hinted").bool(),
        row.get("searches").doc().values(search -> decodeSearch(search.doc())));
  }

  private static CostlySearch decodeSearch(Doc search) {
    return new CostlySearch(
        search.get("kind").int32(),
        search.get("example").doc(),
        search.get("waste").int64(),
        search.get("work").int64(),
        search.get("found").int64());
  }
}
