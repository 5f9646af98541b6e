// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.server.config.MongodDirectory;
import io.tapdb.server.config.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a path is a data directory of TapDB; if not, says what it is instead. */
final class DirectoryKind {

  private DirectoryKind() {}

  static void check(Path directory) throws IOException, NotReadableException {
    String wrong = wrong(directory);
    if (wrong != null) {
      throw new NotReadableException(InspectCommand.FOREIGN, directory + " " + wrong);
    }
  }

  private static String wrong(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return "does not exist";
    }
    if (!Files.isDirectory(directory)) {
      return "is a file; name the directory that the node was given as --dbpath";
    }
    List<String> names;
    try (Stream<Path> files = Files.list(directory)) {
      names = files.map(file -> file.getFileName().toString()).toList();
    }
    if (names.isEmpty()) {
      return "is empty: no node has used it, or its data are gone";
    }
    if (names.contains("oplog")) {
      return null;
    }
    if (MongodDirectory.is(directory)) {
      return "belongs to MongoDB's mongod, which only mongod can read";
    }
    if (names.contains("GENERATION")
        || names.stream().anyMatch(name -> name.matches("[0-9a-f]{16}\\.log"))) {
      return "may be the directory oplog of a data directory; name the directory above it";
    }
    return names.contains(StoredFormat.FILE)
        ? "lacks the directory oplog: without it the data cannot be used"
        : "is not a data directory of TapDB: it has neither the file FORMAT nor the directory oplog";
  }
}
