// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The parts of one date as a cell writes them, and the moment that they mean. */
final class DateParts {
  /** What a piece of a date stands for. */
  enum Part {
    YEAR,
    MONTH,
    MONTH_NAME,
    DAY,
    DAY_OF_YEAR,
    HOUR,
    HOUR_OF_TWELVE,
    AM_PM,
    MINUTE,
    SECOND,
    FRACTION,
    OFFSET,
    ZONE,
    /** Fixed text, or the day of the week. */
    IGNORED
  }

  static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  /** Years of two digits run from 1969 to 2068. */
  private static final int FIRST_SHORT_YEAR = 1969;

  private static final int NOON = 12;

  private final Map<Part, String> texts = new EnumMap<>(Part.class);

  void put(Part part, String text) {
    texts.put(part, text.strip());
  }

  /** Milliseconds since 1970. A missing part has its lowest value, and a missing zone is UTC. */
  long toMillis() throws Misfit {
    LocalTime time =
        LocalTime.of(
            hour(), number(Part.MINUTE, "minute", 0, 59), number(Part.SECOND, "second", 0, 59));
    long seconds = day().toEpochSecond(time, ZoneOffset.UTC) - offsetSeconds();
    String fraction = texts.getOrDefault(Part.FRACTION, "");
    return seconds * 1000
        + (fraction.isEmpty() ? 0 : Integer.parseInt(fraction + "00", 1, 4, /* radix= */ 10));
  }

  private LocalDate day() throws Misfit {
    int year = number(Part.YEAR, "year", 0, 9999);
    if (texts.getOrDefault(Part.YEAR, "").length() == 2) {
      year = FIRST_SHORT_YEAR + Math.floorMod(year - FIRST_SHORT_YEAR, 100);
    }
    int month = month();
    int day = number(Part.DAY, "day", 1, 31);
    if (texts.containsKey(Part.DAY_OF_YEAR)) {
      Year whole = Year.of(year);
      LocalDate date = whole.atDay(number(Part.DAY_OF_YEAR, "day", 1, whole.length()));
      boolean hasMonth = texts.containsKey(Part.MONTH) || texts.containsKey(Part.MONTH_NAME);
      if ((hasMonth && month != date.getMonthValue())
          || (texts.containsKey(Part.DAY) && day != date.getDayOfMonth())) {
        throw new Misfit("its day of the year is " + date);
      }
      return date;
    }
    try {
      return LocalDate.of(year, month, day);
    } catch (DateTimeException beyondMonth) {
      throw new Misfit("month " + month + " of " + year + " has no day " + day);
    }
  }

  private int month() throws Misfit {
    String name = texts.get(Part.MONTH_NAME);
    return name == null
        ? number(Part.MONTH, "month", 1, MONTHS.size())
        : MONTHS.indexOf(name.substring(0, 3).toLowerCase(Locale.ROOT)) + 1;
  }

  private int hour() throws Misfit {
    int hour =
        texts.containsKey(Part.HOUR_OF_TWELVE)
            ? number(Part.HOUR_OF_TWELVE, "hour", 0, NOON)
            : number(Part.HOUR, "hour", 0, 23);
    String half = texts.get(Part.AM_PM);
    return half == null || hour > NOON
        ? hour
        : hour % NOON + (half.equalsIgnoreCase("PM") ? NOON : 0);
  }

  private int number(Part part, String name, int lowest, int highest) throws Misfit {
    int value = texts.containsKey(part) ? Integer.parseInt(texts.get(part)) : lowest;
    if (value < lowest || value > highest) {
      throw new Misfit("the " + name + " must be " + lowest + " to " + highest + ", not " + value);
    }
    return value;
  }

  /** An abbreviation such as CST or IST stands for several zones, so only an offset is trusted. */
  private int offsetSeconds() throws Misfit {
    String offset = texts.get(Part.OFFSET);
    if (offset == null) {
      String zone = texts.getOrDefault(Part.ZONE, "UTC");
      if (!zone.equals("UTC") && !zone.equals("GMT")) {
        throw new Misfit(
            "of the names of time zones, only UTC and GMT are known; others need an offset");
      }
      return 0;
    }
    try {
      return ZoneOffset.of(offset).getTotalSeconds();
    } catch (DateTimeException beyondRange) {
      throw new Misfit("no time zone has the offset " + offset);
    }
  }
}
