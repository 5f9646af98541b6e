// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.set.Ports;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: programs and scripts that worked with a release work with this version. Method: every name
 * that they may use is in a list that only grows, and must still exist. {@code -Dreleased=rewrite}
 * adds the current names.
 */
@Tag("full")
class ReleasedNamesTest {
  @TempDir private static Path directory;

  private static ChildProcess node;
  private static TapClient client;
  private static int httpPort;

  /** A single-member set in the directory layout of {@code tapdb cluster}. */
  @BeforeAll
  static void start() throws IOException {
    Path data = directory.resolve("data");
    httpPort = Ports.next();
    node =
        NodeOnDirectory.process(
            data,
            List.of(
                "--replSet=rs0", "--oplogSize=64", "--logpath=" + log(), "--httpPort=" + httpPort));
    client = NodeOnDirectory.connect(node);
    String host = "127.0.0.1:" + node.port();
    admin("{replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '" + host + "'}]}}");
    TestCluster.await("a primary", () -> admin("{hello: 1}").getBoolean("isWritablePrimary"));
    Files.createSymbolicLink(directory.resolve("" + node.port()), data);
    Files.writeString(
        directory.resolve("cluster.json"),
        "{\"members\": 1, \"arbiter\": false, \"basePort\": %d, \"setParameter\": {}}"
            .formatted(node.port()));
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  private static Path log() {
    return directory.resolve("node.log");
  }

  private static Document admin(String command) {
    return client.database("admin").runCommand(Document.parse(command));
  }

  /** The names of one kind in released versions, one per line. */
  private static Set<String> released(String kind) throws IOException {
    Path file = file(kind);
    return Files.exists(file) ? new TreeSet<>(Files.readAllLines(file)) : new TreeSet<>();
  }

  private static Path file(String kind) {
    return Released.KEPT.resolve("names/" + kind + ".txt");
  }

  private static void check(String kind, Set<String> today) throws IOException {
    Set<String> missing = released(kind);
    missing.removeAll(today);
    assertThat(missing).as("%s that were released and are missing", kind).isEmpty();
    assertThat(today).isNotEmpty();
    if (Released.REWRITE) {
      Files.createDirectories(file(kind).getParent());
      Files.write(file(kind), today);
    }
  }

  @Test
  void commandsAndTheirFields() throws IOException {
    check("commands", new CommandNames(client).today(released("commands")));
  }

  @Test
  void parameters() throws IOException {
    Document parameters = admin("{getParameter: '*'}");
    parameters.keySet().removeAll(Set.of("ok", "$clusterTime", "operationTime"));
    check("parameters", new TreeSet<>(parameters.keySet()));
  }

  @Test
  void toolsAndTheirOptions() throws Exception {
    check("tools", ToolNames.today());
  }

  @Test
  void servicesAndTheirMessages() throws IOException {
    check("services", ServiceNames.today());
  }

  @Test
  void functionsOfTheShell() throws IOException {
    check("shell", ShellNames.today(uri()));
  }

  @Test
  void whatScriptsRead() throws IOException {
    check("output", OutputNames.today(uri(), directory, log()));
  }

  @Test
  void classesOfTheEmbeddedLibrary() throws IOException {
    check("embedded", EmbeddedNames.today());
  }

  @Test
  void routesOfHttp() throws Exception {
    check("routes", RouteNames.today(httpPort, released("routes")));
  }

  @Test
  void valuesOfTheChart() throws IOException {
    check("chart", ChartNames.today());
  }

  @Test
  void namesInTheDocs() throws IOException {
    check("papers", DocNames.today());
  }

  private static String uri() {
    return "tapdb://127.0.0.1:" + node.port() + "/test?directConnection=true";
  }
}
