// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads tables as an import does. */
final class Tables {
  private Tables() {}

  static DocumentSource open(InputFile input, Consumer<String> notes, String... options)
      throws IOException {
    TableOptions given = TableOptions.of(options);
    given.prepareFor(FileType.CSV);
    return CsvSource.open(input, null, given, null, Progress::none, notes);
  }

  /** All entries of a table that comes through a pipe. */
  static List<Entry> read(String table, Consumer<String> notes, String... options)
      throws IOException {
    byte[] bytes = table.getBytes(StandardCharsets.UTF_8);
    try (InputFile input = InputFile.ofPipe("-", new ByteArrayInputStream(bytes))) {
      DocumentSource source = open(input, notes, options);
      List<Entry> all = new ArrayList<>();
      for (Entry entry = source.next(); entry != null; entry = source.next()) {
        all.add(entry);
      }
      return all;
    }
  }
}
