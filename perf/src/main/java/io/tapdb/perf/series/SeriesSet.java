// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.series;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.perf.product.Batches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.RawBsonDocument;

/** A set of either product with time series collections of prices. */
record SeriesSet(String name, Product product, ServerSet servers) {
  /** Buckets of this granularity hold a day. */
  private static final String OPTIONS =
      "{timeField: 'DateTime', metaField: 'SecurityID', granularity: 'minutes'}";

  private MongoDatabase database() {
    return servers.client().getDatabase("market");
  }

  MongoCollection<RawBsonDocument> collection(String collection) {
    return database()
        .getCollection(collection, RawBsonDocument.class)
        .withWriteConcern(WriteConcern.MAJORITY);
  }

  void create(String collection) {
    database()
        .runCommand(
            new Document("create", collection).append("timeseries", Document.parse(OPTIONS)));
  }

  /** Inserts each share by a client of its own, in unordered batches. */
  void insert(String collection, List<Iterator<RawBsonDocument>> shares, int batchSize) {
    try (ExecutorService clients = Executors.newCachedThreadPool()) {
      shares.stream()
          .map(
              share ->
                  CompletableFuture.runAsync(
                      () -> Batches.insert(collection(collection), share, batchSize), clients))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  /** Has the primary give back the space of replaced blocks or buckets. */
  void compact(String collection) {
    database().runCommand(new Document("compact", collection).append("force", true));
  }

  /**
   * The bytes of the primary's data and indexes on disk, without the oplog. For TapDB these are all
   * files of tables; for MongoDB the files of the database, less the space that is free within
   * them.
   */
  long space() throws IOException {
    if (product instanceof MongoDb) {
      Document stats = database().runCommand(Document.parse("{dbStats: 1, freeStorage: 1}"));
      return stats.get("totalSize", Number.class).longValue()
          - stats.get("totalFreeStorageSize", Number.class).longValue();
    }
    try (Stream<Path> files =
        Files.list(servers.dataDirectory(servers.primary()).resolve("base"))) {
      return files
          .filter(file -> file.toString().matches(".*\\.(sst|blob)"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }
}
