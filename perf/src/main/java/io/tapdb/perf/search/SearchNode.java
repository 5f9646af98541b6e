// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import com.mongodb.client.MongoCollection;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.product.Batches;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.Document;

/** A set of one member, reached through MongoDB's driver. Each collection has one search index. */
final class SearchNode implements AutoCloseable {
  static final int MEMORY_MEGABYTES = 2048;

  private static final Duration LONGEST_BUILD = Duration.ofHours(1);

  /** An index takes in new writes once a second, so only a longer rest counts. */
  private static final long REST_NANOS = 1_500_000_000;

  private static final BsonDocument LIMIT = new BsonDocument("$limit", new BsonInt32(Search.TOP));
  private static final BsonDocument ID_AND_SCORE =
      BsonDocument.parse("{$project: {score: {$meta: 'score'}}}");

  private final ServerSet set;

  SearchNode(Path directory) throws IOException {
    set = ServerSet.start(Product.TAPDB, directory, 1, MEMORY_MEGABYTES);
  }

  ServerSet set() {
    return set;
  }

  MongoCollection<BsonDocument> collection(String name) {
    return set.client().getDatabase("search").getCollection(name, BsonDocument.class);
  }

  /** Inserts the documents with the numbers up to a count, and flushes them. */
  void load(String name, int count, IntFunction<BsonDocument> document) {
    Batches.insert(collection(name), IntStream.range(0, count).mapToObj(document).iterator(), 1000);
    set.settle();
  }

  /** Begins to build the index, and creates the collection if it has to. */
  void createIndex(String name, String type, String definition) {
    Document index = new Document("type", type).append("definition", Document.parse(definition));
    set.client().getDatabase("search").createCollection(name);
    set.client()
        .getDatabase("search")
        .runCommand(new Document("createSearchIndexes", name).append("indexes", List.of(index)));
  }

  Document state(String name) {
    Document listed = collection(name).listSearchIndexes().first();
    return listed
        .getList("statusDetail", Document.class)
        .getFirst()
        .get("mainIndex", Document.class);
  }

  /** Tells whether the index has had all records in its files, and all its graphs, for a while. */
  BooleanSupplier rest(String name) {
    AtomicLong busyAt = new AtomicLong(System.nanoTime());
    return () -> {
      Document state = state(name);
      if (state.getDouble("progress") < 1
          || state.get("lagSeconds", Number.class).longValue() > 0
          || state.getBoolean("merging")) {
        busyAt.set(System.nanoTime());
      }
      return System.nanoTime() - busyAt.get() > REST_NANOS;
    };
  }

  void awaitRest(String name) {
    BooleanSupplier rest = rest(name);
    TestCluster.await(
        "the search index of " + name,
        LONGEST_BUILD,
        () -> {
          // asking more often would count as work of the build
          LockSupport.parkNanos(REST_NANOS / 3);
          return rest.getAsBoolean();
        });
  }

  /** The CPU time of the whole process, with its compilers and its collector. */
  double cpuSeconds() {
    return PostgresPeer.cpuSeconds(pid());
  }

  long pid() {
    return set.process(0).pid();
  }

  /** The nearest vectors at the path v. */
  List<Integer> nearest(String name, float[] vector, int candidates, BsonDocument filter) {
    return ids(name, List.of(vectorSearch(vector, candidates, filter), ID_AND_SCORE));
  }

  static BsonDocument vectorSearch(float[] vector, int candidates, BsonDocument filter) {
    BsonDocument search =
        new BsonDocument("index", new BsonString("default"))
            .append("path", new BsonString("v"))
            .append("queryVector", Vectors.binary(vector))
            .append("numCandidates", new BsonInt32(candidates))
            .append("limit", new BsonInt32(Search.TOP))
            .append("filter", filter);
    return new BsonDocument("$vectorSearch", search);
  }

  /** The best matches for any of some words at the path text. */
  List<Integer> matching(String name, String words) {
    BsonDocument text =
        new BsonDocument("path", new BsonString("text")).append("query", new BsonString(words));
    BsonDocument search = new BsonDocument("$search", new BsonDocument("text", text));
    return ids(name, List.of(search, LIMIT, ID_AND_SCORE));
  }

  private List<Integer> ids(String name, List<BsonDocument> pipeline) {
    List<Integer> ids = new ArrayList<>();
    collection(name).aggregate(pipeline).forEach(row -> ids.add(row.getInt32("_id").getValue()));
    return ids;
  }

  @Override
  public void close() {
    set.close();
  }
}
