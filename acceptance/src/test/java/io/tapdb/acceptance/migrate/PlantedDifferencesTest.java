// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: {@code verify} names one changed byte, one missing document and one missing index. */
class PlantedDifferencesTest {
  private static final int BATCH = 10_000;

  private final RandomGenerator random = Seeds.random();
  @TempDir private Path directory;

  @Test
  @Tag("release")
  void amongTwentyThousandDocuments() throws IOException, InterruptedException {
    plantAmong(20_000);
  }

  @Test
  @Tag("soak")
  void amongAMillionDocuments() throws IOException, InterruptedException {
    plantAmong(Soak.scale(100, 10) * BATCH);
  }

  private void plantAmong(int documents) throws IOException, InterruptedException {
    try (Deployment origin =
            new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
        Deployment target = new Deployment(Product.TAPDB, directory.resolve("new"), false)) {
      origin.startSet(1);
      target.startSet(1);
      fill(origin, documents);
      Move move = new Move(origin.uri(), target.uri());
      try (ToolProcess run = move.start("run")) {
        Move.awaitFollowing(run);
        int changed = random.nextInt(documents / 2);
        int missing = random.nextInt(documents / 2, documents);
        // one bit, and a value that queries take for the same
        items(target).replaceOne(Filters.eq(changed), item(changed).append("price", -0.0));
        items(target).deleteOne(Filters.eq(missing));
        items(target).dropIndex("name_1");

        assertThat(Move.events(move.run("verify", 1), "difference"))
            .map(each -> each.get("kind") + " " + each.get("ns") + " " + each.get("text"))
            .satisfiesExactlyInAnyOrder(
                said -> assertThat(said).startsWith("changed shop.items").contains("" + changed),
                said -> assertThat(said).startsWith("missing shop.items").contains("" + missing),
                said -> assertThat(said).startsWith("definition shop.items").contains("name_1"));
      }
    }
  }

  private static void fill(Deployment origin, int documents) {
    for (int first = 0; first < documents; first += BATCH) {
      items(origin)
          .insertMany(
              IntStream.range(first, first + BATCH)
                  .mapToObj(PlantedDifferencesTest::item)
                  .toList());
    }
    items(origin).createIndex(new Document("name", 1));
  }

  private static Document item(int id) {
    return new Document("_id", id).append("name", "item " + id).append("price", 0.0);
  }

  private static MongoCollection<Document> items(Deployment deployment) {
    return deployment.client().getDatabase("shop").getCollection("items");
  }
}
