// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.shell.load.Batches;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Cursor;
import io.tapdb.tools.migrate.side.Key;
import io.tapdb.tools.migrate.side.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.bson.types.ObjectId;

/**
 * Deletes measurements from MongoDB before 7.0, which can only delete whole buckets. It closes the
 * buckets that have them, inserts their other measurements again, and then deletes the buckets.
 *
 * <p>No transaction can write a time series. In this order an interruption loses nothing: it leaves
 * duplicates together with the unwanted measurements, and the repetition removes both.
 */
final class BucketRewrite {
  /** The limits of a group of buckets, which is unpacked in memory. */
  private static final int GROUP_BUCKETS = 32;

  private static final int GROUP_BYTES = 1 << 20;

  /** A bucket spans at most a year, so one with a later time has begun after 1970. */
  private static final long YEAR_MILLIS = 366 * 86_400_000L;

  private record Bucket(Key id, Slice.Span span, int bytes) {}

  private final Pair pair;
  private final Namespace buckets;
  private final String timeField;
  private final String metaField;

  /** The checksums of the measurements to delete. */
  private final Set<Long> unwanted = new HashSet<>();

  /** Their times, by the checksum of their series. */
  private final Map<Long, NavigableSet<Long>> times = new HashMap<>();

  private final LongSummaryStatistics bounds = new LongSummaryStatistics();

  BucketRewrite(Pair pair) {
    this.pair = pair;
    buckets = pair.name().buckets();
    timeField = pair.definition().timeField();
    metaField = pair.definition().metaField();
  }

  /** Notes a measurement that only the target has. */
  void add(Doc measurement) {
    Tally.Print print = print(measurement);
    Value meta = metaField.isEmpty() ? Value.MISSING : measurement.get(metaField);
    unwanted.add(print.content());
    times.computeIfAbsent(series(meta), any -> new TreeSet<>()).add(print.time());
    bounds.accept(print.time());
  }

  /** Deletes the noted measurements, and returns by how many the target has shrunk. */
  long run(Session session) {
    AtomicLong deleted = new AtomicLong();
    Batches<Bucket> groups =
        new Batches<>(
            GROUP_BUCKETS,
            GROUP_BYTES,
            (group, bytes) -> deleted.addAndGet(rewrite(session, group)));
    affected().forEach(each -> groups.add(each, each.bytes()));
    groups.flush();
    return deleted.get();
  }

  private List<Bucket> affected() {
    Doc outline =
        doc(
            "meta",
            1,
            "from",
            "$control.min." + timeField,
            "to",
            "$control.max." + timeField,
            "bytes",
            doc("$bsonSize", "$$ROOT"));
    List<Bucket> found = new ArrayList<>();
    read(
        overlapping(),
        doc("$project", outline),
        each -> {
          Slice.Span span =
              new Slice.Span(each.get("meta").detached(), number(each, "from"), number(each, "to"));
          NavigableSet<Long> ofSeries = times.get(series(span.meta()));
          Long last = ofSeries == null ? null : ofSeries.floor(span.to());
          if (last != null && last >= span.from()) {
            found.add(new Bucket(Key.of(each), span, (int) number(each, "bytes")));
          }
        });
    found.sort(Comparator.comparingLong(each -> each.span().from()));
    return found;
  }

  /** The {@code _id} of a bucket begins with its time, so expiry reads only the oldest buckets. */
  private Doc overlapping() {
    Doc filter =
        doc(
            "control.min." + timeField,
            doc("$lte", Value.date(bounds.getMax())),
            "control.max." + timeField,
            doc("$gte", Value.date(bounds.getMin())));
    long endSeconds = bounds.getMax() / 1000 + 1;
    if (bounds.getMin() < YEAR_MILLIS || endSeconds > Integer.MAX_VALUE) {
      return filter;
    }
    ObjectId end = new ObjectId(ByteBuffer.allocate(12).putInt((int) endSeconds).array());
    return Bsons.with(filter, "_id", doc("$lt", Value.of(end)));
  }

  private long rewrite(Session session, List<Bucket> group) {
    Doc ids = doc("_id", doc("$in", group.stream().map(each -> each.id().value()).toList()));
    // an open bucket would take the measurements that are inserted again
    session.update(
        buckets,
        List.of(doc("q", ids, "u", doc("$set", doc("control.closed", true)), "multi", true)));
    List<Doc> held = new ArrayList<>();
    Doc fields = doc("timeField", timeField, "metaField", metaField.isEmpty() ? null : metaField);
    read(ids, doc("$_unpackBucket", fields), held::add);

    Survivors survivors = new Survivors(held.stream().map(this::print).toList(), unwanted);
    Slice around =
        new Slice(
            Slice.filters(pair.definition(), group.stream().map(Bucket::span).toList()).toList());
    pair.readOrigin(
        around.request(pair.definition(), pair.origin().server()),
        each -> survivors.atOrigin(print(each)));
    pair.readTarget(
        around.request(pair.definition(), pair.target().server()),
        each -> survivors.atTarget(print(each)));
    List<Doc> kept = held.stream().filter(each -> survivors.keeps(print(each))).toList();

    session.insert(pair.name(), kept);
    session.delete(buckets, List.of(ids));
    return (long) held.size() - kept.size();
  }

  private void read(Doc filter, Doc stage, Consumer<Doc> reader) {
    Doc command =
        doc("aggregate", buckets.collection(), "pipeline", List.of(doc("$match", filter), stage));
    new Cursor(pair.target().patientSession(), buckets.database(), command).drain(reader);
  }

  private static long series(Value meta) {
    return Bsons.checksum(doc("", meta));
  }

  private Tally.Print print(Doc measurement) {
    return Tally.Print.of(measurement, timeField, metaField);
  }
}
