// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.driver.TapClient;
import io.tapdb.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A node in its own process, with a client. */
final class ChildNode implements AutoCloseable {
  private static final String HEAP = "256m";

  private final ServerProcess process;
  private TapClient client;

  private ChildNode(ServerProcess process) {
    this.process = process;
  }

  /** Starts a process that need not become ready. */
  static ChildNode begin(Path directory, String... options) throws IOException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--dbpath", directory.resolve("data").toString(), "--port", "0"));
    arguments.addAll(List.of(options));
    return new ChildNode(ServerProcess.launch(HEAP, arguments));
  }

  /** Starts a node and waits until it serves. */
  static ChildNode start(Path directory, String... options) throws Exception {
    ChildNode node = begin(directory, options);
    node.process.awaitReady();
    node.client = TapClient.connect("tapdb://127.0.0.1:" + node.process.port() + "/test");
    return node;
  }

  long pid() {
    return process.pid();
  }

  TapClient client() {
    return client;
  }

  /** Waits for a log line with this text, because the log is written asynchronously. */
  void awaitLog(String text) throws IOException, InterruptedException {
    process.awaitLine(text);
  }

  String errors() {
    return String.join("\n", process.err());
  }

  /** Waits for a process that ends by itself; returns its exit code. */
  int exitCode() throws InterruptedException {
    return process.exitCode();
  }

  /** Kills the process like {@code kill -9}. */
  void kill() throws InterruptedException {
    client.close();
    process.kill();
  }

  /** Stops the process and returns its exit code. */
  int stop() throws InterruptedException {
    client.close();
    process.terminate();
    return exitCode();
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
    process.close();
  }
}
