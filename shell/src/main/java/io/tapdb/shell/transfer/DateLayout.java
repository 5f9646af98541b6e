// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.transfer.DateParts.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonDateTime;
import org.bson.BsonValue;

/**
 * How a column writes dates, by the rules of Go's {@code time.Parse}, which mongoimport uses. Those
 * of {@code DateTimeFormatter} differ in widths, spaces and fractions.
 */
final class DateLayout {
  /** The parts of Go's reference time; all between them is fixed text. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|PM|pm|002|0[1-6]|15|2006|__2|_2(?!006)|[1-5]"
              + "|[-Z]07(?::00:00|0000|:?00)?|[.,](?:0++|9++)(?!\\d)");

  private static final String MONTHS =
      "january|february|march|april|may|june|july|august|september|october|november|december";
  private static final Element ANY_FRACTION = element(Part.FRACTION, "(?:[.,]\\d+)?", "a fraction");

  /**
   * A piece of a layout.
   *
   * @param expected how a message describes it
   */
  private record Element(Part part, Pattern pattern, String expected) {}

  private final List<Element> elements = new ArrayList<>();

  /**
   * Reads a layout.
   *
   * @throws IllegalArgumentException if it has no part of a date, or confuses months and minutes
   */
  DateLayout(DateDialect dialect, String layout) {
    String go = dialect.toGo(layout);
    Matcher reference = REFERENCE.matcher(go);
    int end = 0;
    while (reference.find()) {
      addText(go.substring(end, reference.start()));
      add(elementOf(reference.group()));
      end = reference.end();
    }
    addText(go.substring(end));
    String mistake = mistake();
    if (mistake != null) {
      throw new IllegalArgumentException(
          "its layout " + mistake + "; this type takes one like " + dialect.example());
    }
  }

  /** Seconds may have a fraction, also if the layout shows none. */
  private void add(Element element) {
    if (element.part() == Part.FRACTION) {
      elements.remove(ANY_FRACTION);
    }
    elements.add(element);
    if (element.part() == Part.SECOND) {
      elements.add(ANY_FRACTION);
    }
  }

  /** A space stands for any number of them. */
  private void addText(String text) {
    if (!text.isEmpty()) {
      String pattern =
          Arrays.stream(text.split(" +", -1))
              .map(Pattern::quote)
              .collect(Collectors.joining("(?:\\h+|\\z)"));
      elements.add(element(Part.IGNORED, pattern, Misfit.quoted(text)));
    }
  }

  private static Element elementOf(String reference) {
    return switch (reference) {
      case "2006" -> element(Part.YEAR, "\\d{4}", "a year of four digits");
      case "06" -> element(Part.YEAR, "\\d\\d", "a year of two digits");
      case "01", "1" -> number(Part.MONTH, reference, "a month");
      case "January" -> element(Part.MONTH_NAME, "(?i)" + MONTHS, "a month such as January");
      case "Jan" ->
          element(
              Part.MONTH_NAME, "(?i)" + String.join("|", DateParts.MONTHS), "a month such as Jan");
      case "02", "2" -> number(Part.DAY, reference, "a day");
      case "_2" -> element(Part.DAY, " ?\\d\\d?", "a day");
      case "002" -> element(Part.DAY_OF_YEAR, "\\d{3}", "a day of three digits");
      case "__2" -> element(Part.DAY_OF_YEAR, " {0,2}\\d{1,3}", "a day of the year");
      case "Monday" ->
          element(
              Part.IGNORED, "(?i)(mon|tues|wednes|thurs|fri|satur|sun)day", "a day such as Monday");
      case "Mon" -> element(Part.IGNORED, "(?i)mon|tue|wed|thu|fri|sat|sun", "a day such as Mon");
      case "15" -> number(Part.HOUR, reference, "an hour");
      case "03", "3" -> number(Part.HOUR_OF_TWELVE, reference, "an hour");
      case "PM", "pm" -> element(Part.AM_PM, "(?i)[ap]m", "AM or PM");
      case "04", "4" -> number(Part.MINUTE, reference, "a minute");
      case "05", "5" -> number(Part.SECOND, reference, "a second");
      case "MST" ->
          element(Part.ZONE, "GMT[-+]\\d+|[A-Z][A-Za-z][A-Z]{1,3}|[-+]\\d+", "a time zone");
      default -> reference.contains("07") ? offset(reference) : fraction(reference);
    };
  }

  private static Element number(Part part, String reference, String name) {
    return reference.startsWith("0")
        ? element(part, "\\d\\d", name + " of two digits")
        : element(part, "\\d\\d?", name);
  }

  private static Element offset(String reference) {
    String digits = reference.substring(1);
    String pattern = "[-+]" + digits.replaceAll("\\d", "\\\\d");
    return element(
        Part.OFFSET,
        reference.startsWith("Z") ? "Z|" + pattern : pattern,
        "an offset such as -" + digits);
  }

  private static Element fraction(String reference) {
    int digits = reference.length() - 1;
    return reference.endsWith("9")
        ? ANY_FRACTION
        : element(Part.FRACTION, "[.,]\\d{" + digits + "}", "a fraction such as " + reference);
  }

  private static Element element(Part part, String pattern, String expected) {
    return new Element(part, Pattern.compile(pattern), expected);
  }

  /** With yyyy-mm-dd or HH:MM, most cells would be read, and as wrong dates. */
  private String mistake() {
    if (count(Part.IGNORED) == elements.size()) {
      return "has no part of a date";
    }
    if (count(Part.MONTH) > 1) {
      return "has the month twice";
    }
    boolean lacksMonth = count(Part.MONTH) + count(Part.MONTH_NAME) == 0;
    return lacksMonth && count(Part.YEAR) > 0 && count(Part.DAY) > 0
        ? "has a year and a day, but no month"
        : null;
  }

  private long count(Part part) {
    return elements.stream().filter(element -> element.part() == part).count();
  }

  BsonValue read(String cell) throws Misfit {
    DateParts parts = new DateParts();
    int at = 0;
    for (Element element : elements) {
      Matcher found = element.pattern().matcher(cell).region(at, cell.length());
      if (!found.lookingAt()) {
        String where = at == cell.length() ? "its end" : Misfit.quoted(cell.substring(at));
        throw new Misfit(element.expected() + " is expected at " + where);
      }
      parts.put(element.part(), found.group());
      at = found.end();
    }
    if (at < cell.length()) {
      throw new Misfit("the layout ends before " + Misfit.quoted(cell.substring(at)));
    }
    return new BsonDateTime(parts.toMillis());
  }
}
