// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;

/** What the cells of one column look like: a few counts and examples, however long it is. */
final class ColumnSurvey {
  /** A kind of cell is common if there is one for this many others. */
  private static final int COMMON = 10;

  /** Text unless there are other numbers around: an IP address, +49, or a calibre such as .22. */
  private static final Pattern LOOKALIKE =
      Pattern.compile("\\d{1,3}(\\.(1\\d\\d|2[0-4]\\d|25[0-5])){3}|\\+\\d+|[.,]\\d+");

  /** A large number, or that of a telephone or a passport. */
  private static final Pattern LONG_GROUPS =
      Pattern.compile("\\d{3}([. ]\\d{3}){2}|\\d{1,3}([. ]\\d{3}){3,}");

  private static final Pattern THOUSANDS_AND_COMMA = Pattern.compile("\\d\\D\\d{3},\\d");
  private static final Pattern ISO_DATE =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:\\d\\d[-+:.\\dZ]*)?");

  /** An example for a message. */
  record Cell(String column, long line, String text) {
    @Override
    public String toString() {
      return "'" + text + "' in line " + line;
    }
  }

  private static final class Tally {
    private Cell first;
    private long count;
  }

  private final String name;
  private final Map<Figure, Tally> tallies = new EnumMap<>(Figure.class);
  private final Map<Figure, Cell> amounts = new EnumMap<>(Figure.class);
  private long numbers;
  private long lookalikes;
  private long longGroups;
  private long words;
  private int lastWord;
  private boolean hasWholeAboveZero;
  private boolean hasThousandsAndComma;
  private Cell notJson;
  private Cell padded;
  private Cell date;
  private boolean hasOtherThanDates;

  /** The lengths of whole numbers and codes, and those of decimal places, as sets of bits. */
  private long lengths;

  private long places;

  ColumnSurvey(String name) {
    this.name = name;
  }

  void add(long line, String cell) {
    if (cell.isEmpty()) {
      return;
    }
    Figure figure = Figure.of(cell);
    Tally tally = tallies.computeIfAbsent(figure, unseen -> new Tally());
    tally.count++;
    if (tally.first == null && figure != Figure.WORD) {
      tally.first = new Cell(name, line, cell);
    }
    if (figure == Figure.WHOLE || figure == Figure.CODE) {
      lengths |= 1L << cell.length();
    }
    if (figure.isNumber()) {
      addNumber(figure, line, cell);
    } else if (figure != Figure.CODE) {
      addText(figure, line, cell);
    }
  }

  private void addNumber(Figure figure, long line, String cell) {
    numbers++;
    hasWholeAboveZero |= figure == Figure.WHOLE && !cell.equals("0");
    if (!CellValue.isNumber(cell)) {
      notJson = notJson == null ? new Cell(name, line, cell) : notJson;
      if (LOOKALIKE.matcher(cell).matches()) {
        lookalikes++;
      } else if (LONG_GROUPS.matcher(cell).matches()) {
        longGroups++;
      }
      noteThousands(figure, cell);
      return;
    }
    if (figure == Figure.POINT) {
      int decimals = cell.length() - cell.indexOf('.') - 1;
      places |= 1L << decimals;
      if (padded == null && decimals > 1 && cell.endsWith("0")) {
        padded = new Cell(name, line, cell);
      }
    }
  }

  private void noteThousands(Figure figure, String number) {
    if (figure == Figure.COMMA && !hasThousandsAndComma) {
      hasThousandsAndComma = THOUSANDS_AND_COMMA.matcher(number).find();
    }
  }

  private void addText(Figure figure, long line, String cell) {
    // a repeated "n/a" does not make a column one of words
    if (words == 0 || cell.hashCode() != lastWord) {
      words++;
    }
    lastWord = cell.hashCode();
    if (figure == Figure.AMOUNT) {
      String number = Figure.withoutUnit(cell);
      Figure inner = Figure.of(number);
      amounts.computeIfAbsent(inner, unseen -> new Cell(name, line, cell));
      noteThousands(inner, number);
    }
    if (!hasOtherThanDates) {
      if (Notation.mayBeFigure(cell) && ISO_DATE.matcher(cell).matches()) {
        date = date == null ? new Cell(name, line, cell) : date;
      } else {
        hasOtherThanDates = true;
      }
    }
  }

  String name() {
    return name;
  }

  /** The first cell of a kind, or null. */
  Cell first(Figure figure) {
    return has(figure) ? tallies.get(figure).first : null;
  }

  boolean has(Figure figure) {
    return tallies.containsKey(figure);
  }

  /** Whether there are too many such cells among its numbers for slips. */
  boolean isCommon(Figure figure) {
    return has(figure) && count(figure) * COMMON >= numbers;
  }

  private long count(Figure figure) {
    return has(figure) ? tallies.get(figure).count : 0;
  }

  /** The first amount whose number is of a kind, or null. */
  Cell firstAmount(Figure figure) {
    return amounts.get(figure);
  }

  /** The first number that JSON would write differently, or null. */
  Cell firstNotJson() {
    return notJson;
  }

  /** The first cell if all are dates of ISO 8601, or null. */
  Cell firstOfDates() {
    return hasOtherThanDates || numbers > 0 ? null : date;
  }

  /** A cell such as 1.10 beside one such as 1.9, as no format of numbers writes them; or null. */
  Cell firstLikeVersion() {
    return Long.bitCount(places) > 1 ? padded : null;
  }

  boolean hasNumbers() {
    return numbers > 0;
  }

  /** Whether no number has a decimal mark, so that none can be misread. */
  boolean hasOnlyWholeNumbers() {
    return count(Figure.WHOLE) == numbers;
  }

  /** Whether there is a 12, which a program that writes 1.250 for a fraction would make 12.000. */
  boolean hasWholeNumbers() {
    return hasWholeAboveZero;
  }

  /** Whether a cell such as 1.025,75 shows a decimal comma better than 1,2, which may be a list. */
  boolean hasThousandsAndComma() {
    return hasThousandsAndComma;
  }

  /** Whether all that could be numbers are more likely text. */
  boolean hasOnlyLookalikes() {
    return lookalikes == numbers;
  }

  /** Whether all that could be numbers may as well be those of telephones or passports. */
  boolean hasOnlyLongGroups() {
    return lookalikes + longGroups == numbers;
  }

  /** Whether codes are common, or as long as all its numbers, like postcodes. */
  boolean isOfCodes() {
    boolean isUniform = hasOnlyWholeNumbers() && Long.bitCount(lengths) == 1;
    return isCommon(Figure.CODE) || (isUniform && has(Figure.CODE));
  }

  boolean isOfAmounts() {
    return count(Figure.AMOUNT) > count(Figure.WORD);
  }

  /** Whether it has more words than numbers, or its commas are those of lists. */
  boolean isOfText() {
    long withComma = count(Figure.COMMA) + count(Figure.UNCLEAR_COMMA);
    return words > numbers || (has(Figure.LIST) && count(Figure.LIST) * COMMON >= withComma);
  }
}
