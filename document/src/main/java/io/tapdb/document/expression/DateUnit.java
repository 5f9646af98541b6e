// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import java.time.DayOfWeek;
import java.util.Locale;

/** The time units of date operators. */
enum DateUnit {
  YEAR(12, 0),
  QUARTER(3, 0),
  MONTH(1, 0),
  WEEK(0, 7 * 86_400_000L),
  DAY(0, 86_400_000L),
  HOUR(0, 3_600_000L),
  MINUTE(0, 60_000L),
  SECOND(0, 1000L),
  MILLISECOND(0, 1L);

  private static final int YEARS_OF_ALL_DATES = 584_942_418;

  private final String keyword = name().toLowerCase(Locale.ROOT);
  private final int months;
  private final long millis;

  DateUnit(int months, long millis) {
    this.months = months;
    this.millis = millis;
  }

  static DateUnit of(Value name) {
    if (!name.isString()) {
      throw new TapdbException(
          QueryErrorCode.DATE_UNIT_NOT_STRING,
          "unit must evaluate to a string, found " + BsonTypes.name(name.type()));
    }
    String text = name.string();
    for (DateUnit unit : values()) {
      if (unit.keyword.equals(text)) {
        return unit;
      }
    }
    throw new TapdbException(ErrorCode.FAILED_TO_PARSE, "unknown time unit value: " + text);
  }

  /** The months in one unit, 0 for units that are not a number of months. */
  int months() {
    return months;
  }

  /** The milliseconds in one unit, for units of fixed length. */
  long millis() {
    return millis;
  }

  /**
   * Whether the unit is a number of calendar days, whose length varies with daylight saving time.
   */
  boolean isCalendar() {
    return months > 0 || millis >= DAY.millis;
  }

  /** Whether so many units are longer than the range of dates, counted in years of 365 days. */
  boolean exceedsAllDates(long amount) {
    double years = months > 0 ? months / 12.0 : millis / (365.0 * DAY.millis);
    return Math.abs((double) amount) * years >= YEARS_OF_ALL_DATES;
  }

  /** The first day of the week: Sunday unless given, null for null. Only weeks look at it. */
  DayOfWeek startOfWeek(Value name) {
    if (name == null || this != WEEK) {
      return DayOfWeek.SUNDAY;
    }
    if (name.isNullish()) {
      return null;
    }
    if (!name.isString()) {
      throw new TapdbException(
          QueryErrorCode.START_OF_WEEK_NOT_STRING,
          "startOfWeek must evaluate to a string, found " + BsonTypes.name(name.type()));
    }
    String text = name.string().toUpperCase(Locale.ROOT);
    for (DayOfWeek day : DayOfWeek.values()) {
      if (day.name().equals(text) || day.name().substring(0, 3).equals(text)) {
        return day;
      }
    }
    throw new TapdbException(
        AnyErrorCode.of(5439016), "unknown day of week value: " + name.string());
  }
}
