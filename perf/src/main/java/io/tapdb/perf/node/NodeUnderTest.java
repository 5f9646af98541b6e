// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.node;

import io.tapdb.driver.TapClient;
import io.tapdb.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node in its own process, with a client. */
public final class NodeUnderTest implements AutoCloseable {
  private static final String LAUNCHER = "perf.launcher";
  static final String READY = "Waiting for connections";

  private final ChildProcess process;
  private final TapClient client;

  private NodeUnderTest(ChildProcess process, TapClient client) {
    this.process = process;
    this.client = client;
  }

  /**
   * Starts a node on a directory with additional options: through the launcher named by {@code
   * -Dperf.launcher}, else from this process's class path with the same flags.
   */
  public static NodeUnderTest start(Path dbpath, String... options) throws IOException {
    return start(launcher(), dbpath, options);
  }

  /** As above, through the launcher of another build. */
  public static NodeUnderTest start(String launcher, Path dbpath, String... options)
      throws IOException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--dbpath", dbpath.toString(), "--port", "0"));
    arguments.addAll(List.of(options));
    ChildProcess process = process(launcher, arguments, List.of());
    return new NodeUnderTest(
        process, TapClient.connect("tapdb://127.0.0.1:" + process.port() + "/test"));
  }

  /** Starts a node process with these options and waits until it is ready. */
  public static ChildProcess process(List<String> arguments) throws IOException {
    return process(arguments, List.of());
  }

  /** As above, with JVM flags that take precedence over the usual ones. */
  public static ChildProcess process(List<String> arguments, List<String> jvmFlags)
      throws IOException {
    return process(launcher(), arguments, jvmFlags);
  }

  /** Starts a node process from this class path, with additional environment variables. */
  public static ChildProcess process(Map<String, String> variables, List<String> arguments)
      throws IOException {
    List<String> command = JvmFlags.java(List.of());
    command.add(Main.class.getName());
    command.addAll(arguments);
    return ChildProcess.start(command, variables, READY);
  }

  /** The launcher that is used unless another is named, or an empty string. */
  public static String launcher() {
    return System.getProperty(LAUNCHER, "");
  }

  /**
   * As above, through the launcher of another build.
   *
   * @param launcher path of the launcher, or an empty string for this process's class path
   */
  public static ChildProcess process(String launcher, List<String> arguments, List<String> jvmFlags)
      throws IOException {
    if (launcher.isEmpty()) {
      List<String> command = JvmFlags.java(jvmFlags);
      command.add(Main.class.getName());
      command.addAll(arguments);
      return ChildProcess.start(command, Map.of(), READY);
    }
    List<String> command = new ArrayList<>(List.of(launcher, "start"));
    command.addAll(arguments);
    return ChildProcess.start(command, JvmFlags.forLauncher(jvmFlags), READY);
  }

  /** The JVM flags of the node, for processes to compare it with. */
  public List<String> jvmFlags() throws IOException {
    return JvmFlags.of(process.pid());
  }

  public TapClient client() {
    return client;
  }

  public String uri() {
    return "tapdb://127.0.0.1:" + process.port() + "/test";
  }

  public int port() {
    return process.port();
  }

  public long pid() {
    return process.pid();
  }

  /** Time from the start of the process to the ready line. */
  public Duration readyAfter() {
    return process.readyAfter();
  }

  /** Resident memory, as reported by Linux. */
  public long residentBytes() throws IOException {
    return process.residentBytes();
  }

  /** CPU time that the node has used so far. */
  public Duration cpuTime() {
    return process.cpuTime();
  }

  /** Deletes a directory with its content. */
  public static void delete(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(each);
      }
    }
  }

  @Override
  public void close() {
    client.close();
    process.close();
  }
}
