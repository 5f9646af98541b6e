// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.shape.ShapeEntry;
import io.tapdb.replica.shape.ShapeTotals;
import io.tapdb.replica.shape.Tally;
import io.tapdb.replica.shape.TimeWindow;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the executions of one shape have cost, from whichever clients.
 *
 * @param totals of all executions
 * @param listed those that the {@link Listing} counts
 * @param hinted whether an execution has had a hint
 * @param searches they have values, so they go to other members only
 */
record ShapeCost(
    Doc shape,
    ShapeTotals totals,
    ShapeUse listed,
    long latestMillis,
    boolean hinted,
    List<CostlySearch> searches) {

  /** The most work comes first, and then the most time. */
  static final Comparator<ShapeCost> COSTLIEST_FIRST =
      Comparator.comparingLong(ShapeCost::work)
          .thenComparingLong(cost -> cost.totals.micros())
          .reversed();

  private static final long NANOS_PER_MILLI = 1_000_000;

  static ShapeCost of(ShapeEntry.Snapshot entry, TimeWindow window, long nowMillis, long nowNanos) {
    Tally tally = entry.tally();
    return new ShapeCost(
        entry.key().shape(),
        tally.totals(),
        ShapeUse.of(
            window == null ? tally.totals() : entry.within(window, nowNanos),
            entry.key().appName(),
            entry.plan()),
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
        totals.plus(other.totals),
        latestMillis >= other.latestMillis ? listed.plus(other.listed) : other.listed.plus(listed),
        Math.max(latestMillis, other.latestMillis),
        hinted || other.hinted,
        all);
  }

  long work() {
    return totals.work();
  }

  /** Writes what a client may see of it. */
  DocWriter write(DocWriter into) {
    return listed.write(into.put("queryShape", shape)).putDate("latestSeenTimestamp", latestMillis);
  }

  /** All of it, for another member. */
  Doc encode() {
    DocWriter row = totals.write(new DocWriter().put("queryShape", shape));
    listed.write(row.open("listed")).close();
    row.putDate("latestSeenTimestamp", latestMillis).put("hinted", hinted).openArray("searches");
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

  /** A member of version 0.8.0 knows no windows, so only a listing without one counts its row. */
  static ShapeCost decode(Doc row, Listing listing) {
    ShapeUse ofOlder = listing.window() == null ? ShapeUse.read(row) : ShapeUse.NONE;
    return new ShapeCost(
        row.get("queryShape").doc(),
        ShapeTotals.read(row),
        row.has("listed") ? ShapeUse.read(row.get("listed").doc()) : ofOlder,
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
