// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What the file {@code FORMAT} of a data directory says.
 *
 * @param format the number, with the versions that can read it
 * @param engine the storage engine that wrote the directory
 * @param level the feature level that a version must support to read the directory, or -1 if this
 *     version does not
 * @param dataLevel the feature level of oplog and data
 */
public record StoredFormat(String format, String engine, int level, int dataLevel) {
  /** Name of the file. */
  public static final String FILE = DirectoryFormat.FILE;

  /** Reads the file without changing anything. */
  public static StoredFormat read(Path directory) throws IOException {
    return DirectoryFormat.look(directory);
  }
}
