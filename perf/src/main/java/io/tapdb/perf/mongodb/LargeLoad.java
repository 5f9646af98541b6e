// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * What the load of a table has cost a server.
 *
 * @param written bytes that the server has written for each byte of the documents
 * @param stored the same for the size of its files of documents and indexes
 */
record LargeLoad(Sample sample, double written, double stored) {
  /** A server is taken to have ended its compactions when it writes less than this in a second. */
  private static final long QUIET_BYTES = 1 << 20;

  /**
   * Loads a table, and waits until the server rests.
   *
   * @param indexesLast whether to build the indexes after the documents are there
   */
  static LargeLoad of(Side side, Table table, boolean indexesLast)
      throws IOException, InterruptedException {
    ChildProcess server = side.servers().process(0);
    long before = server.diskWrittenBytes();
    Sample sample =
        Meter.time(
            side,
            () -> {
              (indexesLast ? LargeRows.withoutIndexes(table) : table).create(side);
              for (String keys : table.indexes()) {
                side.collection(table).createIndex(BsonDocument.parse(keys));
              }
              side.servers().settle();
            });
    long written;
    do {
      written = server.diskWrittenBytes();
      Thread.sleep(1000);
    } while (server.diskWrittenBytes() - written > QUIET_BYTES);
    Document stats = side.database().runCommand(new Document("collStats", table.collection()));
    double bytes = stats.get("size", Number.class).doubleValue();
    long stored =
        side.name().equals(Side.THEIRS)
            ? stats.get("totalSize", Number.class).longValue()
            : sizeOf(side.servers().dataDirectory(0).resolve("base"));
    return new LargeLoad(sample, (written - before) / bytes, stored / bytes);
  }

  private static long sizeOf(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
