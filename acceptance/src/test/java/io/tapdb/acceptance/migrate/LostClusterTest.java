// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonValue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: when the new cluster is killed after {@code finish --reverse}, the commands of the page let
 * the old one serve writes and expire as before. The tool has the roles that the page lists.
 */
@Tag("release")
class LostClusterTest {
  private static final String CAPPED = "{listCollections: 1, filter: {name: 'last'}}";

  @TempDir private Path directory;
  @AutoClose private Deployment old;
  @AutoClose private Deployment tapdb;

  @BeforeEach
  void startBoth() throws IOException {
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), true);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), true);
    old.startSet(1);
    tapdb.startSet(1);
    Expiring.create(old);
    old.run("{create: 'last', capped: true, size: 20000, max: 10}");
    old.run("{createUser: 'ann', pwd: 'secret', roles: ['readWrite']}");
    old.run("{createRole: 'fixer', privileges: [], roles: ['restore'], $db: 'admin'}");
    old.run("{createUser: 'ops', pwd: 'secret', roles: ['fixer'], $db: 'admin'}");
  }

  @Test
  void theOldClusterTakesOver() throws IOException, InterruptedException {
    BsonValue caps = old.run(CAPPED).get("cursor");
    Page page = Page.in(directory, login(old, "the origin"), login(tapdb, "the target"));
    List<String> back = Page.blocks("The way back", 3);

    try (ToolProcess run = page.type(Page.blocks("The live way", 2).getFirst())) {
      Move.await(run, "the phase following", () -> run.hasSaid("following"));
      assertThat(page.complete(back.get(1), 1)).contains("lacks", "nothing was blocked");
      write(old, "before");
    }
    for (Deployment each : List.of(old, tapdb)) {
      each.run("{updateUser: 'mover', roles: " + roles("both sides") + ", $db: 'admin'}");
    }
    assertThat(page.complete(back.getFirst(), 0)).contains("user admin.ops", "user admin.root");

    try (ToolProcess reverse = page.type(back.get(1))) {
      Move.await(
          reverse,
          "the way back",
          () ->
              reverse.hasSaid("The old cluster follows")
                  && !Expiring.ages(old).equals(Expiring.AGES));
      assertThat(String.join("\n", reverse.lines())).contains("user admin.ops");
      Instant written = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      tapdb.run("{createUser: 'bob', pwd: 'secret', roles: ['read']}");
      write(tapdb, "after");
      Move.await(
          reverse,
          "the writes",
          () -> has(old, "after") && old.run("{usersInfo: 'bob'}").getArray("users").size() == 1);
      assertThatThrownBy(() -> write(old, "blocked")).hasMessageContaining("371");
      assertThat(page.complete("tapdb migrate run --restart --from \"$NEW\" --to \"$OLD\"", 1))
          .contains("would drop the data of the old cluster");
      tapdb.set().process(0).kill();

      String said = page.complete(Page.blocks("If the new cluster is lost", 1).getFirst(), 0);

      assertThat(Instant.parse(said.replaceAll("(?s).*reach up to (\\S+);.*", "$1")))
          .isAfterOrEqualTo(written);
      assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
      assertThat(old.run(CAPPED).get("cursor")).isEqualTo(caps);
      write(old, "served");
      old.run("{setParameter: 1, ttlMonitorSleepSecs: 1, $db: 'admin'}");

      // the tool that still runs must not follow a cluster that comes back
      tapdb.set().restart(0);
      tapdb.set().primary();
      Move.awaitExit(reverse, 1);
      assertThat(reverse.lines().getLast()).contains("abandon or takeover");
    }
    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
    Expiring.awaitExpiry(old);
  }

  /** Makes the tool's user, with the roles of that row of the page. */
  private static String login(Deployment deployment, String row) throws IOException {
    deployment.run("{createUser: 'mover', pwd: 'secret', roles: " + roles(row) + ", $db: 'admin'}");
    return deployment.uri("mover:secret", "admin");
  }

  private static String roles(String row) throws IOException {
    String line =
        Page.section("Roles")
            .lines()
            .filter(each -> each.startsWith("| " + row))
            .findAny()
            .orElseThrow();
    return Pattern.compile("`(\\w+)`")
        .matcher(line)
        .results()
        .map(role -> "'" + role.group(1) + "'")
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static void write(Deployment deployment, String id) {
    try (MongoClient application = MongoClients.create(deployment.uri("ann:secret", "shop"))) {
      Script.run(application, "{insert: 'visits', documents: [{_id: '" + id + "'}]}");
    }
  }

  private static boolean has(Deployment deployment, String id) {
    return deployment.run("{count: 'visits', query: {_id: '" + id + "'}}").getNumber("n").intValue()
        == 1;
  }
}
