// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static io.tapdb.acceptance.backup.KilledBackupTest.tool;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.access.SecuredNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a backup needs the role backup, works over TLS, and brings users and roles along. */
@Tag("full")
class SecuredBackupTest {
  @TempDir private Path directory;

  @Test
  void onlyTheRoleBackupGetsTheFilesAndTheUsersAreInThem() throws IOException {
    Path dir = directory.resolve("backup");
    try (SecuredNodes source = new SecuredNodes(directory.resolve("source"));
        SecuredNodes target = new SecuredNodes(directory.resolve("target"))) {
      source
          .startAlone(source.tlsOptions("preferTLS", "--auth", "--storageEngine", "memory"))
          .createUsers();
      SecuredNodes.run(source.client("app"), "shop", "{insert: 'stock', documents: [{_id: 1}]}");
      String caOption = "--tlsCAFile=" + source.ca().file();
      String open = source.uri(SecuredNodes.NOBODY);

      assertThat(tool("backup", open, caOption, "--dir", dir))
          .contains("needs a user with the role backup");
      assertThat(tool("backup", source.uri("ro"), caOption, "--dir", dir))
          .contains("lacks the action find on any resource");
      assertThat(tool("backup", open, caOption, "--dir", dir, "-u", "bak", "-p", "mistyped"))
          .contains("cannot log in")
          .doesNotContain("mistyped");
      assertThat(
              tool(
                  "backup",
                  source.uri("bak") + "&tls=true&serverSelectionTimeoutMS=0",
                  "--dir",
                  dir))
          .contains("TLS handshake failed")
          .doesNotContain("--tlsMode");
      assertThat(tool("restore", "--dir", dir, "--check")).contains("has no backup");
      assertThat(tool("backup", source.uri("bak"), caOption, "--dir", dir))
          .contains(" is complete");

      assertThat(tool("restore", "--dir", dir, "--dbpath", target.dataDirectory(0)))
          .contains("Restored 1 collection");
      target.startAlone(List.of("--auth"));
      assertThat(SecuredNodes.run(target.client("ro"), "shop", "{count: 'stock'}").getInteger("n"))
          .isEqualTo(1);
      assertThat(
              SecuredNodes.code(
                  () -> SecuredNodes.run(target.client("ro"), "shop", "{drop: 'stock'}")))
          .isEqualTo(13);
    }
  }
}
