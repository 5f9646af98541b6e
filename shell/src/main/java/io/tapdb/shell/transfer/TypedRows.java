// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.transfer.CsvRows.Row;
import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Makes documents of the rows of a table whose columns have types. */
final class TypedRows {
  private final Table table;
  private final List<TypedColumn> columns;
  private final Map<String, Notation> marks;
  private final Notation markOfTable;
  private final boolean ignoresBlanks;
  private final ParseGrace grace;

  TypedRows(Table table, TableOptions options) {
    Set<String> text = options.text(table.names());
    this.table = table;
    this.columns =
        table.types().stream()
            .map(column -> text.contains(column.name()) ? column.asText() : column)
            .toList();
    this.marks = options.decimals(table.names());
    this.markOfTable = options.decimal();
    this.ignoresBlanks = options.ignoresBlanks();
    this.grace = options.grace();
  }

  List<TypedColumn> columns() {
    return columns;
  }

  /** The decimal mark that the user has named for a column, or null. */
  Notation markOf(TypedColumn column) {
    return marks.getOrDefault(column.name(), markOfTable);
  }

  /**
   * Reads the row that the table has returned last.
   *
   * @param misfits is told line, column and cause of each cell that does not fit its type
   * @return null if such a cell rules the row out
   */
  Entry read(Row row, Consumer<String> misfits) {
    if (row.problem() != null) {
      return Entry.rejected(row.line(), row.problem());
    }
    BsonDocument document = new BsonDocument();
    int bytes = 0;
    for (int i = 0; i < Math.min(columns.size(), row.cells().size()); i++) {
      TypedColumn column = columns.get(i);
      String cell = cellOf(row, i);
      if (cell.isEmpty() && (ignoresBlanks || column.name().isEmpty())) {
        continue;
      }
      String problem = table.problemOf(cell, i);
      if (problem == null) {
        BsonValue value = valueOf(cell, row.line(), i, misfits);
        if (value != null) {
          problem = CsvSource.put(document, column.name(), value);
        } else if (grace != ParseGrace.SKIP_FIELD) {
          return null;
        }
      }
      if (problem != null) {
        return Entry.rejected(row.line(), problem);
      }
      bytes += cell.length() + column.name().length() + CsvSource.ROUGH_BYTES_OF_VALUE;
    }
    return Entry.of(row.line(), document, bytes);
  }

  private String cellOf(Row row, int index) {
    if (!row.has(index)) {
      return "";
    }
    String cell = row.cells().get(index);
    return table.isMarked(row, index) ? TextMark.remove(cell) : cell;
  }

  /** The value of a cell, or null if it has none. */
  private BsonValue valueOf(String cell, long line, int index, Consumer<String> misfits) {
    TypedColumn column = columns.get(index);
    try {
      return column.read(cell, markOf(column));
    } catch (Misfit misfit) {
      misfits.accept(
          String.format(
              Locale.ROOT,
              "line %d, column %d (%s): %s does not fit %s(%s): %s",
              line,
              index + 1,
              column.name(),
              Misfit.quoted(cell),
              column.type(),
              column.argument(),
              cause(column, cell, misfit)));
      return grace == ParseGrace.AUTO_CAST ? TypedColumn.auto(cell, markOf(column)) : null;
    }
  }

  /** Names the option that helps, if there is one. */
  private String cause(TypedColumn column, String cell, Misfit misfit) {
    if (cell.isEmpty()) {
      return "it is empty; --ignoreBlanks leaves such fields out";
    }
    if (cell.equals(column.name())) {
      return "it is the name of the column; --skip-lines 1 passes over a header line";
    }
    if (markOf(column) == null && column.takesNumbers()) {
      boolean withComma = fits(column, cell, Notation.COMMA);
      boolean withPoint = fits(column, cell, Notation.POINT);
      if (withComma || withPoint) {
        return misfit.getMessage()
            + (withComma ? "; --decimal , reads it with a decimal comma" : "")
            + (withPoint ? "; --decimal . reads it with a decimal point" : "");
      }
    }
    return misfit.getMessage();
  }

  private static boolean fits(TypedColumn column, String cell, Notation mark) {
    try {
      return column.read(cell, mark).isNumber();
    } catch (Misfit again) {
      return false;
    }
  }
}
