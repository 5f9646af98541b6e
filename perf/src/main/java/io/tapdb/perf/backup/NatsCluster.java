// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.backup;

import io.tapdb.harness.set.Ports;
import io.tapdb.harness.set.TestCluster;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;

/** Three servers of NATS with JetStream and default settings, on free loopback ports. */
final class NatsCluster implements AutoCloseable {
  static final int SERVERS = 3;
  static final String MISSING = "without NATS, which Debian has as the package nats-server";

  private static final int ANSWER_MILLIS = 10_000;

  /** The ports of clients, then those of routes, then those of monitoring. */
  private final List<Integer> ports = new ArrayList<>();

  private final List<Process> processes = new ArrayList<>();

  /** Starts the servers, and waits until JetStream has a leader. */
  NatsCluster(Path program, Path directory) throws IOException {
    while (ports.size() < 3 * SERVERS) {
      ports.add(Ports.next());
    }
    try {
      for (int server = 0; server < SERVERS; server++) {
        processes.add(
            start(program, Files.createDirectories(directory.resolve("n" + server)), server));
      }
      TestCluster.await("a leader of NATS", () -> statuses().allMatch(NatsCluster::hasLeader));
    } catch (IOException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** The program, if it is on the path or where Debian installs it. */
  static Optional<Path> installed() {
    String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
    return Stream.of(path.split(File.pathSeparator, -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, "nats-server"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private Process start(Path program, Path directory, int server) throws IOException {
    String routes =
        IntStream.range(0, SERVERS).mapToObj(this::route).collect(Collectors.joining(","));
    return new ProcessBuilder(
            program.toString(),
            "--name=n" + server,
            "--addr=127.0.0.1",
            "--port=" + ports.get(server),
            "--http_port=" + monitoringPort(server),
            "--jetstream",
            "--store_dir=" + directory,
            "--cluster_name=bench",
            "--cluster=" + route(server),
            "--routes=" + routes)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  private String route(int server) {
    return "nats://127.0.0.1:" + ports.get(SERVERS + server);
  }

  private int monitoringPort(int server) {
    return ports.get(2 * SERVERS + server);
  }

  String uri() {
    return "nats://127.0.0.1:" + ports.getFirst();
  }

  /** Whether every server has exactly that many messages in its own store. */
  boolean allHave(long messages) {
    return statuses()
        .allMatch(
            status -> status.get("messages") instanceof Number n && n.longValue() == messages);
  }

  private static boolean hasLeader(Document status) {
    return status.get("meta_cluster", new Document()).containsKey("leader");
  }

  private Stream<Document> statuses() {
    return IntStream.range(0, SERVERS).mapToObj(this::status);
  }

  /** The state of JetStream on a server; empty if it does not answer. */
  private Document status(int server) {
    try {
      URI page = URI.create("http://127.0.0.1:" + monitoringPort(server) + "/jsz");
      URLConnection connection = page.toURL().openConnection(Proxy.NO_PROXY);
      connection.setReadTimeout(ANSWER_MILLIS);
      try (InputStream reply = connection.getInputStream()) {
        return Document.parse(new String(reply.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException silent) {
      return new Document();
    }
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
