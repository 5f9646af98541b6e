// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.TapdbException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts dates to strings (ISO 8601), and strings in common date formats to dates. */
final class DateStrings {
  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4})-?(\\d{2})-?(\\d{2})"
              + "(?:[T ]+(\\d{1,2}):?(\\d{2})(?::?(\\d{2})(?:[.,](\\d{1,9}))?)?)?"
              + "\\s*(Z|z|[+-]\\d{2}(?::?\\d{2})?|UTC|GMT)?");
  private static final int LONGEST = 128;

  private DateStrings() {}

  /** The date in UTC, to the millisecond. */
  static String iso(long millis) {
    LocalDateTime date = Zone.UTC.local(millis);
    return String.format(
        Locale.ROOT,
        "%04d-%02d-%02dT%02d:%02d:%02d.%03dZ",
        date.getYear(),
        date.getMonthValue(),
        date.getDayOfMonth(),
        date.getHour(),
        date.getMinute(),
        date.getSecond(),
        date.getNano() / 1_000_000);
  }

  /**
   * Parses a date string.
   *
   * @param zone the time zone of a string that does not name one; a string may name one only if
   *     this is UTC
   */
  static long parse(String text, Zone zone) {
    if (text.length() > LONGEST) {
      throw notADate(text);
    }
    Matcher iso = ISO.matcher(text);
    DateStringParser.Reading reading = iso.matches() ? iso(iso) : DateStringParser.read(text);
    return millis(text, reading.time(), reading.zone(), zone);
  }

  private static DateStringParser.Reading iso(Matcher matcher) {
    try {
      LocalDate day = LocalDate.of(number(matcher, 1), number(matcher, 2), number(matcher, 3));
      LocalTime time =
          LocalTime.of(
              number(matcher, 4), number(matcher, 5), number(matcher, 6), nanos(matcher.group(7)));
      String zone = matcher.group(8);
      return new DateStringParser.Reading(
          day.atTime(time),
          zone == null
              ? null
              : Character.isLetter(zone.charAt(0))
                  ? DateStringZones.byAbbreviation(zone)
                  : DateStringZones.offset(zone));
    } catch (DateTimeException noSuchDate) {
      throw notADate(matcher.group());
    }
  }

  /**
   * The instant of a local time.
   *
   * @param named the time zone in the string, or null
   * @param given the time zone argument; one of the two must be the default
   */
  static long millis(String text, LocalDateTime time, Zone named, Zone given) {
    if (named != null && !given.equals(Zone.UTC)) {
      throw ValueConversion.failure(
          "you cannot pass in a date/time string with time zone information ('"
              + text
              + "') together with a timezone argument");
    }
    try {
      return (named == null ? given : named).date(time);
    } catch (ArithmeticException outOfRange) {
      throw notADate(text);
    }
  }

  private static int number(Matcher matcher, int group) {
    String digits = matcher.group(group);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  /** The nanoseconds of the digits after a decimal point; 0 for null. */
  static int nanos(String digits) {
    return digits == null ? 0 : Integer.parseInt((digits + "00000000").substring(0, 9));
  }

  static TapdbException notADate(String text) {
    return ValueConversion.failure(
        "an incomplete or malformed date/time string has been found, with elements missing: \""
            + text
            + "\"");
  }
}
