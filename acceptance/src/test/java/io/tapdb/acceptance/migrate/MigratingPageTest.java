// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the ways of docs/start/migrating.md work. Method: its shell blocks are typed as they stand,
 * each in a terminal of its own. The offline way needs MongoDB's tools.
 */
@Tag("release")
class MigratingPageTest {
  @TempDir private static Path directory;
  @AutoClose private static Deployment old;
  @AutoClose private static Deployment tapdb;
  private static Page page;

  @BeforeAll
  static void startBoth() throws IOException {
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), true);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), true);
    old.startSet(1);
    tapdb.startSet(1);
    page = Page.in(directory, old.uri(), tapdb.uri());
    old.run("{insert: 'items', documents: [{_id: 1, name: 'Tap'}, {_id: 2, name: 'Pipe'}]}");
    old.run(
        "{createIndexes: 'items', indexes: [{name: 'name', key: {name: 1}, collation: {locale: 'en', strength: 2}}]}");
    old.run("{createUser: 'ann', pwd: 'secret', roles: ['readWrite']}");
  }

  @BeforeEach
  void emptyTheNewSet() {
    tapdb.clear();
    tapdb.run("{dropAllUsersFromDatabase: 1}");
    old.client().getDatabase(Move.STATE).drop();
  }

  @Test
  void theOfflineWay() throws IOException, InterruptedException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    // the dump's oplog begins with the last write before it
    old.run("{updateUser: 'ann', customData: {desk: 7}}");

    assertThat(page.complete(Page.blocks("The offline way", 1).getFirst(), 0))
        .contains("no differences");

    Contents.assertEqual(old, tapdb);
  }

  @Test
  void theLiveWayAndTheWayBack() throws IOException, InterruptedException {
    assertThat(page.complete(Page.blocks("Should you move", 1).getFirst(), 0))
        .contains("Nothing stands in the way");

    assertThat(move(Page.blocks("The live way", 2), old, tapdb))
        .containsSubsequence(
            "following", "no differences", "Switch the applications to " + tapdb.set().uri());

    assertThat(move(Page.blocks("The way back", 3).subList(1, 3), tapdb, old))
        .contains("Switch the applications to " + old.set().uri());
  }

  /** The first block keeps running until the second ends it; returns what that says. */
  private static String move(List<String> blocks, Deployment origin, Deployment target)
      throws IOException, InterruptedException {
    try (ToolProcess running = page.type(blocks.getFirst())) {
      Move.await(running, "the phase following", () -> running.hasSaid("following"));
      write(origin);
      String said = page.complete(blocks.getLast(), 0);
      Move.awaitExit(running, 0);
      assertThatThrownBy(() -> write(origin)).hasMessageContaining("371");
      Contents.assertEqual(origin, target);
      write(target);
      return said;
    }
  }

  private static void write(Deployment deployment) {
    try (MongoClient application = MongoClients.create(deployment.uri("ann:secret", "shop"))) {
      Script.run(application, "{insert: 'items', documents: [{name: 'Valve'}]}");
    }
  }
}
