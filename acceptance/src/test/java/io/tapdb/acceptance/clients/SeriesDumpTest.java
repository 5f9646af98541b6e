// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.bson.types.Decimal128;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Time series go from MongoDB to TapDB and back with {@code mongodump} and {@code mongorestore}.
 */
@Tag("full")
class SeriesDumpTest {
  private static final Map<String, String> COLLECTIONS =
      Map.of(
          "plain", "timeseries: {timeField: 't', metaField: 'm'}",
          "fixed",
              "timeseries: {timeField: 't', bucketMaxSpanSeconds: 700, bucketRoundingSeconds: 700}",
          "french",
              "timeseries: {timeField: 't', metaField: 'm', granularity: 'hours'}, collation: {locale: 'fr'}");

  /** Also around the ends of what the seconds of an ObjectId can hold. */
  private static final long[] SECONDS = {-1_000_000_000, 0, 1_700_000_000, 1L << 31, 1L << 32};

  @TempDir private Path directory;
  private MongoDb mongo;

  @Test
  void measurementsAndAnswersSurviveBothWays() throws IOException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    mongo = MongoDb.installed().get();
    try (ServerSet theirs = ServerSet.start(mongo, directory.resolve("theirs"), 1, 1024);
        ServerSet ours = ServerSet.start(Product.TAPDB, directory.resolve("ours"), 1, 1024)) {
      MongoDatabase first = theirs.client().getDatabase("first");
      List<Document> measurements = measurements(Seeds.random());
      // queries on an ordinary collection do not depend on anyone's buckets
      MongoDatabase ordinary = theirs.client().getDatabase("ordinary");
      COLLECTIONS.forEach(
          (name, options) -> {
            Document create = Document.parse("{create: '" + name + "', " + options + "}");
            first.runCommand(create);
            first.getCollection(name).createIndex(new Document("price", 1));
            first.getCollection(name).insertMany(measurements);
            create.remove("timeseries");
            ordinary.runCommand(create);
            ordinary.getCollection(name).insertMany(measurements);
          });
      MongoDatabase moved = move(theirs, "first", ours, "moved");
      MongoDatabase back = move(ours, "moved", theirs, "back");

      for (String name : COLLECTIONS.keySet()) {
        Document report =
            back.runCommand(new Document("validate", name).append("checkBSONConformance", true));
        assertThat(report).containsEntry("valid", true).containsEntry("warnings", List.of());
        assertThat(back.getCollection(name).listIndexes())
            .hasSameElementsAs(first.getCollection(name).listIndexes());
        for (Bson filter : filters()) {
          List<Document> expected = find(ordinary, name, filter);
          assertThat(find(moved, name, filter)).as("moved %s %s", name, filter).isEqualTo(expected);
          assertThat(find(back, name, filter)).as("back %s %s", name, filter).isEqualTo(expected);
        }
      }
    }
  }

  private MongoDatabase move(ServerSet from, String database, ServerSet to, String renamed)
      throws IOException {
    Path dump = directory.resolve("dump-" + database);
    mongo.run("mongodump", "--uri=" + from.uri(), "--db=" + database, "--out=" + dump);
    Files.move(dump.resolve(database), dump.resolve(renamed));
    assertThat(mongo.run("mongorestore", "--uri=" + to.uri(), "--dir=" + dump))
        .contains(" 0 document(s) failed");
    return to.client().getDatabase(renamed);
  }

  private static List<Document> measurements(RandomGenerator random) {
    List<Document> all = new ArrayList<>();
    for (long seconds : SECONDS) {
      for (int i = -100; i < 100; i++) {
        // differences of all widths, with and without trailing zeros
        long bits = random.nextLong(2L << (all.size() / 20)) << (i < 0 ? 0 : 12);
        all.add(
            new Document("_id", all.size())
                .append(
                    "t",
                    Instant.ofEpochSecond(seconds + i * 30L).plusMillis(random.nextInt(99_000)))
                .append("m", new Document("site", i & 1))
                .append("price", random.nextInt(10_000) / 100.0)
                .append("word", "aBcDé".substring(random.nextInt(5)))
                .append("mixed", random.nextInt(50) == 0 ? "text" : i)
                .append("bits", List.of(bits, new Decimal128(bits)))
                .append("nested", new Document("f" + random.nextInt(3), List.of(i, -i))));
      }
    }
    return all;
  }

  private static List<Bson> filters() {
    List<Bson> filters = new ArrayList<>();
    Stream.of(
            "{}",
            "{'m.site': 1, price: {$gt: 95}}",
            "{word: {$lt: 'b'}}",
            "{mixed: {$gt: 90}}",
            "{mixed: {$gte: ''}}",
            "{'nested.f1': {$lt: -80}}")
        .forEach(filter -> filters.add(Document.parse(filter)));
    for (long seconds : SECONDS) {
      Instant middle = Instant.ofEpochSecond(seconds);
      filters.add(Filters.and(Filters.gte("t", middle), Filters.lt("t", middle.plusSeconds(900))));
      filters.add(Filters.and(Filters.gt("t", middle.minusSeconds(900)), Filters.lte("t", middle)));
    }
    return filters;
  }

  private static List<Document> find(MongoDatabase database, String name, Bson filter) {
    return database
        .getCollection(name)
        .find(filter)
        .sort(new Document("_id", 1))
        .into(new ArrayList<>());
  }
}
