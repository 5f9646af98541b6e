// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The patterns of dates, times and time zones that a date string without a format may contain.
 *
 * <p>At each position the pattern with the longest match wins, and of equally long ones the first.
 * So {@code 7/4/17}, {@code 4-7-2017} and {@code 4.7.2017} are the 4th of July, and {@code 4.7.17}
 * is a time.
 */
record DateStringPattern(Kind kind, Pattern pattern, Set<String> fields) {
  /** What a pattern matches. */
  enum Kind {
    TIME,
    /** Four digits: a time, or the year if a time has been read already. */
    TIME_OR_YEAR,
    DATE,
    DATE_AND_TIME,
    YEAR,
    MOMENT,
    WEEKDAY,
    /** A word such as {@code noon} or {@code tomorrow}. */
    WORD,
    AMOUNT,
    ZONE
  }

  private static final String FULL_MONTHS =
      "january|february|march|april|may|june|july|august|september|october|november|december";
  private static final String SHORT_MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sept|sep|oct|nov|dec";
  private static final List<String> ROMAN_NUMBERS =
      List.of("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII");
  private static final String ROMAN_MONTHS = "(?-i:VIII|VII|VI|IV|V|IX|III|II|I|XII|XI|X)";

  /** The placeholders of the patterns below, each a named group for one field. */
  private static final Map<String, String> PARTS =
      Map.ofEntries(
          Map.entry("{hour}", "(?<hour>2[0-4]|[01]?[0-9])"),
          Map.entry("{HH}", "(?<hour>2[0-4]|[01][0-9])"),
          Map.entry("{hour12}", "(?<hour>1[0-2]|0?[1-9])"),
          Map.entry("{minute}", "(?<minute>[0-5]?[0-9])"),
          Map.entry("{MM}", "(?<minute>[0-5][0-9])"),
          Map.entry("{second}", "(?<second>60|[0-5]?[0-9])"),
          Map.entry("{SS}", "(?<second>60|[0-5][0-9])"),
          Map.entry("{fraction}", "(?<fraction>[0-9]+)"),
          Map.entry("{half}", "(?<half>[ap])(?:m|\\.m\\.?)(?![a-z])"),
          Map.entry("{year}", "(?<year>[0-9]{1,4})"),
          Map.entry("{yyyy}", "(?<year>[0-9]{4})"),
          Map.entry("{yy}", "(?<year>[0-9]{2})"),
          Map.entry("{month}", "(?<month>1[0-2]|0?[0-9])"),
          Map.entry("{mm}", "(?<month>1[0-2]|0[0-9])"),
          Map.entry("{day}", "(?<day>3[01]|[0-2]?[0-9])(?:st|nd|rd|th)?"),
          Map.entry("{dd}", "(?<day>3[01]|[0-2][0-9])"),
          Map.entry(
              "{name}", "(?<name>" + FULL_MONTHS + "|" + SHORT_MONTHS + "|" + ROMAN_MONTHS + ")"),
          Map.entry("{short}", "(?<name>" + SHORT_MONTHS + ")"),
          Map.entry("{dayOfYear}", "(?<dayOfYear>[0-2][0-9]{2}|3[0-5][0-9]|36[0-6])"),
          Map.entry(
              "{unit}",
              "(?<unit>" + String.join("|", RelativeTime.UNITS.keySet()) + ")s?(?![a-z])"),
          Map.entry("{week}", "(?<week>0[1-9]|[1-4][0-9]|5[0-3])"),
          Map.entry("{dayOfWeek}", "(?<dayOfWeek>[0-7])"));

  static final List<DateStringPattern> ALL =
      List.of(
          form(Kind.TIME, "{hour12}[ \\t]*{half}"),
          form(Kind.TIME, "{hour12}[:.]{MM}[ \\t]*{half}"),
          form(Kind.TIME, "{hour12}[:.]{minute}[:.]{SS}(?:[:.]{fraction})?[ \\t]*{half}"),
          form(Kind.TIME, "t?{hour}[:.]{minute}"),
          form(Kind.TIME, "t?{hour}[:.]{minute}[:.]{second}(?:[.]{fraction})?"),
          form(Kind.TIME, "t{hour}"),
          form(Kind.TIME_OR_YEAR, "t?{HH}{MM}"),
          form(Kind.TIME, "t?{HH}{MM}{SS}"),
          form(Kind.DATE, "{month}/{day}(?:/{year})?"),
          form(Kind.DATE, "{yyyy}/{month}/{day}/?"),
          form(Kind.DATE, "{yyyy}-{mm}-{dd}"),
          form(Kind.DATE, "(?<year>[+-][0-9]{4,8})-{mm}-{dd}"),
          form(Kind.DATE, "{yy}-{mm}-{dd}"),
          form(Kind.DATE, "{yyyy}-{month}"),
          form(Kind.DATE, "{year}-{month}-{day}"),
          form(Kind.DATE, "{day}[ \\t.-]*{name}[ \\t.-]*{year}"),
          form(Kind.DATE, "{day}[.\\t-]{month}[.-]{yyyy}"),
          form(Kind.DATE, "{day}[.\\t]{month}[.]{yy}"),
          form(Kind.DATE, "{name}[ \\t.-]*{yyyy}"),
          form(Kind.DATE, "{yyyy}[ \\t.-]*{name}"),
          form(Kind.DATE, "{name}[ \\t.-]*{day}[,.stndrh\\t ]+{year}"),
          form(Kind.DATE, "{name}[ \\t.-]*{day}[,.stndrh\\t ]*"),
          form(Kind.DATE, "{day}[ \\t.-]*{name}"),
          form(Kind.DATE, "{yyyy}{mm}{dd}"),
          form(Kind.DATE_AND_TIME, "{yyyy}:{mm}:{dd} {HH}:{MM}:{SS}"),
          form(Kind.DATE, "{yyyy}[.]?{dayOfYear}"),
          form(Kind.DATE, "{yyyy}-?W{week}(?:-?{dayOfWeek})?"),
          form(Kind.DATE, "{short}-{dd}-{year}"),
          form(Kind.DATE, "{year}-{short}-{dd}"),
          form(Kind.DATE_AND_TIME, "{day}/{short}/{yyyy}:{HH}:{MM}:{SS}"),
          form(Kind.YEAR, "{yyyy}"),
          form(
              Kind.WEEKDAY,
              "(?<weekday>mon|tue(?:s)?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?"),
          form(Kind.DATE, "{name}"),
          form(
              Kind.DATE_AND_TIME,
              "{name}[ \\t.-]*{day}[,.stndrh\\t ]*{hour12}[:.]{MM}(?:[:.]{SS})?[ \\t]*{half}"),
          form(
              Kind.DATE_AND_TIME,
              "{name}[ \\t.-]*{day}[,.stndrh\\t ]*t?{hour}[:.]{minute}"
                  + "(?:[:.]{second}(?:[.]{fraction})?)?"),
          form(Kind.MOMENT, "@(?<epoch>-?[0-9]{1,12})(?:[.]{fraction})?"),
          form(Kind.WORD, "(?<word>now|noon|midnight|today|tomorrow|yesterday|ago)"),
          form(
              Kind.AMOUNT, "(?:(?<sign>[+-])[ \\t]*)?(?<![0-9])(?<count>[0-9]{1,10})[ \\t]*{unit}"),
          // "next week" is no amount for MongoDB, but a Monday
          form(Kind.AMOUNT, "(?<count>next|last|previous|this)[ \\t]+(?!week){unit}"),
          form(Kind.ZONE, "(?:GMT)?(?<offset>[+-](?:2[0-4]|[01]?[0-9]):?(?:[0-5]?[0-9])?)"),
          form(Kind.ZONE, "[(]?(?<zone>[a-z]+(?:[_/-][a-z]+)*)[)]?"));

  private static DateStringPattern form(Kind kind, String template) {
    String pattern = template;
    for (Map.Entry<String, String> part : PARTS.entrySet()) {
      pattern = pattern.replace(part.getKey(), part.getValue());
    }
    Set<String> fields = new HashSet<>();
    Matcher group = Pattern.compile("\\(\\?<([a-zA-Z]+)>").matcher(pattern);
    while (group.find()) {
      fields.add(group.group(1));
    }
    return new DateStringPattern(
        kind, Pattern.compile(pattern, Pattern.CASE_INSENSITIVE), Set.copyOf(fields));
  }

  /** A match in a date string. */
  record Found(Kind kind, Matcher match, Set<String> fields) {
    /** The text of a field, or null when the pattern does not have it. */
    String text(String field) {
      return fields.contains(field) ? match.group(field) : null;
    }

    int end() {
      return match.end();
    }
  }

  /** The longest match at this position, or null. */
  static Found longestAt(String text, int from) {
    Found longest = null;
    for (DateStringPattern form : ALL) {
      Matcher match = form.pattern.matcher(text).region(from, text.length());
      match.useTransparentBounds(true);
      if (match.lookingAt() && (longest == null || match.end() > longest.end())) {
        longest = new Found(form.kind, match, form.fields);
      }
    }
    return longest;
  }

  /** The number of a month from its full, short or Roman name. */
  static int month(String name) {
    int roman = ROMAN_NUMBERS.indexOf(name);
    String start = name.substring(0, Math.min(3, name.length())).toLowerCase(Locale.ROOT);
    return roman >= 0 ? roman + 1 : "janfebmaraprmayjunjulaugsepoctnovdec".indexOf(start) / 3 + 1;
  }
}
