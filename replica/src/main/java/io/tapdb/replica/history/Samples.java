// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The samples of the last hour, numbered from 1; about 200 KB. Thread-safe. */
final class Samples {
  static final int INTERVAL_MILLIS = 5000;
  static final int KEPT = 3_600_000 / INTERVAL_MILLIS;

  private static final class Sample {
    final long number;
    final long millis;
    final double[] values = new double[Series.ALL.size()];

    Sample(long number, long millis, Map<Series, Double> known) {
      this.number = number;
      this.millis = millis;
      for (int i = 0; i < values.length; i++) {
        values[i] = known.getOrDefault(Series.ALL.get(i), Double.NaN);
      }
    }
  }

  private final List<Sample> kept = new ArrayList<>();
  private long last;

  /** Adds a sample. If the clock was set back, it replaces later ones, so times always ascend. */
  synchronized void add(long millis, Map<Series, Double> values) {
    while (!kept.isEmpty() && kept.getLast().millis >= millis) {
      kept.removeLast();
    }
    if (kept.size() == KEPT) {
      kept.removeFirst();
    }
    kept.add(new Sample(++last, millis, values));
  }

  /** Writes those after a number, as one array for each series. */
  synchronized DocWriter write(long after, DocWriter into) {
    int from = kept.size();
    while (from > 0 && kept.get(from - 1).number > after) {
      from--;
    }
    List<Sample> wanted = kept.subList(from, kept.size());
    into.put("intervalMillis", INTERVAL_MILLIS).put("last", last).openArray("time");
    wanted.forEach(sample -> into.add(Value.of(sample.millis)));
    String group = Series.ALL.getFirst().group;
    into.close().open("series").open(group);
    for (int i = 0; i < Series.ALL.size(); i++) {
      Series series = Series.ALL.get(i);
      if (!series.group.equals(group)) {
        group = series.group;
        into.close().open(group);
      }
      into.openArray(series.field);
      for (Sample sample : wanted) {
        double value = sample.values[i];
        into.add(Double.isFinite(value) ? Value.of(Math.rint(value * 1000) / 1000) : Value.NULL);
      }
      into.close();
    }
    return into.close().close();
  }
}
