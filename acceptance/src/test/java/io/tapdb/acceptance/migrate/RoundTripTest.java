// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.Filters;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a database with every kind of collection, index, value and user moves to TapDB and back
 * while clients write. Both sides require logins; with {@code -Dshards=N}, MongoDB is sharded.
 */
@Tag("full")
class RoundTripTest {
  private final RandomGenerator random = Seeds.random();
  @TempDir private Path directory;

  @Test
  void everythingMovesInAndBackWhileClientsWrite() throws IOException, InterruptedException {
    try (Deployment old =
            new Deployment(Deployment.otherProduct(), directory.resolve("old"), true);
        Deployment tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), true)) {
      if (Integer.getInteger("shards") == null) {
        old.startSet(1);
      } else {
        old.startShards(Integer.getInteger("shards"));
      }
      tapdb.startSet(1);
      old.fill(random);
      Move move = new Move(old.uri(), tapdb.uri());
      move.run("check", 0);

      try (Clients clients = new Clients(old, old.traits(), random);
          ToolProcess run = move.start("run", "--max-rate=1")) {
        Move.awaitFollowing(run);
        follow(old, tapdb, clients, run, "second");
        if (!old.traits().contains("6")) {
          // MongoDB 5 cannot block writes
          clients.stop();
        }
        move.run("finish", 0);
        Move.awaitExit(run, 0);
      }
      assertArrived(old, tapdb, "second");

      // only now, since a side that follows has no expiry, and so other definitions
      try (ToolProcess reverse = move.start("finish", "--reverse")) {
        moveBack(tapdb, old, reverse);
      }
    }
  }

  private void moveBack(Deployment tapdb, Deployment old, ToolProcess reverse)
      throws IOException, InterruptedException {
    Set<String> traits = old.traits();
    traits.remove("sharded");
    Object identity = uuidOfItems(old);
    try (Clients clients = new Clients(tapdb, traits, random)) {
      follow(tapdb, old, clients, reverse, "third");
      new Move(tapdb.uri(), old.uri()).run("finish", 0);
      Move.awaitExit(reverse, 0);
    }
    assertArrived(tapdb, old, "third");
    assertThat(uuidOfItems(old)).as("the way back needs no copy").isEqualTo(identity);
    try (MongoClient application = MongoClients.create(old.uri("app:secret", "admin"))) {
      Script.run(application, "{insert: 'items', documents: [{_id: 'writable again'}]}");
    }
  }

  private static Object uuidOfItems(Deployment deployment) {
    return deployment
        .client()
        .getDatabase("shop")
        .listCollections()
        .filter(Filters.eq("name", "items"))
        .first()
        .getEmbedded(List.of("info", "uuid"), Object.class);
  }

  private static void follow(
      Deployment origin, Deployment target, Clients clients, ToolProcess tool, String password) {
    try (Auditor auditor = new Auditor(target)) {
      origin.run("{updateUser: 'ann', pwd: '" + password + "'}");
      origin.run("{createRole: '" + password + "', privileges: [], roles: ['clerk']}");
      clients.awaitEveryWrite();
      auditor.awaitTransfersOf(origin, tool);
    }
  }

  private static void assertArrived(Deployment origin, Deployment target, String password) {
    Contents.assertEqual(origin, target);
    for (String login : List.of("ann:" + password, "bob:secret", "cem:secret")) {
      try (MongoClient user = MongoClients.create(target.uri(login, "shop"))) {
        assertThat(user.getDatabase("shop").getCollection("items").find().first()).isNotNull();
        assertThatThrownBy(() -> Script.run(user, "{find: 'transfers', $db: 'audit'}"))
            .hasMessageContaining("Unauthorized");
      }
    }
  }
}
