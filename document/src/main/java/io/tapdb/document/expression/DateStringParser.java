// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.TapdbException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;

/** Parses a date string without a format, pattern by pattern. */
final class DateStringParser {
  private static final String BETWEEN = " .,\t\n\0\u00a0\u202f";
  private static final int NONE = Integer.MIN_VALUE;

  /**
   * The parsed date.
   *
   * @param zone null when the string does not name one
   */
  record Reading(LocalDateTime time, Zone zone) {}

  private final String text;
  private int year = NONE;
  private int month = NONE;
  private int day = NONE;
  private boolean hasDate;
  private boolean isRelative;
  private LocalTime time;
  private DayOfWeek weekday;
  private Zone zone;
  private RelativeTime relative = RelativeTime.NONE;

  private DateStringParser(String text) {
    this.text = text;
  }

  /** Parses a date string, or fails with what is wrong in it. */
  static Reading read(String text) {
    try {
      return new DateStringParser(text.replaceAll("^\\s+|\\s+$", "")).read();
    } catch (DateTimeException noSuchDate) {
      throw refused(text, "no such date or time");
    }
  }

  private Reading read() {
    int at = 0;
    while (at < text.length()) {
      if (BETWEEN.indexOf(text.charAt(at)) >= 0) {
        at++;
        continue;
      }
      DateStringPattern.Found found = DateStringPattern.longestAt(text, at);
      if (found == null) {
        throw refused(text, "unexpected character at " + at);
      }
      take(found);
      at = found.end();
    }
    if (year == NONE || month == NONE || day == NONE) {
      throw DateStrings.notADate(text);
    }
    LocalDate date = LocalDate.of(year, month, day);
    if (weekday != null && isRelative) {
      throw refused(text, "a day of the week cannot be combined with a relative date");
    }
    if (weekday != null) {
      date = date.with(TemporalAdjusters.nextOrSame(weekday));
    }
    LocalDateTime named = date.atTime(time == null ? LocalTime.MIDNIGHT : time);
    return new Reading(relative.addTo(named), zone);
  }

  private void take(DateStringPattern.Found found) {
    switch (found.kind()) {
      case TIME -> takeTime(found);
      case TIME_OR_YEAR -> {
        if (time == null) {
          takeTime(found);
        } else {
          year = number(found, "hour") * 100 + number(found, "minute");
        }
      }
      case DATE -> takeDate(found);
      case DATE_AND_TIME -> {
        takeDate(found);
        takeTime(found);
      }
      case YEAR -> year = number(found, "year");
      case MOMENT -> takeEpochSeconds(found);
      case WEEKDAY -> {
        int first = "montuewedthufrisatsun".indexOf(lower(found.text("weekday")).substring(0, 3));
        weekday = DayOfWeek.of(first / 3 + 1);
        time = null;
      }
      case WORD -> takeWord(lower(found.text("word")));
      case AMOUNT -> takeAmount(found);
      case ZONE -> takeZone(found);
    }
  }

  private static String lower(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  private static int number(DateStringPattern.Found found, String field) {
    String digits = found.text(field);
    return digits == null ? NONE : Integer.parseInt(digits);
  }

  private void takeTime(DateStringPattern.Found found) {
    if (time != null) {
      throw refused(text, "double time specification");
    }
    int hour = number(found, "hour");
    String half = found.text("half");
    if (half != null) {
      hour = hour % 12 + (lower(half).equals("p") ? 12 : 0);
    }
    time =
        LocalTime.of(
            hour,
            Math.max(0, number(found, "minute")),
            Math.max(0, number(found, "second")),
            DateStrings.nanos(found.text("fraction")));
  }

  private void takeDate(DateStringPattern.Found found) {
    if (hasDate) {
      throw refused(text, "double date specification");
    }
    hasDate = true;
    String years = found.text("year");
    if (years != null) {
      year = Integer.parseInt(years);
      if (years.length() < 4 && year < 100) {
        year += year < 70 ? 2000 : 1900;
      }
    }
    if (found.text("dayOfYear") != null) {
      set(LocalDate.ofYearDay(year, number(found, "dayOfYear")));
    } else if (found.text("week") != null) {
      int dayOfWeek = number(found, "dayOfWeek");
      set(
          LocalDate.of(year, 1, 4)
              .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, number(found, "week"))
              .with(ChronoField.DAY_OF_WEEK, 1)
              .plusDays(dayOfWeek == NONE ? 0 : dayOfWeek - 1L));
    } else {
      String name = found.text("name");
      month = name == null ? number(found, "month") : DateStringPattern.month(name);
      day = number(found, "day");
      if (day == NONE && years != null) {
        day = 1;
      }
    }
  }

  private void set(LocalDate date) {
    year = date.getYear();
    month = date.getMonthValue();
    day = date.getDayOfMonth();
  }

  private void takeEpochSeconds(DateStringPattern.Found found) {
    Instant moment =
        Instant.ofEpochSecond(Long.parseLong(found.text("epoch")))
            .plusNanos(DateStrings.nanos(found.text("fraction")));
    LocalDateTime inUtc = moment.atZone(ZoneOffset.UTC).toLocalDateTime();
    set(inUtc.toLocalDate());
    time = inUtc.toLocalTime();
    hasDate = true;
    setZone(Zone.UTC);
  }

  private void takeWord(String word) {
    isRelative |= word.equals("ago");
    switch (word) {
      case "noon" -> time = LocalTime.NOON;
      case "midnight", "today" -> time = null;
      case "tomorrow", "yesterday" -> {
        time = null;
        relative = relative.withDays(word.equals("tomorrow") ? 1 : -1);
      }
      case "ago" -> relative = RelativeTime.NONE.plus(-1, relative);
      default -> {}
    }
  }

  private void takeAmount(DateStringPattern.Found found) {
    isRelative = true;
    long count =
        switch (lower(found.text("count"))) {
          case "next" -> 1;
          case "this" -> 0;
          case "last", "previous" -> -1;
          default -> Long.parseLong(found.text("count"));
        };
    RelativeTime unit = RelativeTime.UNITS.get(lower(found.text("unit")));
    relative = relative.plus("-".equals(found.text("sign")) ? -count : count, unit);
  }

  private void takeZone(DateStringPattern.Found found) {
    String name = found.text("zone");
    Zone named =
        name == null
            ? DateStringZones.offset(found.text("offset"))
            : DateStringZones.byAbbreviation(name);
    if (named == null) {
      throw refused(text, "not a date, time or time zone: '" + name + "'");
    }
    setZone(named);
  }

  private void setZone(Zone named) {
    if (zone != null) {
      throw refused(text, "double time zone specification");
    }
    zone = named;
  }

  private static TapdbException refused(String text, String why) {
    return ValueConversion.failure("Error parsing date string '" + text + "'; " + why);
  }
}
