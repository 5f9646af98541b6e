// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.regex.Pattern;

/**
 * The apostrophe in front of text that a spreadsheet or an import would take for a formula, a
 * number or another value.
 *
 * <p>Apostrophes that a text begins with do not count in that decision. So {@code =1} becomes
 * {@code '=1}, {@code '=1} becomes {@code ''=1}, {@code 'tis} stays, and each cell has one reading.
 */
final class TextMark {
  private static final char MARK = '\'';

  /** Formulas, also in full-width characters, and Extended JSON. */
  private static final String BEGINNINGS = "=+-@\uff1d\uff0b\uff0d\uff20{[";

  /** Numbers, amounts, dates and times. */
  private static final Pattern FIGURE =
      Pattern.compile("[(.,\\p{Sc} ]*+[0-9][-+0-9.,:/ %)eE\\p{Sc}]*+");

  private TextMark() {}

  /** The cell for a text. */
  static String add(String text) {
    return isMisread(body(text)) ? MARK + text : text;
  }

  /** The text of a cell. */
  static String remove(String cell) {
    return begins(cell) && isMisread(body(cell)) ? cell.substring(1) : cell;
  }

  /** The cell for the name of a column. */
  static String addToName(String name) {
    return isMisreadName(body(name)) ? MARK + name : name;
  }

  /** Whether a cell of the header is a name with a mark. */
  static boolean isOnName(String cell) {
    return begins(cell) && isMisreadName(body(cell));
  }

  /** A name as an import reads it if it has no mark. */
  static String trimmed(String name) {
    return name.replace('\u00a0', ' ').strip();
  }

  private static boolean begins(String cell) {
    return !cell.isEmpty() && cell.charAt(0) == MARK;
  }

  private static String body(String text) {
    int begin = 0;
    while (begin < text.length() && text.charAt(begin) == MARK) {
      begin++;
    }
    return text.substring(begin);
  }

  private static boolean isMisreadName(String name) {
    return isMisread(name) || !trimmed(name).equals(name);
  }

  /** Spreadsheets skip white space in front of a formula. */
  private static boolean isMisread(String text) {
    if (text.isEmpty()) {
      return false;
    }
    char first = text.charAt(0);
    return first <= ' '
        || BEGINNINGS.indexOf(first) >= 0
        || CellValue.isBoolean(text)
        || (!Character.isLetter(first) && FIGURE.matcher(text).matches())
        || Figure.of(text) != Figure.WORD;
  }

  /**
   * The number of cells in the first line of a table if it is as an export writes it, and so may
   * have marks: commas between cells in quotes, and CR LF at its end. Otherwise 0.
   */
  static int exportedColumns(String table) {
    int columns = 1;
    boolean isQuoted = false;
    for (int i = 0; i < table.length(); i++) {
      char c = table.charAt(i);
      if (c == '"') {
        isQuoted = !isQuoted;
      } else if (!isQuoted && c == ',') {
        columns++;
      } else if (!isQuoted) {
        return table.startsWith("\"") && table.startsWith("\r\n", i) ? columns : 0;
      }
    }
    // the line goes on beyond the sample
    return columns > 1 && table.startsWith("\"") ? columns : 0;
  }
}
