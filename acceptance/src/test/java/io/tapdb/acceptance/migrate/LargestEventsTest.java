// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import io.tapdb.driver.TapChangeStream;
import io.tapdb.driver.TapClient;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: both drivers get the event of the largest document, and no event ends a move. */
@Tag("release")
class LargestEventsTest {
  private static final int MAX_BYTES = 16 << 20;

  @TempDir private Path directory;

  @Test
  void theyReachDriversAndTheTargetOfAMove() throws IOException, InterruptedException {
    try (Deployment origin = new Deployment(Product.TAPDB, directory.resolve("new"), false);
        Deployment target = new Deployment(Product.TAPDB, directory.resolve("old"), false)) {
      origin.startSet(1);
      target.startSet(1);
      MongoCollection<Document> items = origin.client().getDatabase("shop").getCollection("items");
      items.insertOne(
          new Document("_id", 0).append("a", Collections.nCopies(700_000, new Document("n", 0))));
      Move move = new Move(origin.uri(), target.uri());
      try (ToolProcess run = move.start("run")) {
        Move.awaitFollowing(run);
        insertLargest(origin, items);
        // its key makes the event too large to be sent whole, and MongoDB could not even log it
        items.insertOne(
            new Document("_id", "i".repeat(20_000)).append("a", "x".repeat(MAX_BYTES - 20_023)));
        // its description is larger than the document
        items.updateOne(Filters.eq(0), Updates.inc("a.$[].n", 1));
        move.run("finish", 0);
        Move.awaitExit(run, 0);
      }
      MongoCollection<Document> moved = target.client().getDatabase("shop").getCollection("items");
      assertThat(moved.countDocuments()).isEqualTo(3);
      assertThat(moved.countDocuments(Filters.eq("a.699999.n", 1))).isEqualTo(1);
    }
  }

  private static void insertLargest(Deployment origin, MongoCollection<Document> items) {
    String text = "x".repeat(MAX_BYTES - 22);
    try (TapClient own = TapClient.connect(origin.uri().replace("mongodb:", "tapdb:"));
        TapChangeStream<Document> overGrpc = own.watch().open();
        MongoChangeStreamCursor<ChangeStreamDocument<Document>> overWire = items.watch().cursor()) {
      items.insertOne(new Document("_id", 1).append("a", text));
      assertThat(overGrpc.next().fullDocument().getString("a").length()).isEqualTo(text.length());
      assertThat(overWire.next().getFullDocument().getString("a").length())
          .isEqualTo(text.length());
    }
  }
}
