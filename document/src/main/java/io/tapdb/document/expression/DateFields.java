// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The fields parsed from a date string by the specifiers of a format. */
final class DateFields {
  private static final int MINUTES_PER_HOUR = 60;

  private final String text;
  private final Map<Character, Integer> numbers = new HashMap<>();
  private int at;

  DateFields(String text) {
    this.text = text;
  }

  /** Reads one literal character. */
  void expect(char c) {
    if (at >= text.length() || text.charAt(at) != c) {
      throw DateStrings.notADate(text);
    }
    at++;
  }

  /** Reads the field of a specifier. */
  void read(char specifier) {
    int value =
        switch (specifier) {
          case 'Y', 'G' -> digits(4);
          case 'm', 'd', 'H', 'M', 'S', 'V' -> digits(2);
          case 'j' -> digits(3);
          case 'L' -> thousandths();
          case 'u' -> digits(1);
          case 'b', 'B' -> month();
          case 'z' -> offset();
          case 'Z' -> sign() * digits(4);
          default -> {
            expect('%');
            yield 0;
          }
        };
    char key =
        switch (specifier) {
          case 'b', 'B' -> 'm';
          case 'Z' -> 'z';
          default -> specifier;
        };
    numbers.put(key, value);
  }

  private int digits(int max) {
    int value = 0;
    int from = at;
    while (at < text.length() && at - from < max && Character.digit(text.charAt(at), 10) >= 0) {
      value = value * 10 + Character.digit(text.charAt(at++), 10);
    }
    if (at == from) {
      throw DateStrings.notADate(text);
    }
    return value;
  }

  /** Digits after a decimal point, as milliseconds. */
  private int thousandths() {
    int from = at;
    int value = digits(3);
    for (int i = at - from; i < 3; i++) {
      value *= 10;
    }
    return value;
  }

  private String word() {
    int from = at;
    while (at < text.length() && Character.isLetter(text.charAt(at))) {
      at++;
    }
    return text.substring(from, at);
  }

  private int month() {
    String word = word();
    for (Month month : Month.values()) {
      if (word.equalsIgnoreCase(month.getDisplayName(TextStyle.SHORT, Locale.ENGLISH))
          || word.equalsIgnoreCase(month.getDisplayName(TextStyle.FULL, Locale.ENGLISH))) {
        return month.getValue();
      }
    }
    throw DateStrings.notADate(text);
  }

  private int sign() {
    char c = at < text.length() ? text.charAt(at) : ' ';
    if (c != '+' && c != '-') {
      throw DateStrings.notADate(text);
    }
    at++;
    return c == '-' ? -1 : 1;
  }

  private int offset() {
    if (at < text.length() && Character.isLetter(text.charAt(at))) {
      Zone named = DateStringZones.byAbbreviation(word());
      if (named == null) {
        throw DateStrings.notADate(text);
      }
      return named.shiftSeconds() / 60;
    }
    int sign = sign();
    int hours = digits(2);
    if (at < text.length() && text.charAt(at) == ':') {
      at++;
    }
    return sign * (hours * MINUTES_PER_HOUR + digits(2));
  }

  private int get(char specifier, int otherwise) {
    return numbers.getOrDefault(specifier, otherwise);
  }

  /** The date that the fields give; the whole text must have been read. */
  long millis(Zone zone) {
    if (at < text.length() || !(numbers.containsKey('Y') || numbers.containsKey('G'))) {
      throw DateStrings.notADate(text);
    }
    try {
      LocalTime time = LocalTime.of(get('H', 0), get('M', 0), get('S', 0), get('L', 0) * 1_000_000);
      Zone named = numbers.containsKey('z') ? Zone.ofMinutes(get('z', 0)) : null;
      return DateStrings.millis(text, day().atTime(time), named, zone);
    } catch (DateTimeException noSuchDate) {
      throw DateStrings.notADate(text);
    }
  }

  private LocalDate day() {
    if (numbers.containsKey('G')) {
      return LocalDate.of(2000, 1, 4)
          .with(IsoFields.WEEK_BASED_YEAR, get('G', 0))
          .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, get('V', 1))
          .with(ChronoField.DAY_OF_WEEK, get('u', 1));
    }
    if (numbers.containsKey('j')) {
      return LocalDate.ofYearDay(get('Y', 0), get('j', 1));
    }
    if (!numbers.containsKey('m') || !numbers.containsKey('d')) {
      throw DateStrings.notADate(text);
    }
    return LocalDate.of(get('Y', 0), get('m', 1), get('d', 1));
  }
}
