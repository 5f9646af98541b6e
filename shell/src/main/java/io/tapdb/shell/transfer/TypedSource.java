// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.print.Plural;
import io.tapdb.shell.transfer.CsvRows.Row;
import io.tapdb.shell.transfer.Notations.Origin;
import io.tapdb.shell.transfer.NumberNotes.Note;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.ZipException;

/**
 * Reads a table whose columns have types, and follows {@link ParseGrace} where cells do not fit.
 */
final class TypedSource implements DocumentSource {
  private static final int MAX_SHOWN = 1000;
  private static final String TO_GO_ON = "--parseGrace autoCast, skipField or skipRow goes on";

  private final Table table;
  private final TypedRows rows;
  private final ParseGrace grace;
  private final Consumer<String> notes;
  private long misfits;
  private boolean hasDocuments;

  private TypedSource(Table table, TableOptions options, Consumer<String> notes) {
    this.table = table;
    this.rows = new TypedRows(table, options);
    this.grace = options.grace();
    this.notes = notes;
  }

  /**
   * Checks what the input has kept, so that a refusal comes before anything is dropped or stored,
   * and begins to read it again.
   *
   * @throws IllegalArgumentException if a declaration is invalid, a number is ambiguous, or a cell
   *     stops the import
   */
  static TypedSource open(
      InputFile input,
      Charset encoding,
      TableOptions options,
      Supplier<Progress> progress,
      Consumer<String> notes)
      throws IOException {
    List<String> remarks;
    Progress shown = progress.get();
    try (shown) {
      remarks = check(CsvSource.pass(input, encoding, options, note -> {}), options);
    }
    input.rewind();
    Table table = CsvSource.pass(input, encoding, options, notes);
    remarks.forEach(notes);
    return new TypedSource(table, options, notes);
  }

  /** Returns hints for the user. */
  private static List<String> check(Table table, TableOptions options) throws IOException {
    TypedRows rows = new TypedRows(table, options);
    Map<Integer, ColumnSurvey> unmarked = new TreeMap<>();
    for (int i = 0; i < rows.columns().size(); i++) {
      TypedColumn column = rows.columns().get(i);
      if (column.takesNumbers() && rows.markOf(column) == null) {
        unmarked.put(i, new ColumnSurvey(column.name()));
      }
    }
    try {
      for (Row row = table.next(); row != null; row = table.next()) {
        if (options.grace() == ParseGrace.STOP) {
          rows.read(row, misfit -> stop(misfit + ". Nothing was imported; "));
        }
        survey(row, unmarked);
      }
    } catch (EOFException | ZipException brokenOff) {
      // the import stores the rows up to the same place, and then reports it
    }
    refuseAmbiguous(List.copyOf(unmarked.values()), table.origin());
    NumberNotes remarks = new NumberNotes();
    unmarked.forEach(
        (index, column) -> {
          if (rows.columns().get(index).isAuto()) {
            remarks.add(Note.TEXT, column.first(Figure.COMMA));
          }
        });
    return remarks.lines();
  }

  private static void survey(Row row, Map<Integer, ColumnSurvey> columns) {
    columns.forEach(
        (index, column) -> {
          if (row.has(index)) {
            column.add(row.line(), row.cells().get(index));
          }
        });
  }

  /** Refuses to take 1.250 for 1.25 where the table suggests a decimal comma. */
  private static void refuseAmbiguous(List<ColumnSurvey> columns, Origin origin) {
    boolean hasPoints = columns.stream().anyMatch(column -> column.has(Figure.POINT));
    boolean suggestsCommas =
        origin == Origin.SEMICOLONS
            || columns.stream().anyMatch(ColumnSurvey::hasThousandsAndComma);
    for (ColumnSurvey column : columns) {
      if (column.has(Figure.UNCLEAR_POINT)
          && !column.has(Figure.POINT)
          && (column.has(Figure.COMMA) || (suggestsCommas && !hasPoints))) {
        throw NumberNotes.eitherMark(column.first(Figure.UNCLEAR_POINT), !hasPoints);
      }
    }
  }

  private static void stop(String why) {
    throw new IllegalArgumentException(why + TO_GO_ON);
  }

  @Override
  public Entry next() throws IOException {
    for (Row row = table.next(); row != null; row = table.next()) {
      Entry entry = rows.read(row, this::report);
      if (entry != null) {
        hasDocuments |= entry.document() != null;
        return entry;
      }
    }
    if (misfits > 0 && !hasDocuments) {
      // otherwise --drop would take the file for an empty one
      throw new IllegalArgumentException("no row fits the types, so nothing was changed");
    }
    table.noteMarks(notes);
    if (misfits > 0) {
      notes.accept(total());
    }
    return null;
  }

  private void report(String misfit) {
    if (grace == ParseGrace.STOP) {
      stop(misfit + ". The import has stopped before this line; ");
    }
    misfits++;
    if (misfits <= MAX_SHOWN) {
      notes.accept(misfit);
    } else if (misfits == MAX_SHOWN + 1) {
      notes.accept("further cells that do not fit are only counted");
    }
  }

  private String total() {
    return switch (grace) {
      case AUTO_CAST -> "--parseGrace has read " + Plural.of(misfits, "cell") + " as auto()";
      case SKIP_FIELD -> "--parseGrace has left out " + Plural.of(misfits, "field");
      case SKIP_ROW, STOP -> "--parseGrace has left out " + Plural.of(misfits, "row");
    };
  }
}
