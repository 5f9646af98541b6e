// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.filter.Interval;
import io.tapdb.engine.column.SeriesKey;
import io.tapdb.engine.store.KeyRange;
import java.util.List;

/**
 * The series and times that a scan of a time series collection has to read.
 *
 * @param metas ascending ranges of comparable values of the whole meta field; null for all series
 * @param earliest the first time, inclusive
 * @param latest the last time, inclusive
 */
public record SeriesBounds(List<Interval> metas, long earliest, long latest) {
  static final SeriesBounds ALL = new SeriesBounds(null, Long.MIN_VALUE, Long.MAX_VALUE);

  /** Whether they hold at most one series. */
  public boolean isOneSeries() {
    return metas != null && metas.size() < 2 && metas.stream().allMatch(Interval::isPoint);
  }

  public boolean limitsTime() {
    return earliest != Long.MIN_VALUE || latest != Long.MAX_VALUE;
  }

  int ranges() {
    if (earliest > latest) {
      return 0;
    }
    return metas == null ? 1 : metas.size();
  }

  /** A range of keys. If it holds several series, it also holds other times. */
  KeyRange range(int number) {
    if (metas == null) {
      return KeyRange.ALL;
    }
    Interval values = metas.get(number);
    byte[] low = KeyWriter.keyOf(values.low());
    byte[] high = KeyWriter.keyOf(values.high());
    return new KeyRange(
        values.lowInclusive() ? start(low) : past(low, false),
        values.highInclusive() ? end(high) : past(high, true));
  }

  /** The lower bound of the times in a series. */
  byte[] start(byte[] series) {
    return SeriesKey.first(series, earliest);
  }

  /** The upper bound of the times in a series. */
  byte[] end(byte[] series) {
    return latest == Long.MAX_VALUE ? SeriesKey.after(series) : SeriesKey.first(series, latest + 1);
  }

  /** The bound at which a scan in that direction has left a series behind. */
  static byte[] past(byte[] series, boolean backward) {
    return backward ? SeriesKey.first(series, Long.MIN_VALUE) : SeriesKey.after(series);
  }
}
