// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.transfer.CsvRows.Row;
import io.tapdb.shell.transfer.NumberNotes.Note;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipException;

/**
 * The result of reading a table once before its import. The last row may show what the first one
 * means, so nothing can be stored earlier.
 *
 * @param notations how each column writes numbers
 * @param notes hints for the user about that
 */
record TableSurvey(List<Notation> notations, List<String> notes) {
  /**
   * Reads a table to its end.
   *
   * @param timeField the column that is imported as dates, or null
   * @throws IllegalArgumentException if the notation of a column cannot be known
   */
  static TableSurvey of(Table table, TableOptions options, String timeField) throws IOException {
    Set<String> text = options.text(table.names());
    Map<String, Notation> given = options.decimals(table.names());
    List<ColumnSurvey> columns = table.names().stream().map(ColumnSurvey::new).toList();
    List<ColumnSurvey> open =
        columns.stream()
            .filter(each -> !each.name().isEmpty() && !each.name().equals(timeField))
            .filter(each -> !text.contains(each.name()) && !given.containsKey(each.name()))
            .toList();
    read(table, columns);
    NumberNotes notes = new NumberNotes();
    Notations decision = new Notations(open, table.origin(), options.decimal(), notes);
    Set<ColumnSurvey> isOpen = Set.copyOf(open);
    List<Notation> notations = new ArrayList<>();
    for (ColumnSurvey column : columns) {
      if (isOpen.contains(column)) {
        notations.add(decision.of(column));
        notes.add(Note.DATES, column.firstOfDates());
      } else {
        notations.add(given.getOrDefault(column.name(), Notation.JSON));
      }
    }
    return new TableSurvey(notations, notes.lines());
  }

  private static void read(Table table, List<ColumnSurvey> columns) throws IOException {
    try {
      for (Row row = table.next(); row != null; row = table.next()) {
        for (int i = 0, width = row.width(); i < width; i++) {
          if (row.has(i) && !table.isMarked(row, i)) {
            columns.get(i).add(row.line(), row.cells().get(i));
          }
        }
      }
    } catch (EOFException | ZipException brokenOff) {
      // the import stores the rows up to the same place, and then reports it
    }
  }
}
