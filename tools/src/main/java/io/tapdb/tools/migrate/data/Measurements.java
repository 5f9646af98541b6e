// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.side.Side;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Compares and copies a time series. Measurements have no key, so a slice is compared as a whole
 * and only the difference is written. That can be repeated safely.
 */
public final class Measurements {
  private static final int RANGE_MEASUREMENTS = 50_000;
  private static final int MAX_RANGES = 5000;

  /** A larger slice is compared in shares, by checksum, and read once for each. */
  private static final int MAX_TALLIED = 200_000;

  private static final int MAX_DELETES = 10_000;

  private final Pair pair;
  private final String timeField;
  private final String metaField;

  /** The measurements of a pair of time series. */
  public Measurements(Pair pair) {
    this.pair = pair;
    timeField = pair.definition().timeField();
    metaField = pair.definition().metaField();
  }

  /** Divides the time series into spans with about the same number of measurements. */
  public List<Range> ranges() {
    long count =
        pair.aggregate(doc("$count", "n")).stream().mapToLong(each -> number(each, "n")).sum();
    int ranges = (int) Math.min(MAX_RANGES, count / RANGE_MEASUREMENTS);
    if (ranges < 2) {
      return List.of(Range.ALL);
    }
    int step = 8;
    List<Doc> sample =
        pair.aggregate(
            doc("$sample", doc("size", step * ranges)),
            doc("$project", doc("_id", "$" + timeField)),
            doc("$sort", doc("_id", 1)));
    return Range.cutAt(
        IntStream.range(1, sample.size() / step)
            .mapToObj(i -> sample.get(step * i).get("_id").detached())
            .filter(time -> time.int64() >= Slice.EARLIEST && time.int64() < Slice.LATEST)
            .toList());
  }

  /**
   * Makes a slice at the target equal to the origin's.
   *
   * @param inserted is told of each batch
   */
  public void carry(Slice slice, Consumer<List<Doc>> inserted) {
    if (isNew(slice)) {
      insert(slice, each -> true, inserted);
      return;
    }
    Deque<Share> shares = new ArrayDeque<>(List.of(new Share(0, 1)));
    while (!shares.isEmpty()) {
      List<Doc> extra = new ArrayList<>();
      BucketRewrite rewrite = new BucketRewrite(pair);
      Tally missing =
          subtract(
              slice,
              shares.pop(),
              shares,
              each -> {
                if (extra.size() < MAX_DELETES) {
                  extra.add(filterFor(each));
                  rewrite.add(each);
                }
              });
      if (!extra.isEmpty()
          && (delete(extra, rewrite) != extra.size() || extra.size() == MAX_DELETES)) {
        // more are left, or it has hit their twins too, in any share
        shares.clear();
        shares.add(new Share(0, 1));
      } else if (missing.rest().findAny().isPresent()) {
        insert(slice, each -> missing.strikeExactly(print(each)), inserted);
      }
    }
  }

  /** Whether a quick look shows that the target has nothing of a slice. */
  private boolean isNew(Slice slice) {
    if (slice.filters().size() > 1 || slice.filters().getFirst().has("_id")) {
      return false;
    }
    List<Doc> any = new ArrayList<>();
    pair.readTarget(Bsons.with(request(slice, pair.target()), "limit", 1), any::add);
    return any.isEmpty();
  }

  /** The filter for a measurement of the target, and those of the same series, time and id. */
  private Doc filterFor(Doc measurement) {
    long time = number(measurement, timeField);
    Doc filter = doc(timeField, Slice.between(time, time));
    for (String field : metaField.isEmpty() ? List.of("_id") : List.of("_id", metaField)) {
      Value value = measurement.get(field);
      if (Slice.canName(value)) {
        filter =
            Bsons.with(
                filter, field, value.isMissing() ? doc("$exists", false) : doc("$eq", value));
      }
    }
    return Slice.exact(filter, pair.definition(), pair.target().server());
  }

  /**
   * Compares a slice.
   *
   * @param count is raised for each measurement of the origin
   * @return a slice of the times at which measurements differ
   */
  public Optional<Slice> compare(Slice slice, AtomicLong count) {
    LongStream.Builder times = LongStream.builder();
    Deque<Share> shares = new ArrayDeque<>(List.of(new Share(0, 1)));
    while (!shares.isEmpty()) {
      Tally missing =
          subtract(slice, shares.pop(), shares, each -> times.accept(number(each, timeField)));
      missing.rest().forEach(times);
      count.addAndGet(missing.added());
    }
    long[] sorted = times.build().sorted().distinct().toArray();
    return sorted.length == 0 ? Optional.empty() : Optional.of(Slice.around(timeField, sorted));
  }

  private Doc request(Slice slice, Side side) {
    return slice.request(pair.definition(), side.server());
  }

  void readTarget(Slice slice, Consumer<Doc> reader) {
    pair.readTarget(request(slice, pair.target()), reader);
  }

  /** The measurements whose checksums leave a remainder. */
  private record Share(long remainder, long divisor) {
    boolean has(Tally.Print print) {
      return Math.floorMod(print.content(), divisor) == remainder;
    }
  }

  /**
   * What only the origin has of a share; nothing if the slice is too large and is divided instead.
   */
  private Tally subtract(Slice slice, Share share, Deque<Share> later, Consumer<Doc> extra) {
    Tally tally = new Tally();
    AtomicLong count = new AtomicLong();
    pair.readOrigin(
        request(slice, pair.origin()),
        each -> {
          if (share.divisor() > 1 || count.incrementAndGet() <= MAX_TALLIED) {
            Tally.Print print = print(each);
            if (share.has(print)) {
              tally.add(print);
            }
          }
        });
    if (count.get() > MAX_TALLIED) {
      long divisor = count.get() / MAX_TALLIED + 1;
      for (long i = 0; i < divisor; i++) {
        later.add(new Share(i, divisor));
      }
      return new Tally();
    }
    readTarget(
        slice,
        each -> {
          Tally.Print print = print(each);
          if (share.has(print) && !tally.strike(print)) {
            extra.accept(each);
          }
        });
    return tally;
  }

  private Tally.Print print(Doc measurement) {
    return Tally.Print.of(measurement, timeField, metaField);
  }

  private void insert(Slice slice, Predicate<Doc> chosen, Consumer<List<Doc>> inserted) {
    try (Session session = pair.target().session()) {
      pair.readBatches(
          request(slice, pair.origin()),
          batch -> {
            List<Doc> missing = batch.stream().filter(chosen).toList();
            session.insert(pair.name(), missing);
            inserted.accept(missing);
          });
    }
  }

  private long delete(List<Doc> filters, BucketRewrite rewrite) {
    try (Session session = pair.target().patientSession()) {
      long deleted =
          pair.target().server().deletesMeasurements()
              ? session.delete(pair.name(), filters)
              : rewrite.run(session);
      if (deleted == 0) {
        throw Failure.lasting(
            "the target does not find the measurements to delete; if that lasts, use tapdb migrate run --recopy "
                + pair.name());
      }
      return deleted;
    }
  }
}
