// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A data directory in which 0.6.0 has restored the users ann, bob and eve and the roles clerk and
 * payroll, granted eve a role, created dan, and was killed before it had flushed any of that.
 */
@Tag("full")
class DamagedUsersTest {
  private static final Path DIRECTORY =
      Path.of("src/test/resources/released/damaged-users" + Packed.ENDING);

  @TempDir Path directory;
  private TapClient client;

  private Document run(String database, String command) {
    return client.database(database).runCommand(Document.parse(command));
  }

  @Test
  void itOpensSaysSoAndIsRepaired() throws IOException {
    Packed.unpack(DIRECTORY, directory);
    try (ChildProcess node = NodeOnDirectory.process(directory, List.of("--replSet", "rs0"));
        TapClient connected = NodeOnDirectory.connect(node)) {
      client = connected;
      String member = "{_id: 0, host: '127.0.0.1:" + node.port() + "'}";
      run("admin", "{replSetInitiate: {_id: 'rs0', members: [" + member + "]}}");
      TestCluster.await(
          "a primary", () -> run("admin", "{hello: 1}").getBoolean("isWritablePrimary"));
      assertThat(run("shop", "{count: 'orders'}").getInteger("n")).isEqualTo(1);
      assertThat(run("admin", "{validateAll: 1}").getBoolean("valid")).isFalse();
      assertThat(run("admin", "{replSetHealth: 1}").toJson())
          .contains("usersDamaged", "admin.system.roles", "repairUsersAndRoles");
      assertThatThrownBy(() -> run("shop", "{dropUser: 'ann'}"))
          .hasMessageContaining("repairUsersAndRoles");

      Document repaired = run("admin", "{repairUsersAndRoles: 1}");

      assertThat(repaired.get("lostUsers")).isEqualTo(List.of("shop.ann", "shop.bob"));
      assertThat(repaired.get("lostRoles")).isEqualTo(List.of("shop.clerk"));
      assertThat(run("admin", "{validateAll: 1}").getBoolean("valid")).isTrue();
      assertThat(run("admin", "{replSetHealth: 1}").toJson()).doesNotContain("usersDamaged");
      assertThat(run("shop", "{usersInfo: 'eve'}").toJson()).contains("readWrite");
      run("admin", "{_mergeAuthzCollections: 1, tempUsersCollection: 'admin.tempusers', db: ''}");
      assertThat(run("shop", "{usersInfo: 1}").getList("users", Document.class))
          .extracting(user -> user.get("user"))
          .containsExactlyInAnyOrder("ann", "bob", "dan", "eve");
    }
  }
}
