// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static io.tapdb.acceptance.released.LinkedSets.SENT;
import static io.tapdb.acceptance.released.LinkedSets.SPARE;
import static io.tapdb.acceptance.released.LinkedSets.WRITTEN;
import static io.tapdb.acceptance.released.RunningDirectories.awaitIn;
import static io.tapdb.acceptance.released.RunningDirectories.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: replication between clusters, links to another set and spare members that a release has
 * stored go on where they were. Method: {@link LinkedSets} of each release that has these are kept;
 * this version starts them, finds what was in them, and uses each part.
 */
@Tag("release")
class ReleasedLinksTest {
  private static final Path KEPT = Released.KEPT.resolve("linked");

  @TempDir private static Path scratch;

  @TempDir private Path directory;

  @BeforeAll
  static void writeThoseOfThisVersion() throws IOException {
    if (Released.REWRITE) {
      new LinkedSets(scratch).write(KEPT.resolve(Released.version()));
    }
  }

  static List<String> releases() throws IOException {
    try (Stream<Path> all = Files.list(KEPT)) {
      return all.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void linkedSetsOfAReleaseGoOnWorking(String release) throws IOException {
    Path kept = KEPT.resolve(release);
    Packed.unpack(kept.resolve(LinkedSets.PACKED), directory);
    Document inventory = Document.parse(Files.readString(kept.resolve(DirectoryWriter.INVENTORY)));
    LinkedSets sets = new LinkedSets(directory);
    try (RunningDirectories west = sets.west()) {
      west.awaitEqual();
      for (TapClient member : west.all()) {
        Inventory.compare(Inventory.take(member), inventory.get("west", Document.class));
      }
      try (RunningDirectories east = sets.east()) {
        Inventory.compare(Inventory.take(east.primary()), inventory.get("east", Document.class));
        checkLinks(east.primary(), west.primary());
        checkReplica(east.primary(), west.primary());
      }
      Document compared = west.compare();
      assertThat(compared).containsEntry("differences", 0);
      assertThat(compared.get("last", Document.class).getLong("entries")).isPositive();
      checkTakeover(west.primary());
      checkSpare(west);
      west.kill();
    }
  }

  private static void checkLinks(TapClient east, TapClient west) {
    LinkedSets.order(east, WRITTEN, WRITTEN + 2);
    Document last = new Document("_id", WRITTEN + 1);
    for (String target : List.of("mirror", "odd", "archive")) {
      awaitIn(west, "copies", target, last);
    }
    assertThat(count(west, "mirror")).isEqualTo(WRITTEN + 2);
    assertThat(count(west, "odd")).isEqualTo(WRITTEN / 2 + 1);
    // a source that had lost its position would bring back the order that was deleted here
    assertThat(count(west, "archive")).isEqualTo(WRITTEN + 1);
    assertThat(count(west, "disabled")).isEqualTo(SENT);
    run(west, "admin", "{startReplication: 'copies.disabled'}");
    awaitIn(west, "copies", "disabled", last);
  }

  private static long count(TapClient west, String target) {
    return west.database("copies").collection(target).countDocuments(new Document());
  }

  private static void checkReplica(TapClient east, TapClient west) {
    run(east, "shop", "{insert: 'items', documents: [{_id: 'new'}]}");
    LinkedSets.awaitSame(east, west, "shop");
    assertThat(Inventory.take(west).get("shop.last"))
        .isEqualTo(Inventory.take(east).get("shop.last"));
    assertThat(LinkedSets.role(east, "shop")).isEqualTo("carried");
    assertThat(LinkedSets.role(west, "shop")).isEqualTo("followed");
    assertThat(LinkedSets.role(west, "old")).isEqualTo("held");
    assertThat(west.database("old").collection("notes").countDocuments(new Document())).isOne();
    assertThatThrownBy(() -> west.database("shop").collection("items").insertOne(new Document()))
        .hasMessageContaining("371");
    run(east, "admin", "{setClusterReplication: 'old', enabled: true}");
    LinkedSets.awaitSame(east, west, "old");
  }

  private static void checkTakeover(TapClient west) {
    Document reply = run(west, "admin", "{setClusterReplication: 1, enabled: false}");
    assertThat(reply.getList("takenOver", String.class)).containsExactlyInAnyOrder("shop", "old");
    assertThat(run(west, "shop", "{insert: 'empty', documents: [{}]}")).containsEntry("n", 1);
  }

  private static void checkSpare(RunningDirectories west) {
    TapClient primary = west.primary();
    assertThat(run(west.at(SPARE), "admin", "{hello: 1}")).containsEntry("hidden", true);
    String itself = run(primary, "admin", "{hello: 1}").getString("me");
    Document config = run(primary, "admin", "{replSetGetConfig: 1}").get("config", Document.class);
    config
        .getList("members", Document.class)
        .removeIf(each -> !each.getString("host").equals(itself) && !each.containsKey("spare"));
    config.append("version", config.getInteger("version") + 1).remove("term");
    primary.database("admin").runCommand(new Document("replSetReconfig", config));

    TestCluster.await(
        "the spare to take the vote",
        () -> !run(west.at(SPARE), "admin", "{hello: 1}").getBoolean("hidden", false));
    assertThat(RunningDirectories.status(primary)).containsEntry("votingMembersCount", 2);
  }
}
