// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.commons.csv.CSVPrinter;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/** Writes a table: a header line, then one line per document. */
final class CsvSink implements DocumentSink {
  private final CSVPrinter printer;
  private final List<String> names;
  private final boolean isRaw;
  private long markedCells;

  /**
   * Writes the header.
   *
   * @param isRaw whether text is written without a {@link TextMark}
   */
  CsvSink(Writer out, List<String> names, boolean isRaw) throws IOException {
    this.printer = new CSVPrinter(out, CsvSource.FORMAT);
    this.names = names;
    this.isRaw = isRaw;
    printer.printRecord(names.stream().map(name -> marked(name, TextMark::addToName)).toList());
  }

  private String marked(String text, UnaryOperator<String> mark) {
    String cell = isRaw ? text : mark.apply(text);
    markedCells += cell.length() > text.length() ? 1 : 0;
    return cell;
  }

  /** How many cells have got a {@link TextMark}, those of the header included. */
  long markedCells() {
    return markedCells;
  }

  @Override
  public void write(RawBsonDocument document) throws IOException {
    List<String> cells = new ArrayList<>(names.size());
    for (String name : names) {
      BsonValue value = find(document, name);
      String cell = CellValue.write(value);
      cells.add(cell != null && CellValue.isText(value) ? marked(cell, TextMark::add) : cell);
    }
    printer.printRecord(cells);
  }

  @Override
  public void finish() throws IOException {
    printer.flush();
  }

  /** The value at a path; a field name that contains dots takes precedence over a nested field. */
  private static BsonValue find(BsonDocument document, String path) {
    BsonValue whole = document.get(path);
    for (int dot = path.indexOf('.'); whole == null && dot > 0; dot = path.indexOf('.', dot + 1)) {
      BsonValue child = document.get(path.substring(0, dot));
      if (child != null && child.isDocument()) {
        whole = find(child.asDocument(), path.substring(dot + 1));
      }
    }
    return whole;
  }

  /** Adds the columns that a document needs. */
  static void addNames(BsonDocument document, String prefix, Set<String> names) {
    document.forEach(
        (name, value) -> {
          if (value.isDocument() && !value.asDocument().isEmpty() && !name.isEmpty()) {
            addNames(value.asDocument(), prefix + name + ".", names);
          } else {
            names.add(prefix + name);
          }
        });
  }
}
