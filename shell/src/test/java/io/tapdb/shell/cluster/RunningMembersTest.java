// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster start} and {@code status} with members that are running already. */
@Tag("release")
@Timeout(300)
class RunningMembersTest {
  @TempDir private Path directory;
  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() throws InterruptedException {
    for (TestNode node : nodes) {
      node.kill();
    }
  }

  /** Starts a node whose data are where the set expects those of its port. */
  private int start(String... options) throws IOException, InterruptedException {
    Path own = Files.createDirectory(directory.resolve("node" + nodes.size()));
    List<String> all = new ArrayList<>(List.of("--replSet", "rs0", "--oplogSize", "64"));
    all.addAll(List.of(options));
    nodes.add(TestNode.start(own, all.toArray(String[]::new)));
    int port = Integer.parseInt(nodes.getLast().host().split(":", -1)[1]);
    Files.createSymbolicLink(directory.resolve("" + port), own.resolve("data"));
    return port;
  }

  private ToolRun status(String... options) {
    List<String> all = new ArrayList<>(List.of("cluster", "status", "--dir", directory.toString()));
    all.addAll(List.of(options));
    return ToolRun.of(all.toArray(String[]::new));
  }

  @Test
  void aSetThatSeemsToHaveNoConfigurationIsStartedAndItsSpareIsShown() throws Exception {
    int port = start("--setParameter", "enableTestCommands=1");
    LocalCluster set = new LocalCluster(directory, new Layout(1, false, port, Map.of()), List.of());
    LocalMember primary = set.start();
    primary.ask(
        Document.parse(
            "{configureFailPoint: 'failCommand', mode: {times: 2},"
                + " data: {failCommands: ['replSetGetConfig'], errorCode: 94}}"));

    assertThat(set.start().port()).isEqualTo(port);

    int spare = start();
    String add = "rs.add({host: '" + nodes.getLast().host() + "', spare: true});";
    String await = "while (rs.status().members[1].stateStr != 'SECONDARY') sleep(50)";
    assertThat(ToolRun.of("shell", nodes.getFirst().uri("test"), "--eval", add + await).err())
        .isEmpty();
    new Layout(0, false, spare, Map.of(), false, 1).write(directory);
    assertThat(status().out()).contains(" SPARE ");
    assertThat(status("--json").out()).contains("\"state\": \"SECONDARY\"", "\"spare\": true");
  }

  @Test
  void aMemberThatDemandsTlsIsNotDown() throws Exception {
    TestCa ca = TestCa.create(directory, "ca");
    String key = ca.issue("member", "CN=localhost").file().toString();
    int port =
        start(
            "--tlsMode=requireTLS",
            "--tlsCertificateKeyFile=" + key,
            "--tlsCAFile=" + ca.file(),
            "--tlsAllowConnectionsWithoutCertificates");
    new Layout(1, false, port, Map.of()).write(directory);

    var status = status();
    assertThat(status.out()).matches("\\d+ +\\d+ +STARTUP +\\S+");
    assertThat(status.err()).contains("require TLS");
  }
}
