// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.series;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.InsertManyOptions;
import io.tapdb.perf.product.MongoDb;
import io.tapdb.perf.product.Product;
import io.tapdb.perf.product.ServerSet;
import io.tapdb.perf.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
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
                      () -> insertShare(collection, share, batchSize), clients))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private void insertShare(String collection, Iterator<RawBsonDocument> share, int batchSize) {
    while (share.hasNext()) {
      List<RawBsonDocument> batch = new ArrayList<>();
      while (share.hasNext() && batch.size() < batchSize) {
        batch.add(share.next());
      }
      collection(collection).insertMany(batch, new InsertManyOptions().ordered(false));
    }
  }

  /** Waits until every member has all writes in its data files, by a checkpoint or a flush. */
  void settle() {
    Document mark =
        new Document("insert", "marks")
            .append("documents", List.of(new Document()))
            .append("writeConcern", new Document("w", servers.size()));
    BsonTimestamp end = database().runCommand(mark).get("operationTime", BsonTimestamp.class);
    IntStream.range(0, servers.size()).parallel().forEach(member -> flush(member, end));
  }

  /** Has the primary give back the space of replaced blocks or buckets. */
  void compact(String collection) {
    database().runCommand(new Document("compact", collection).append("force", true));
  }

  private void flush(int member, BsonTimestamp end) {
    try (MongoClient client = MongoClients.create("mongodb://" + servers.host(member))) {
      MongoDatabase admin = client.getDatabase("admin");
      TestCluster.await(
          "the data files of " + name,
          Duration.ofMinutes(5),
          () -> {
            admin.runCommand(new Document("fsync", 1));
            Document status = admin.runCommand(new Document("replSetGetStatus", 1));
            return status.get("lastStableRecoveryTimestamp", new BsonTimestamp()).compareTo(end)
                >= 0;
          });
    }
  }

  /**
   * The bytes of the primary's data and indexes on disk, without the oplog. For TapDB these are all
   * files of tables; for MongoDB those of the database, less the space that is free within them.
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
