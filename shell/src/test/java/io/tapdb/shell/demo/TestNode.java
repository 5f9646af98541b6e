// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.demo;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import io.tapdb.testkit.TestLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;

/** A node in its own process, with the classes of this build. */
public final class TestNode {
  private final DemoNode node;

  private TestNode(DemoNode node) {
    this.node = node;
  }

  /** Starts a node in an empty directory, with optional further options. */
  public static TestNode start(Path directory, String... options)
      throws IOException, InterruptedException {
    List<String> command = command();
    command.addAll(List.of(options));
    return new TestNode(DemoNode.start(command, directory, 0));
  }

  /** The command that starts a node. */
  public static List<String> command() {
    return TestLauncher.command("start", List.of("-Xmx512m"));
  }

  /** Its address, as in a replica set configuration. */
  public String host() {
    return "127.0.0.1:" + node.port();
  }

  /** The URI of one of its databases. */
  public String uri(String database) {
    return node.uri(database);
  }

  /** A client of one of its databases. */
  public TapClient client(String database) {
    return TapClient.connect(uri(database));
  }

  /** Kills it. */
  public void kill() throws InterruptedException {
    node.kill();
  }

  private List<String> damage() {
    try (TapClient client =
        TapClient.connect(
            "tapdb://" + host() + "/?directConnection=true&serverSelectionTimeoutMS=2000")) {
      Document reply = client.database("admin").runCommand(new Document("validateAll", 1));
      return reply.getList("errors", String.class);
    } catch (TapException unreadable) {
      return List.of();
    }
  }

  /** Stops it; if it can be read without a login, its collections must be valid. */
  public void close() throws InterruptedException {
    List<String> damage = damage();
    int code = node.stop();
    if (!damage.isEmpty()) {
      throw new AssertionError("the test leaves damaged collections: " + damage);
    }
    if (code != 0) {
      throw new IllegalStateException("the node ended with " + code);
    }
  }
}
