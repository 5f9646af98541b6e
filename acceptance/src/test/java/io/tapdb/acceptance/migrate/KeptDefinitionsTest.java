// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.client.MongoDatabase;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a move and its way back leave alone what is excluded, bring all documents of capped
 * collections, and give the old cluster the definitions that it had.
 */
@Tag("release")
class KeptDefinitionsTest {
  private static final String BEFORE =
      """
      {create: 'grown', capped: true, size: 20000}
      {insert: 'grown', documents: [*900 {_id: @, s: 'new'}]}
      {update: 'grown', updates: [{q: {}, u: {$set: {t: '~20'}}, multi: true}]}
      {create: 'lowered', capped: true, size: 65536, max: 100}
      {insert: 'lowered', documents: [*100 {_id: @}]}
      {collMod: 'lowered', cappedMax: 10}
      {insert: 'a', documents: [{_id: 1}]}
      {insert: 'a.b', documents: [{_id: 1}]}
      {createIndexes: 'a', indexes: [{key: {b: 1}, name: 'b'}, {key: {c: 1}, name: 'b.c'}]}
      {createIndexes: 'visits', indexes: [{key: {at: 1}, name: 'at', expireAfterSeconds: 60}]}
      {createIndexes: 'logins', indexes: [{key: {at: 1}, name: 'at', expireAfterSeconds: 90}]}
      {insert: 'c', documents: [{_id: 1}], $db: 'scratch'}""";

  /** A batch applies inserts last, which must not make the target delete. */
  private static final String ON_THE_WAY_BACK =
      """
      {insert: 'a', documents: [{_id: 2}]}
      {insert: 'a.b', documents: [{_id: 2}]}
      {drop: 'a.b'}
      {insert: 'grown', documents: [{_id: 'last'}]}
      {insert: 'lowered', documents: [{_id: 'last'}]}
      {update: 'grown', updates: [{q: {}, u: {$set: {u: '~20'}}, multi: true}]}""";

  private static final List<String> LEFT_OUT = List.of("scratch", "shop.a.$b.c", "shop.a.b");

  @TempDir private Path directory;

  @Test
  void inAndBack() throws IOException, InterruptedException {
    try (Deployment old =
            new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
        Deployment next = new Deployment(Product.TAPDB, directory.resolve("new"), false)) {
      old.startSet(1);
      next.startSet(1);
      assumeTrue(old.traits().contains("6"), "earlier versions stay within their caps");
      play(old, BEFORE);
      List<String> definitions = definitions(old);
      Move move = new Move(old.uri(), next.uri());

      String[] options = LEFT_OUT.stream().map(name -> "--exclude=" + name).toArray(String[]::new);
      try (ToolProcess run = move.start("run", options)) {
        Move.awaitFollowing(run);
        old.run("{insert: 'a.b', documents: [{_id: 3}]}");
        assertNamesWhatIsLeftOut(move.run("verify", 0));
      }
      try (ToolProcess back = move.start("finish", "--reverse")) {
        assertFinishes(back);
        assertSameDocuments(old, next);
        assertThat(documents(next, "lowered")).hasSize(100);
        assertThat(next.databases()).doesNotContain("scratch");
        assertThat(definitions(next))
            .noneMatch(each -> each.contains("a.b") || each.contains("b.c"));

        play(next, ON_THE_WAY_BACK);
        Move.await(back, "the way back", () -> documents(old, "a").size() == 2);
        renameAndAwait(next, "a", "z", old, back);
        renameAndAwait(next, "z", "a", old, back);
        try (ToolProcess finish =
            new Move(next.uri(), old.uri())
                .start("finish", "--exclude=shop.visits.$at", "--exclude=shop.logins")) {
          Move.awaitExit(finish, 0);
          assertThat(Move.awaitEvent(finish, "excluded").getList("names", String.class))
              .containsAll(LEFT_OUT)
              .contains("shop.z.$b.c");
          assertThat(Move.awaitEvent(finish, "finished").getBoolean("blocked")).isTrue();
        }
        Move.awaitExit(back, 0);
      }
      assertSameDocuments(old, next);
      assertThat(documents(old, "lowered")).hasSize(10);
      assertThat(documents(old, "a.b")).hasSize(2);
      assertThat(old.databases()).contains("scratch");
      assertThat(definitions(old)).isEqualTo(definitions);
    }
  }

  private static void renameAndAwait(
      Deployment at, String from, String to, Deployment follower, ToolProcess tool) {
    at.run("{renameCollection: 'shop." + from + "', to: 'shop." + to + "', $db: 'admin'}");
    Move.await(
        tool,
        "the rename",
        () -> follower.run("{count: '" + to + "'}").getNumber("n").intValue() == 2);
  }

  private static void assertFinishes(ToolProcess finish) {
    assertNamesWhatIsLeftOut(finish);
    assertThat(Move.awaitEvent(finish, "finished").getBoolean("blocked")).isTrue();
  }

  private static void assertNamesWhatIsLeftOut(ToolProcess tool) {
    assertThat(Move.awaitEvent(tool, "excluded").get("names")).isEqualTo(LEFT_OUT);
  }

  private static void play(Deployment at, String commands) {
    commands.lines().forEach(each -> at.run(Script.expand(each, 0, new SplittableRandom(1))));
  }

  private static void assertSameDocuments(Deployment one, Deployment other) {
    for (String name : List.of("a", "grown", "lowered")) {
      assertThat(documents(one, name)).isEqualTo(documents(other, name));
    }
  }

  private static List<Document> documents(Deployment at, String name) {
    return at.client().getDatabase("shop").getCollection(name).find().into(new ArrayList<>());
  }

  private static List<String> definitions(Deployment at) {
    MongoDatabase shop = at.client().getDatabase("shop");
    List<String> lines = new ArrayList<>();
    for (Document each : shop.listCollections()) {
      String name = each.getString("name");
      lines.add(name + " " + new TreeMap<>(each.get("options", Document.class)));
      shop.getCollection(name).listIndexes().forEach(index -> lines.add(name + " " + index));
    }
    return lines.stream().sorted().toList();
  }
}
