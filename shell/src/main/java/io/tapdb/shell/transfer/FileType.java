// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The type of a file to import. */
enum FileType {
  /** Extended JSON. */
  JSON("line"),
  /** A table. */
  CSV("line"),
  /** A table whose separator is the tab. */
  TSV("line"),
  /** BSON documents. */
  BSON("document");

  private final String unit;

  FileType(String unit) {
    this.unit = unit;
  }

  /** The unit of positions in such a file. */
  String unit() {
    return unit;
  }

  boolean isTable() {
    return this == CSV || this == TSV;
  }

  /** The type by file name. */
  static FileType ofName(String name) {
    String plain = plain(name);
    if (isCsv(name) || plain.endsWith(".tsv")) {
      return CSV;
    }
    return plain.endsWith(".bson") ? BSON : JSON;
  }

  /**
   * Whether a name ends with {@code .csv}, the only extension for which an export writes a table.
   */
  static boolean isCsv(String name) {
    return plain(name).endsWith(".csv");
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("\\.gz$", "");
  }

  /**
   * Opens a file of this type.
   *
   * @param encoding its encoding, or null to detect it
   * @param timeField the field that is imported as a date, or null
   * @param progress shows how far the survey of a table is
   * @param notes gets hints for the user about how the file is read
   */
  DocumentSource open(
      InputFile input,
      Charset encoding,
      TableOptions options,
      String timeField,
      Supplier<Progress> progress,
      Consumer<String> notes)
      throws IOException {
    return switch (this) {
      case JSON -> new JsonSource(TextInput.open(input.content(), encoding, notes));
      case CSV, TSV -> CsvSource.open(input, encoding, options, timeField, progress, notes);
      case BSON -> new BsonSource(input.content());
    };
  }
}
