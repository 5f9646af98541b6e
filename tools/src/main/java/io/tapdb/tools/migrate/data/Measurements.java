// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Compares and copies a time series. Measurements have no key, so a slice, which is what a filter
 * matches, is compared as a whole and only the difference is written. That can be repeated safely.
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
    timeField = pair.shape().timeField();
    metaField = pair.shape().metaField();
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
            .toList());
  }

  /**
   * Makes a slice at the target equal to the origin's.
   *
   * @param inserted is told of each batch
   */
  public void carry(Doc slice, Consumer<List<Doc>> inserted) {
    List<Doc> any = new ArrayList<>();
    pair.readTarget(doc("filter", slice, "limit", 1), any::add);
    if (any.isEmpty()) {
      insert(slice, each -> true, inserted);
      return;
    }
    Deque<Share> shares = new ArrayDeque<>(List.of(new Share(0, 1)));
    while (!shares.isEmpty()) {
      Share share = shares.pop();
      List<Doc> extra = new ArrayList<>();
      Tally missing =
          subtract(
              slice,
              share,
              shares,
              each -> {
                if (extra.size() < MAX_DELETES) {
                  Doc id = each.has("_id") ? doc("$eq", each.get("_id")) : doc("$exists", false);
                  extra.add(
                      doc(
                          "$and",
                          List.of(
                              doc(timeField, each.get(timeField), "_id", id), sameSeries(each))));
                }
              });
      if (!extra.isEmpty()) {
        delete(extra);
        // that may have hit their twins too, in any share
        shares.clear();
        shares.add(new Share(0, 1));
      } else if (missing.rest().getCount() > 0) {
        insert(slice, each -> missing.strike(print(each)), inserted);
      }
    }
  }

  private Doc sameSeries(Doc measurement) {
    Value meta = measurement.get(metaField);
    return metaField.isEmpty()
        ? Doc.EMPTY
        : doc(metaField, meta.isMissing() ? doc("$exists", false) : doc("$eq", meta));
  }

  /**
   * Compares a slice.
   *
   * @param count is raised for each measurement of the origin
   * @return the slice of the span of time in which measurements differ
   */
  public Optional<Doc> compare(Doc slice, AtomicLong count) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    Deque<Share> shares = new ArrayDeque<>(List.of(new Share(0, 1)));
    while (!shares.isEmpty()) {
      Tally missing =
          subtract(slice, shares.pop(), shares, each -> times.accept(number(each, timeField)));
      times.combine(missing.rest());
      count.addAndGet(missing.added());
    }
    return times.getCount() == 0
        ? Optional.empty()
        : Optional.of(
            Bsons.with(
                slice.without(timeField),
                timeField,
                Slices.between(times.getMin(), times.getMax())));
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
  private Tally subtract(Doc slice, Share share, Deque<Share> later, Consumer<Doc> extra) {
    Tally tally = new Tally();
    AtomicLong count = new AtomicLong();
    pair.readOrigin(
        Pair.matching(slice),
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
    pair.readTarget(
        Pair.matching(slice),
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

  private void insert(Doc slice, Predicate<Doc> chosen, Consumer<List<Doc>> inserted) {
    try (Session session = pair.target().session()) {
      pair.readBatches(
          Pair.matching(slice),
          batch -> {
            List<Doc> missing = batch.stream().filter(chosen).toList();
            session.insert(pair.name(), missing);
            inserted.accept(missing);
          });
    }
  }

  private void delete(List<Doc> filters) {
    try (Session session = pair.target().patientSession()) {
      if (pair.target().server().major() < 7 || session.delete(pair.name(), filters) == 0) {
        throw Failure.lasting(
            "the target cannot delete single measurements; go on with tapdb migrate run --recopy "
                + pair.name());
      }
    }
  }
}
