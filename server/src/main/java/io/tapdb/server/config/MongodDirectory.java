// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Recognises the data directory of MongoDB's mongod, which a configuration file of mongod names.
 * Some of its files have the names of TapDB's.
 */
public final class MongodDirectory {
  private static final List<String> FILES =
      List.of("WiredTiger", "WiredTiger.wt", "mongod.lock", "storage.bson");

  private MongodDirectory() {}

  /** Whether mongod has data there, and TapDB has none. */
  public static boolean is(Path directory) {
    return !Files.exists(directory.resolve("oplog"))
        && FILES.stream().anyMatch(file -> Files.exists(directory.resolve(file)));
  }

  static void refuse(Path directory) throws IOException {
    if (is(directory)) {
      throw new IOException(
          "the data directory "
              + directory
              + " belongs to MongoDB's mongod, whose data TapDB cannot read; give another --dbpath,"
              + " and copy the data with mongoexport and tapdb import");
    }
  }
}
