// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.node;

import io.tapdb.driver.TapClient;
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
   * -Dperf.launcher}, else through this checkout's launcher.
   */
  public static NodeUnderTest start(Path dbpath, String... options) throws IOException {
    return start(launcher(), dbpath, options);
  }

  /** Starts a node on a directory through the launcher of another build. */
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

  /** Starts a node's process with JVM flags that take precedence over the usual ones. */
  public static ChildProcess process(List<String> arguments, List<String> jvmFlags)
      throws IOException {
    return process(launcher(), arguments, jvmFlags);
  }

  /** Starts a node process of this checkout, with additional environment variables. */
  public static ChildProcess process(Map<String, String> variables, List<String> arguments)
      throws IOException {
    List<String> command = command("", "start");
    command.addAll(arguments);
    return ChildProcess.start(command, variables, READY);
  }

  /** The launcher that is used unless another is named, or an empty string. */
  public static String launcher() {
    return System.getProperty(LAUNCHER, "");
  }

  /**
   * Starts a node's process through the launcher of another build.
   *
   * @param launcher path of the launcher, or an empty string for this checkout's launcher
   */
  public static ChildProcess process(String launcher, List<String> arguments, List<String> jvmFlags)
      throws IOException {
    List<String> command = command(launcher, "start");
    command.addAll(arguments);
    return ChildProcess.start(command, JvmFlags.forLauncher(jvmFlags), READY);
  }

  /**
   * The beginning of a command line for a node or a tool.
   *
   * @param launcher path of a launcher, or an empty string for this checkout's launcher, which then
   *     builds nothing: without a current build, it runs this process's classes
   */
  public static List<String> command(String launcher, String name) {
    return new ArrayList<>(
        launcher.isEmpty()
            ? List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "TAPDB_CLASS_PATH=" + System.getProperty("java.class.path"),
                System.getProperty("tapdb.root") + "/tapdb",
                name)
            : List.of(launcher, name));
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
