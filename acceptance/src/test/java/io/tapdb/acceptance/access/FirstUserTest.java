// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.code;
import static io.tapdb.acceptance.access.SecuredNodes.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.Ports;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.TestLauncher;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How an operator gets into a node: the first user, and a lost password. */
@Timeout(300)
@Tag("full")
class FirstUserTest {
  @TempDir private Path directory;
  private int port;

  @BeforeEach
  void choosePort() throws IOException {
    port = Ports.next();
  }

  private ChildProcess start(Map<String, String> variables, String... options) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("--dbpath", directory.resolve("data").toString()));
    arguments.addAll(List.of("--port", String.valueOf(port), "--oplogSize", "64", "--auth"));
    arguments.addAll(List.of(options));
    return NodeUnderTest.process(variables, arguments);
  }

  private static MongoClient connect(ChildProcess node, String login, String options) {
    return MongoClients.create(
        "mongodb://" + login + "127.0.0.1:" + node.port() + "/?directConnection=true" + options);
  }

  private static int status(ChildProcess node, String login) {
    try (MongoClient client = connect(node, login + "@", "")) {
      return code(() -> run(client, "admin", "{serverStatus: 1}"));
    }
  }

  private static Map<String, String> root(String password) {
    return Map.of("TAPDB_INITDB_ROOT_USERNAME", "boss", "TAPDB_INITDB_ROOT_PASSWORD", password);
  }

  @Test
  void check02And11TheExceptionAndMechanismsCanBeSwitchedOff() throws IOException {
    try (ChildProcess node =
            start(
                Map.of(),
                "--setParameter",
                "enableLocalhostAuthBypass=false",
                "--setParameter",
                "authenticationMechanisms=SCRAM-SHA-256");
        MongoClient nobody = connect(node, "", "");
        MongoClient old = connect(node, "a:b@", "&authMechanism=SCRAM-SHA-1")) {
      assertThat(code(() -> run(nobody, "admin", "{createUser: 'a', pwd: 'b', roles: ['root']}")))
          .isEqualTo(13);
      assertThat(code(() -> run(old, "admin", "{ping: 1}"))).isEqualTo(334);
    }
  }

  private void reset(String password) throws IOException, InterruptedException {
    List<String> command = TestLauncher.command("user", List.of());
    command.addAll(List.of("reset", "--dbpath", directory.resolve("data").toString(), "boss"));

    Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream in = tool.getOutputStream()) {
      in.write((password + "\n").getBytes(UTF_8));
    }
    String said = new String(tool.getInputStream().readAllBytes(), UTF_8);
    assertThat(tool.waitFor()).as(said).isZero();
    assertThat(said).contains("boss@admin").doesNotContain(password);
  }

  @Test
  void aMemberMakesTheFirstUserAndResetsItsPasswordOnceWhenItLeads() throws Exception {
    String[] options = {"--replSet", "rs0"};
    try (ChildProcess node = start(root("first"), options);
        MongoClient nobody = connect(node, "", "")) {
      run(nobody, "admin", "{replSetInitiate: 1}");
      TestCluster.await("the first user", () -> status(node, "boss:first") == 0);
    }
    reset("second");
    Path request = directory.resolve("data/user-reset.json");
    byte[] copy = Files.readAllBytes(request);
    try (ChildProcess node = start(root("ignored"), options);
        MongoClient boss = connect(node, "boss:second@", "")) {
      TestCluster.await("the reset", () -> !Files.exists(request));
      assertThat(status(node, "boss:first")).isEqualTo(18);
      assertThat(run(boss, "admin", "{getLog: 'startupWarnings'}").toJson())
          .contains("were not used", "request to reset a password")
          .doesNotContain("ignored");
      run(boss, "admin", "{updateUser: 'boss', pwd: 'third'}");
    }
    // as if another member had been given the same request, and led later
    Files.write(request, copy);
    try (ChildProcess node = start(Map.of(), options)) {
      TestCluster.await("the end of the request", () -> !Files.exists(request));
      assertThat(status(node, "boss:third")).isZero();
    }
  }

  @Test
  void aStandaloneNodeHasItsFirstUserWhenItsPortOpens() throws IOException {
    try (ChildProcess node = start(root("first"))) {
      assertThat(status(node, "boss:first")).isZero();
    }
  }
}
