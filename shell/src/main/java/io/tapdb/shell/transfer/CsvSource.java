// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.transfer.CsvRows.Row;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * Reads a table with one document per row.
 *
 * <p>The column {@code a.b} is a field of a nested document. An empty cell is a missing field;
 * {@code ""} is an empty string.
 */
final class CsvSource implements DocumentSource {
  /** Strings are quoted, to distinguish an empty one from a missing field. */
  static final CSVFormat FORMAT =
      CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL_NON_NULL).get();

  static final int ROUGH_BYTES_OF_VALUE = 24;

  private final Table table;
  private final List<String> names;
  private final Set<String> text;
  private final List<Notation> notations;
  private final boolean ignoresBlanks;
  private final Consumer<String> notes;

  private CsvSource(
      Table table, TableOptions options, List<Notation> notations, Consumer<String> notes) {
    this.table = table;
    this.names = table.names();
    this.text = options.text(names);
    this.ignoresBlanks = options.ignoresBlanks();
    this.notations = notations;
    this.notes = notes;
  }

  /**
   * Surveys a table, and begins to read it again. Of a pipe whose decimal mark is given, only the
   * beginning is surveyed, so it may be of any length.
   *
   * @param encoding its encoding, or null to detect it
   * @param timeField the column that is imported as dates, or null
   * @param progress shows how far the survey is
   * @param notes gets hints for the user
   * @throws IllegalArgumentException if its layout or its numbers are ambiguous, or a column has an
   *     invalid field name
   */
  static DocumentSource open(
      InputFile input,
      Charset encoding,
      TableOptions options,
      String timeField,
      Supplier<Progress> progress,
      Consumer<String> notes)
      throws IOException {
    input.keep(options.decimal() == null);
    if (options.hasTypes()) {
      return TypedSource.open(input, encoding, options, progress, notes);
    }
    TableSurvey survey;
    Progress shown = progress.get();
    try (shown) {
      survey = TableSurvey.of(pass(input, encoding, options, note -> {}), options, timeField);
    }
    input.rewind();
    Table table = pass(input, encoding, options, notes);
    if (table.names().size() != survey.notations().size()) {
      throw new IOException("it has changed while it was read");
    }
    if (table.names().stream().anyMatch(TypedColumn::isDeclaration)) {
      notes.accept("the columns seem to have types, which only --columnsHaveTypes reads");
    }
    survey.notes().forEach(notes);
    return new CsvSource(table, options, survey.notations(), notes);
  }

  /** Begins to read the table. */
  static Table pass(InputFile input, Charset encoding, TableOptions options, Consumer<String> notes)
      throws IOException {
    return new Table(TextInput.open(input.content(), encoding, notes), options, notes);
  }

  @Override
  public Entry next() throws IOException {
    Row row = table.next();
    if (row == null) {
      table.noteMarks(notes);
      return null;
    }
    return row.problem() == null ? read(row) : Entry.rejected(row.line(), row.problem());
  }

  private Entry read(Row row) {
    int width = row.width();
    BsonDocument document = new BsonDocument();
    int bytes = 0;
    for (int i = 0; i < width; i++) {
      String cell = row.cells().get(i);
      if (cell == null || (ignoresBlanks && cell.isEmpty())) {
        continue;
      }
      String problem = table.problemOf(cell, i);
      problem = problem == null ? put(document, names.get(i), valueOf(row, i)) : problem;
      if (problem != null) {
        return Entry.rejected(row.line(), problem);
      }
      bytes += cell.length() + names.get(i).length() + ROUGH_BYTES_OF_VALUE;
    }
    return Entry.of(row.line(), document, bytes);
  }

  private BsonValue valueOf(Row row, int column) {
    String cell = row.cells().get(column);
    if (table.isMarked(row, column)) {
      return new BsonString(TextMark.remove(cell));
    }
    if (text.contains(names.get(column))) {
      return new BsonString(cell);
    }
    if (CellValue.isBoolean(cell) && !table.isQuoted(column)) {
      return BsonBoolean.valueOf(Boolean.parseBoolean(cell));
    }
    return notations.get(column).read(cell);
  }

  /** Sets the value at the path given by the column name; returns a problem, or null. */
  static String put(BsonDocument document, String name, BsonValue value) {
    BsonDocument parent = document;
    int begin = 0;
    for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', begin)) {
      String part = name.substring(begin, dot);
      BsonValue child = parent.get(part);
      if (child == null) {
        child = new BsonDocument();
        parent.put(part, child);
      } else if (!child.isDocument()) {
        return "'" + name.substring(0, dot) + "' would be a value and a document";
      }
      parent = child.asDocument();
      begin = dot + 1;
    }
    boolean isNew = parent.putIfAbsent(name.substring(begin), value) == null;
    return isNew ? null : "'" + name + "' would be a value and a document";
  }
}
