// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import java.time.LocalDateTime;
import java.util.Map;

/** The sum of the amounts in a date string, such as {@code +1 week 2 days} or {@code last year}. */
record RelativeTime(long months, long days, long seconds) {
  static final RelativeTime NONE = new RelativeTime(0, 0, 0);

  static final Map<String, RelativeTime> UNITS =
      Map.ofEntries(
          Map.entry("year", new RelativeTime(12, 0, 0)),
          Map.entry("month", new RelativeTime(1, 0, 0)),
          Map.entry("fortnight", new RelativeTime(0, 14, 0)),
          Map.entry("week", new RelativeTime(0, 7, 0)),
          Map.entry("day", new RelativeTime(0, 1, 0)),
          Map.entry("hour", new RelativeTime(0, 0, 3600)),
          Map.entry("minute", new RelativeTime(0, 0, 60)),
          Map.entry("min", new RelativeTime(0, 0, 60)),
          Map.entry("second", new RelativeTime(0, 0, 1)),
          Map.entry("sec", new RelativeTime(0, 0, 1)));

  RelativeTime plus(long count, RelativeTime unit) {
    return new RelativeTime(
        months + count * unit.months, days + count * unit.days, seconds + count * unit.seconds);
  }

  RelativeTime withDays(long count) {
    return new RelativeTime(months, count, seconds);
  }

  /** Adds to a local time; a day that its month lacks runs over into the next. */
  LocalDateTime addTo(LocalDateTime time) {
    return time.withDayOfMonth(1)
        .plusMonths(months)
        .plusDays(time.getDayOfMonth() - 1 + days)
        .plusSeconds(seconds);
  }
}
