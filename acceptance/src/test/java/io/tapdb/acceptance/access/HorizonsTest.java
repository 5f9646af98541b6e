// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: drivers and tools that reach a set through other ports stay on those, while the set forms,
 * grows and loses its primary. Method: the members are at 127.0.0.1, and their horizon at
 * localhost.
 */
@Timeout(300)
@Tag("release")
class HorizonsTest {
  private static final String SHOP = "/shop?replicaSet=rs0&w=majority";

  private final List<ForwardedPort> outside = new ArrayList<>();
  private final Path directory;
  private final SecuredNodes nodes;

  HorizonsTest(@TempDir Path directory) {
    this.directory = directory;
    nodes = new SecuredNodes(directory);
  }

  @AfterEach
  void end() throws IOException {
    nodes.close();
    for (ForwardedPort port : outside) {
      port.close();
    }
  }

  @Test
  void clientsFromOutsideStayOutside() throws Exception {
    formAndGrow();
    int first = nodes.primary();
    String seed = outside.get((first + 1) % 3).address();
    String options = SHOP + "&tlsCAFile=" + nodes.ca().file();
    String uri = "tapdb://" + seed + options;
    toolsFindThePrimary(uri, outside.get(first));

    MongoClient official = nodes.connect("mongodb://" + seed + SHOP);
    try (TapClient own = TapClient.connect(uri)) {
      bothWrite(official, own, outside.get(first));
      nodes.process(first).kill();
      TestCluster.await("another primary", () -> nodes.primary() >= 0);
      bothWrite(official, own, outside.get(nodes.primary()));
      assertThat(own.database().collection("orders").find().toList()).hasSize(4);
    }
    assertThat(official.getClusterDescription().getServerDescriptions())
        .map(server -> server.getAddress().toString())
        .containsExactlyInAnyOrderElementsOf(outside.stream().map(ForwardedPort::address).toList());
    try (TapClient inside = TapClient.connect("tapdb://" + nodes.host(nodes.primary()) + options)) {
      assertThat(
              inside.database().runCommand(new Document("hello", 1)).getList("hosts", String.class))
          .containsExactly(nodes.host(0), nodes.host(1), nodes.host(2));
    }
  }

  private void formAndGrow() throws IOException {
    for (int i = 0; i < 3; i++) {
      outside.add(new ForwardedPort(nodes.port(nodes.newMember())));
    }
    CompletableFuture.allOf(nodes.startSoon(0, options(2)), nodes.startSoon(1, options(2))).join();
    nodes.awaitServing(0);
    nodes.awaitServing(1);
    nodes.start(2, options(3));
    nodes.awaitServing(2);
    TestCluster.await("three voters", () -> voters(0) == 3 && voters(1) == 3 && voters(2) == 3);
    TestCluster.await("a primary", () -> nodes.primary() >= 0);
  }

  private int voters(int member) {
    return SecuredNodes.run(nodes.direct(member, NOBODY), "admin", "{replSetGetStatus: 1}")
        .getInteger("votingMembersCount");
  }

  private List<String> options(int size) throws IOException {
    return nodes.tlsOptions(
        "requireTLS",
        "--replSet=rs0",
        IntStream.range(0, size)
            .mapToObj(nodes::host)
            .collect(Collectors.joining(",", "--members=", "")),
        outside.stream()
            .limit(size)
            .map(ForwardedPort::address)
            .collect(Collectors.joining(",", "--horizons=outside=", "")));
  }

  /** The URI names a secondary only, and no other client uses the forwarded ports yet. */
  private void toolsFindThePrimary(String uri, ForwardedPort primary) throws Exception {
    for (List<Object> tool :
        List.<List<Object>>of(
            List.of("backup", uri, "--dir", directory.resolve("backup")),
            List.of("stat", uri, "--count", 1),
            List.of("report", uri, "--support", directory.resolve("support.json")))) {
      int before = primary.connections();
      ToolProcess.run(tool.toArray());
      assertThat(primary.connections()).as("%s", tool).isGreaterThan(before);
    }
  }

  private static void bothWrite(MongoClient official, TapClient own, ForwardedPort primary) {
    official.getDatabase("shop").getCollection("orders").insertOne(new Document());
    own.database().collection("orders").insertOne(new Document());
    Document hello = new Document("hello", 1);
    assertThat(
            List.of(
                official.getDatabase("shop").runCommand(hello), own.database().runCommand(hello)))
        .map(reply -> reply.getString("me"))
        .containsOnly(primary.address());
  }
}
