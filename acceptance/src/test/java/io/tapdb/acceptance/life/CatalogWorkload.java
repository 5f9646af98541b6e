// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.life;

import static com.mongodb.client.model.Filters.and;
import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.gte;
import static com.mongodb.client.model.Filters.lt;
import static com.mongodb.client.model.Sorts.ascending;
import static com.mongodb.client.model.Updates.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoCommandException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.tapdb.sim.life.model.Guarantee;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * Renames products that have a search index and a mirror, and searches for the old or the new name
 * on any member. Each write is repeated until it is acknowledged, so the model is exact.
 */
final class CatalogWorkload implements Workload {
  static final String PRODUCTS = "products";
  static final String MIRROR = "mirror";

  /** Every product has this word in its name. */
  static final String COMMON_WORD = "kettle";

  /** More than a member indexes at once, so that a rebuild takes time. */
  private static final int SIZE = 5000;

  private static final int BRANDS = 500;

  /** The error of a search whose index no member has. Drivers do not retry it. */
  private static final int INDEX_UNAVAILABLE = 8;

  private final MongoClient client;
  private final MongoDatabase database;
  private final MongoCollection<Document> products;
  private final List<Document> model = new ArrayList<>();
  private int revision;

  CatalogWorkload(MongoClient client, MongoDatabase database) {
    this.client = client;
    this.database = database;
    products = database.getCollection(PRODUCTS);
    IntStream.range(0, SIZE).forEach(id -> model.add(product(id, id % BRANDS)));
    products.insertMany(model);
    products.createSearchIndex(Document.parse("{mappings: {dynamic: true}}"));
    database.runCommand(
        new Document("create", MIRROR).append("mirror", products.getNamespace().getFullName()));
    Retries.untilPasses(
        () ->
            assertThat(products.withReadConcern(ReadConcern.DEFAULT).listSearchIndexes().first())
                .containsEntry("queryable", true));
  }

  private Document product(int id, int brand) {
    return new Document("_id", id)
        .append("name", COMMON_WORD + " brand" + brand)
        .append("revision", revision);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.SEARCH;
  }

  @Override
  public synchronized void step(RandomGenerator random) {
    int id = random.nextInt(SIZE);
    Document old = model.get(id);
    try (ClientSession session = client.startSession()) {
      rename(session, id, random.nextInt(BRANDS));
      String name = (random.nextBoolean() ? old : model.get(id)).getString("name");
      List<Document> hits =
          products
              .withReadPreference(ReadPreference.nearest())
              .aggregate(session, List.of(search(name.substring(COMMON_WORD.length()))))
              .into(new ArrayList<>());
      assertThat(hits)
          .containsExactlyInAnyOrderElementsOf(
              model.stream().filter(each -> each.get("name").equals(name)).toList());
    } catch (MongoCommandException refused) {
      assertThat(refused.getCode()).as("%s", refused).isNotEqualTo(INDEX_UNAVAILABLE);
      throw refused;
    }
  }

  private void rename(ClientSession session, int id, int brand) {
    revision++;
    model.set(id, product(id, brand));
    // the revision keeps a delayed attempt from overwriting a later write
    Retries.untilPasses(
        () -> products.replaceOne(session, and(eq(id), lt("revision", revision)), model.get(id)));
  }

  private static Document search(String word) {
    return new Document(
        "$search", new Document("text", new Document("path", "name").append("query", word)));
  }

  /** Asserts that a search through this client finds all products. */
  void assertSearchable(MongoClient member) {
    List<Document> count = List.of(search(COMMON_WORD), new Document("$count", "hits"));
    assertThat(
            member.getDatabase(database.getName()).getCollection(PRODUCTS).aggregate(count).first())
        .containsEntry("hits", SIZE);
  }

  /** Asserts that a collection equals the model. */
  synchronized void assertEqualsModel(String collection) {
    List<Document> found =
        database.getCollection(collection).find().sort(ascending("_id")).into(new ArrayList<>());
    assertThat(found.size()).as("size of %s", collection).isEqualTo(SIZE);
    for (int id = 0; id < SIZE; id++) {
      assertThat(found.get(id)).as(collection).isEqualTo(model.get(id));
    }
  }

  synchronized void awaitMirrored() {
    Retries.untilPasses(() -> assertEqualsModel(MIRROR));
  }

  /**
   * Overwrites many names by mistake just after a good write, and undoes that as the manual says.
   * The workload pauses meanwhile, since the repair would undo its writes too.
   */
  synchronized void overwriteAndRestore(Backups backups, RandomGenerator random)
      throws IOException, InterruptedException {
    try (ClientSession session = client.startSession()) {
      rename(session, random.nextInt(SIZE), random.nextInt(BRANDS));
    }
    Instant before = Backups.markMoment();
    Retries.untilPasses(
        () -> products.updateMany(gte("_id", random.nextInt(SIZE / 2)), set("name", "wrong")));
    String restored = PRODUCTS + "_before";
    backups.restore(before, products.getNamespace(), restored);
    assertEqualsModel(restored);
    Document merge = new Document("into", PRODUCTS).append("whenMatched", "replace");
    Retries.untilPasses(
        () ->
            database
                .getCollection(restored)
                .aggregate(List.of(new Document("$merge", merge)))
                .toCollection());
    database.getCollection(restored).drop();
    assertEqualsModel(PRODUCTS);
  }
}
