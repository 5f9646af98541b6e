// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.EntriesFile;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A copy for the memory engine: a file of entries, which the store loads when it is opened next.
 */
final class ChronicleImport extends DirectoryImport {
  /**
   * Begins a copy.
   *
   * @param copies the directory with which the store is opened
   */
  ChronicleImport(Path copies) throws IOException {
    super(copies);
  }

  @Override
  public List<String> formats() {
    return List.of(EntriesFile.FORMAT);
  }

  @Override
  OpTime check(String format) throws IOException {
    if (!format.equals(EntriesFile.FORMAT)) {
      throw unknown(format);
    }
    return read(
        StoreDirectories.file(directory(), EntriesFile.NAME),
        entries -> {
          while (entries.next()) {
            // each entry is checked, and the checksum at the end
          }
        });
  }
}
