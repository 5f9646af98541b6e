// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Goal: processes with a list of members become a secured set without any command. */
@Timeout(300)
@Tag("full")
class SelfFormingSetTest {
  @TempDir private Path directory;

  @Test
  void aSetFormsWithTlsAndAFirstUserOnceItsNamesResolve() throws IOException {
    Path hosts = Files.writeString(directory.resolve("hosts"), "");
    Path password = Files.writeString(directory.resolve("password"), SecuredNodes.password("root"));
    try (SecuredNodes nodes = new SecuredNodes(directory)) {
      String members =
          "a.test:" + nodes.port(nodes.newMember()) + ",b.test:" + nodes.port(nodes.newMember());
      nodes.withHosts(hosts);
      nodes.withVariables(
          Map.of(
              "TAPDB_REPL_SET",
              "rs0",
              "TAPDB_MEMBERS",
              members,
              "TAPDB_INITDB_ROOT_USERNAME",
              "root",
              "TAPDB_INITDB_ROOT_PASSWORD_FILE",
              password.toString()));
      List<String> options =
          nodes.tlsOptions(
              "requireTLS",
              "--tlsAllowInvalidHostnames",
              "--keyFile",
              nodes.keyFile("key", "sharedByAllMembers"));
      List<String> byName = new ArrayList<>(options);
      byName.addAll(List.of("--bind_ip", "a.test"));

      Files.createFile(nodes.logFile(0));
      CompletableFuture<Void> late = nodes.startSoon(0, byName);
      try {
        nodes.start(1, options);
        nodes.awaitLog(0, "Waiting for a name in --bind_ip");
        assertThat(nodes.awaitLog(1, "has not found itself")).contains("b.test");
      } finally {
        Files.writeString(hosts, "127.0.0.1 a.test b.test\n");
        late.join();
      }
      awaitUser(nodes, 0);
      awaitUser(nodes, 1);

      nodes.process(0).kill();
      NodeUnderTest.delete(nodes.dataDirectory(0));
      nodes.start(0, options);

      awaitUser(nodes, 0);
      assertThat(nodes.log(0) + nodes.log(1)).containsOnlyOnce("Founded the set");
    }
  }

  private static void awaitUser(SecuredNodes nodes, int member) {
    nodes.awaitServing(member);
    Runnable status =
        () -> SecuredNodes.run(nodes.direct(member, "root"), "admin", "{replSetGetStatus: 1}");
    TestCluster.await("the first user", () -> SecuredNodes.code(status) == 0);
  }
}
