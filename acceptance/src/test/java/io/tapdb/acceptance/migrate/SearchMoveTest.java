// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Eventually;
import io.tapdb.tools.migrate.verify.Difference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: search indexes move between servers that have search, and are named where they cannot. */
@Tag("release")
class SearchMoveTest {
  private static final String ALL = "definition: {mappings: {dynamic: true}}";
  private static final String VECTORS =
      "type: 'vectorSearch', definition: {fields: [{type: 'vector', path: 'v', numDimensions: 2, similarity: 'cosine'}]}";

  @TempDir private Path directory;

  private static void create(Deployment in, String name, String rest) {
    in.run("{createSearchIndexes: 'items', indexes: [{name: '" + name + "', " + rest + "}]}");
  }

  private static List<String> listed(Deployment in) {
    return in.client()
        .getDatabase("shop")
        .getCollection("items")
        .listSearchIndexes()
        .map(each -> each.get("name") + " " + each.get("type") + " " + each.get("status"))
        .into(new ArrayList<>());
  }

  private static List<String> differences(SteppedMove move) {
    return Difference.ofSearchIndexes(move.route).stream().map(Difference::text).toList();
  }

  @Test
  void definitionsMoveAndSoDoTheirChanges() throws IOException, InterruptedException {
    try (Deployment old = new Deployment(Product.TAPDB, directory.resolve("old"), false);
        Deployment tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false)) {
      old.startSet(1);
      tapdb.startSet(1);
      old.run("{insert: 'items', documents: [{t: 'tea', v: [1, 0]}]}");
      List.of("changed", "dropped", "retyped").forEach(name -> create(old, name, ALL));
      try (SteppedMove move = new SteppedMove(old, tapdb)) {
        assertThat(listed(tapdb))
            .containsExactly(
                "changed search READY", "dropped search READY", "retyped search READY");

        old.run("{updateSearchIndex: 'items', name: 'changed', definition: {mappings: {}}}");
        old.run("{dropSearchIndex: 'items', name: 'dropped'}");
        old.run("{dropSearchIndex: 'items', name: 'retyped'}");
        create(old, "retyped", VECTORS);
        create(old, "added", ALL);
        assertThat(differences(move))
            .containsExactlyInAnyOrder(
                "the search index changed has another definition",
                    "the search index retyped has another definition",
                "the search index dropped is only at the target",
                    "the search index added is missing");
        Eventually.passes(
            () -> {
              move.catchUp();
              assertThat(differences(move)).isEmpty();
            });
      }
      create(old, "last", ALL);
      create(old, "stays", ALL);
      Move move = new Move(old.uri(), tapdb.uri());
      try (ToolProcess finish = move.start("finish", "--exclude", "shop.items.$stays")) {
        Move.awaitExit(finish, 0);
      }
      assertThat(listed(tapdb))
          .containsExactlyInAnyOrder(
              "changed search READY",
              "retyped vectorSearch READY",
              "added search READY",
              "last search READY");
    }
  }

  @Test
  void aMongoDbWithoutSearchTakesNoneAndDropsNone() throws IOException, InterruptedException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    try (Deployment old =
            new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
        Deployment tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false)) {
      old.startSet(1);
      tapdb.startSet(1);
      old.run("{insert: 'items', documents: [{t: 'tea'}]}");
      try (SteppedMove move = new SteppedMove(old, tapdb)) {
        create(tapdb, "prepared", ALL);
        move.mover.completeSearchIndexes();
        assertThat(listed(tapdb)).containsExactly("prepared search READY");
        assertThat(differences(move)).isEmpty();
        assertThat(move.route.unmovedSearchIndexes()).isEmpty();
        move.mover.end();

        try (SteppedMove back = move.reversed(tapdb, old)) {
          assertThat(differences(back)).isEmpty();
          assertThat(back.route.unmovedSearchIndexes())
              .containsExactly(
                  "shop.items: the search index prepared does not move: the target has no search");
        }
      }
    }
  }
}
