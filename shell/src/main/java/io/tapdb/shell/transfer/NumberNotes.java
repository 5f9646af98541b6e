// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.transfer.ColumnSurvey.Cell;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** What an import says about the figures of a table: one note for each kind, or why it stops. */
final class NumberNotes {
  /** What is worth knowing about a column. */
  enum Note {
    /** It has a decimal comma. */
    COMMA,
    /** It has a decimal point, but not plainly so. */
    POINT,
    /** Its numbers are read as text, because of its codes. */
    CODES,
    /** It has text that may be numbers. */
    TEXT,
    /** It has figures that no decimal mark makes numbers. */
    STRAY,
    /** It has dates, which stay text. */
    DATES
  }

  private final Map<Note, List<Cell>> examples = new EnumMap<>(Note.class);

  /** Notes the column of a cell; does nothing without a cell. */
  void add(Note note, Cell example) {
    if (example != null) {
      examples.computeIfAbsent(note, first -> new ArrayList<>()).add(example);
    }
  }

  List<String> lines() {
    return examples.entrySet().stream().map(each -> line(each.getKey(), each.getValue())).toList();
  }

  private static String line(Note note, List<Cell> cells) {
    Cell cell = cells.getFirst();
    String columns =
        cells.stream().map(each -> "'" + each.column() + "'").collect(Collectors.joining(", "));
    return switch (note) {
      case COMMA -> read(columns, "comma", cell, Notation.COMMA);
      case POINT -> read(columns, "point", cell, Notation.POINT);
      case CODES ->
          String.format(
              Locale.ROOT,
              "all figures in %s are stored as text, because of codes such as %s; %s reads numbers",
              columns,
              cell,
              decimal(cell));
      case TEXT ->
          String.format(
              Locale.ROOT,
              "figures in %s are stored as text, such as %s; %s reads them as numbers",
              columns,
              cell,
              decimal(cell));
      case STRAY ->
          String.format(
              Locale.ROOT, "some figures in %s are stored as text, such as %s", columns, cell);
      case DATES ->
          String.format(
              Locale.ROOT,
              "dates in %s are stored as text, such as %s; an update with $toDate converts them, and"
                  + " --time-field does for a time series",
              columns,
              cell);
    };
  }

  private static String read(String columns, String mark, Cell cell, Notation notation) {
    return String.format(
        Locale.ROOT,
        "numbers in %s are read with a decimal %s, so %s is %s; --decimal or --text changes that",
        columns,
        mark,
        cell,
        valueOf(cell, notation));
  }

  /**
   * The refusal of a cell such as 1.250.
   *
   * @param isOfTable whether the mark is unknown for the whole table
   */
  static IllegalArgumentException eitherMark(Cell cell, boolean isOfTable) {
    return refusal(
        cell,
        String.format(
            Locale.ROOT,
            ", which is %s with a decimal comma and %s with a decimal point",
            valueOf(cell, Notation.COMMA),
            valueOf(cell, Notation.POINT)),
        isOfTable ? "--decimal , or --decimal ." : decimal(cell));
  }

  /** The refusal of a column with 4.50 and 4,50. */
  static IllegalArgumentException bothMarks(Cell point, Cell comma) {
    return refusal(point, " but " + comma + ", which need different decimal marks", decimal(point));
  }

  /** The refusal of a column of numbers with a cell that suggests that all are codes. */
  static IllegalArgumentException numbersOrCodes(Cell code) {
    return refusal(code, ", so its other figures may be codes or numbers", decimal(code));
  }

  private static IllegalArgumentException refusal(Cell cell, String why, String options) {
    return new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "column '%s' has %s%s; %s settles it, and --text %s keeps the column as text",
            cell.column(),
            cell,
            why,
            options,
            argument(cell.column())));
  }

  private static String valueOf(Cell cell, Notation notation) {
    String json = notation.toJson(cell.text());
    return json.matches(".*\\.\\d+") ? json.replaceFirst("\\.?0*$", "") : json;
  }

  private static String decimal(Cell cell) {
    return String.format(
        Locale.ROOT,
        "--decimal %s or --decimal %s",
        argument(cell.column() + "=,"),
        argument(cell.column() + "=."));
  }

  /** A word as it is typed in a shell. */
  private static String argument(String word) {
    return word.matches("[-\\p{L}\\w.,=]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
