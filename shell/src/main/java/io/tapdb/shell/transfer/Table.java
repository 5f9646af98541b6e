// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.print.Plural;
import io.tapdb.shell.transfer.CsvRows.Row;
import io.tapdb.shell.transfer.Notations.Origin;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One pass over a table: the names of its columns, and the rows below them. */
final class Table {
  private static final int SAMPLE = 1 << 16;

  private final TextInput in;
  private final CsvRows rows;
  private final long top;
  private final List<String> names;
  private final List<TypedColumn> types;
  private final Origin origin;
  private final boolean hasMarks;
  private long marks;

  /**
   * Detects the layout of the table.
   *
   * @param notes gets hints for the user
   * @throws IllegalArgumentException if the layout is ambiguous, or a column has an invalid field
   *     name
   */
  Table(TextInput in, TableOptions options, Consumer<String> notes) throws IOException {
    this.in = in;
    Reader text =
        new BufferedReader(
            new InputStreamReader(in, Encodings.decoder(StandardCharsets.UTF_8)), SAMPLE);
    int skipped = options.skipLines() == null ? 0 : options.skipLines();
    skip(text, skipped);
    char[] sample = new char[SAMPLE];
    int length = fill(text, sample);
    String beginning = new String(sample, 0, length);
    TableShape shape = TableShape.of(beginning, length < SAMPLE, skipped, options);
    boolean isExport = TextMark.exportedColumns(beginning) > 0;
    this.hasMarks = isExport && !options.isRaw();
    shape.notes().forEach(notes);
    PushbackReader all = new PushbackReader(text, SAMPLE);
    all.unread(sample, 0, length);
    this.rows = new CsvRows(all, shape.separator(), skipped);
    this.top = shape.top();
    List<String> given =
        options.fields().isEmpty()
            ? shape.names().stream().map(this::nameIn).toList()
            : options.fields().stream().map(TextMark::trimmed).toList();
    String source = options.fields().isEmpty() ? "line " + top : options.fieldsOption();
    this.types = options.hasTypes() ? declared(given, source) : List.of();
    this.names =
        checked(options.hasTypes() ? types.stream().map(TypedColumn::name).toList() : given);
    this.origin = originOf(shape.separator(), names.size() > 1 || isExport);
  }

  private static Origin originOf(char separator, boolean isSeen) {
    if (separator == ',' && isSeen) {
      return Origin.COMMAS;
    }
    return separator == ';' ? Origin.SEMICOLONS : Origin.UNKNOWN;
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

  /** Reads declarations such as {@code zip.string()}; a refusal names their source. */
  private static List<TypedColumn> declared(List<String> given, String source) {
    List<TypedColumn> columns = new ArrayList<>();
    for (String declaration : given) {
      try {
        columns.add(TypedColumn.of(declaration));
      } catch (IllegalArgumentException invalid) {
        String place = source + ", column " + (columns.size() + 1);
        throw new IllegalArgumentException(
            place + " is " + Misfit.quoted(declaration) + ": " + invalid.getMessage(), invalid);
      }
    }
    return columns;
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

  /** The names of the columns; empty for a column without one. */
  List<String> names() {
    return names;
  }

  Origin origin() {
    return origin;
  }

  /** The columns with their types; empty unless the options say that they have types. */
  List<TypedColumn> types() {
    return types;
  }

  /** Why a cell cannot be stored, whatever it means; or null. */
  String problemOf(String cell, int column) {
    if (cell.indexOf(Encodings.BROKEN) >= 0) {
      return "it is not " + in.encoding() + " in column " + (column + 1);
    }
    return names.get(column).isEmpty() ? "column " + (column + 1) + " has no name" : null;
  }

  /** The next row with content, or null at the end. One with a problem has no cells. */
  Row next() throws IOException {
    Row row = rows.next();
    while (row != null && (row.line() <= top || row.isBlank())) {
      row = rows.next();
    }
    if (row == null || row.problem() != null) {
      return row;
    }
    if (row.width() > names.size() || (row.doubtful() && row.cells().size() != names.size())) {
      String problem =
          "it has " + Plural.of(row.width(), "value") + ", the first line names " + names.size();
      return new Row(row.line(), List.of(), problem, false);
    }
    return row;
  }

  /** Whether a cell of the last row is quoted; columns have to be queried in ascending order. */
  boolean isQuoted(int column) {
    return rows.isQuoted(column);
  }

  /** Whether a cell of the last row is text behind a {@link TextMark}, which is then counted. */
  boolean isMarked(Row row, int column) {
    String cell = row.cells().get(column);
    boolean isMarked =
        hasMarks && TextMark.remove(cell).length() < cell.length() && isQuoted(column);
    marks += isMarked ? 1 : 0;
    return isMarked;
  }

  /** Tells the user of the marks found so far, also those on names. */
  void noteMarks(Consumer<String> notes) {
    if (marks > 0) {
      notes.accept(
          "the ' that export writes in front of text was removed from "
              + Plural.of(marks, "cell")
              + "; --raw keeps it");
    }
  }
}
