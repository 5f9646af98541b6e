// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.print.Plural;
import io.tapdb.shell.transfer.CsvRows.Row;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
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

  private static final int SAMPLE = 1 << 16;
  private static final int ROUGH_BYTES_OF_VALUE = 24;

  private final TextInput in;
  private final Consumer<String> notes;
  private final CsvRows rows;
  private final long top;
  private final List<String> names;
  private final CellReader cells;
  private final boolean hasMarks;
  private long marks;

  /**
   * Detects the layout of the table.
   *
   * @param notes gets hints for the user
   * @throws IllegalArgumentException if the layout is ambiguous, or a column has an invalid field
   *     name
   */
  CsvSource(TextInput in, TableOptions options, Consumer<String> notes) throws IOException {
    this.in = in;
    this.notes = notes;
    Reader text =
        new BufferedReader(
            new InputStreamReader(in, Encodings.decoder(StandardCharsets.UTF_8)), SAMPLE);
    int skipped = options.skipLines() == null ? 0 : options.skipLines();
    skip(text, skipped);
    char[] sample = new char[SAMPLE];
    int length = fill(text, sample);
    String beginning = new String(sample, 0, length);
    TableShape shape = TableShape.of(beginning, length < SAMPLE, skipped, options);
    this.hasMarks = !options.isRaw() && TextMark.exportedColumns(beginning) > 0;
    shape.notes().forEach(notes);
    PushbackReader all = new PushbackReader(text, SAMPLE);
    all.unread(sample, 0, length);
    this.rows = new CsvRows(all, shape.separator(), skipped);
    this.top = shape.top();
    this.names =
        checked(
            options.fields().isEmpty()
                ? shape.names().stream().map(this::nameIn).toList()
                : options.fields().stream().map(TextMark::trimmed).toList());
    this.cells =
        new CellReader(names, textColumns(options.text()), options.decimal(), rows::isQuoted);
  }

  private Set<String> textColumns(List<String> given) {
    Set<String> columns = new HashSet<>();
    for (String cell : given) {
      String name = cell.strip();
      if (name.isEmpty() || !names.contains(name)) {
        throw new IllegalArgumentException(
            "--text names '"
                + name
                + "', which is no column; there are "
                + String.join(", ", names));
      }
      columns.add(name);
    }
    return columns;
  }

  private static void skip(Reader text, int lines) throws IOException {
    for (int left = lines; left > 0; ) {
      int c = text.read();
      if (c < 0) {
        return;
      }
      left -= c == '\n' ? 1 : 0;
    }
  }

  private static int fill(Reader text, char[] into) throws IOException {
    int length = 0;
    while (length < into.length) {
      int count = text.read(into, length, into.length - length);
      if (count < 0) {
        break;
      }
      length += count;
    }
    return length;
  }

  private String nameIn(String cell) {
    if (cell != null && hasMarks && TextMark.isOnName(cell)) {
      marks++;
      return cell.substring(1);
    }
    return cell == null ? "" : TextMark.trimmed(cell);
  }

  /** The column names; columns with an empty name are skipped. */
  private static List<String> checked(List<String> given) {
    List<String> names = new ArrayList<>();
    Map<String, Integer> columns = new HashMap<>();
    for (String name : given) {
      names.add(name);
      if (name.isEmpty()) {
        continue;
      }
      Integer before = columns.put(name, names.size());
      if (before != null) {
        throw new IllegalArgumentException(
            "columns "
                + before
                + " and "
                + names.size()
                + " are both named '"
                + name
                + "'; --fields names the columns, with --skip-lines 1 in place of the first line");
      }
      if (name.startsWith("$")
          || name.startsWith(".")
          || name.endsWith(".")
          || name.contains("..")) {
        throw new IllegalArgumentException(
            "column "
                + names.size()
                + " is named '"
                + name
                + "', which no field can be: a name does not begin with $, and a dot stands between"
                + " names; --fields names the columns, with --skip-lines 1 in place of the first"
                + " line");
      }
    }
    return names;
  }

  @Override
  public Entry next() throws IOException {
    Row row = rows.next();
    while (row != null && (row.line() <= top || row.isBlank())) {
      row = rows.next();
    }
    if (row == null) {
      String hint = cells.hint();
      if (hint != null) {
        notes.accept(hint);
      }
      if (marks > 0) {
        notes.accept(
            "the ' that export writes in front of text was removed from "
                + Plural.of(marks, "cell")
                + "; --raw keeps it");
      }
      return null;
    }
    return row.problem() == null ? read(row) : Entry.rejected(row.line(), row.problem());
  }

  private Entry read(Row row) {
    int width = row.width();
    if (width > names.size() || (row.doubtful() && row.cells().size() != names.size())) {
      return Entry.rejected(
          row.line(),
          "it has " + Plural.of(width, "value") + ", the first line names " + names.size());
    }
    BsonDocument document = new BsonDocument();
    int bytes = 0;
    for (int i = 0; i < width; i++) {
      String cell = row.cells().get(i);
      if (cell == null) {
        continue;
      }
      String problem = problemOf(cell, i);
      problem = problem == null ? put(document, names.get(i), valueOf(cell, i)) : problem;
      if (problem != null) {
        return Entry.rejected(row.line(), problem);
      }
      bytes += cell.length() + names.get(i).length() + ROUGH_BYTES_OF_VALUE;
    }
    return Entry.of(row.line(), document, bytes);
  }

  private BsonValue valueOf(String cell, int column) {
    String text = hasMarks ? TextMark.remove(cell) : cell;
    if (text.length() == cell.length() || !rows.isQuoted(column)) {
      return cells.read(column, cell);
    }
    marks++;
    return new BsonString(text);
  }

  private String problemOf(String cell, int column) {
    if (cell.indexOf(Encodings.BROKEN) >= 0) {
      return "it is not " + in.encoding();
    }
    return names.get(column).isEmpty() ? "column " + (column + 1) + " has no name" : null;
  }

  /** Sets the value at the path given by the column name; returns a problem, or null. */
  private static String put(BsonDocument document, String name, BsonValue value) {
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
    parent.put(name.substring(begin), value);
    return null;
  }
}
