// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs lines of bash with an empty environment, in which {@code tapdb} is the launcher of an
 * unpacked archive. The lines pass through files, because the locale of this process may know only
 * ASCII.
 */
final class BareShell implements AutoCloseable {
  /** What the JVM and the libraries print when something is wrong with the installation. */
  private static final Pattern TROUBLE =
      Pattern.compile(
          "NoClassDefFound|ClassNotFound|UnsatisfiedLink|SLF4J|(?m)^\tat "
              + "|^WARNING: (?!Using incubator modules: jdk.incubator.vector$)");

  private static final Pattern READY =
      Pattern.compile("Waiting for connections.*\"port\": ?(\\d+)");

  /** All that the launcher needs of the system. */
  private static final List<String> PROGRAMS = List.of("bash", "env", "nproc", "readlink");

  private final Path directory;
  private final List<Process> nodes = new ArrayList<>();
  private final StringBuilder definitions = new StringBuilder();

  /** A node that takes connections. */
  record Node(Process process, int port) {
    void stop() throws InterruptedException {
      process.toHandle().destroy();
      assertThat(process.waitFor()).isZero();
    }
  }

  /**
   * Works in a directory; {@code $few} is a PATH with only a link to the launcher and its needs.
   */
  BareShell(Path archive, Path directory) throws IOException {
    this.directory = directory;
    Path few = Files.createDirectory(directory.resolve("few"));
    Files.createSymbolicLink(few.resolve("tapdb"), archive.resolve("bin/tapdb"));
    for (String program : PROGRAMS) {
      Path real = Path.of("/usr/bin", program);
      Files.createSymbolicLink(
          few.resolve(program), Files.exists(real) ? real : Path.of("/bin", program));
    }
    definitions.append(
        """
        set -euo pipefail
        tapdb() { echo "$1" >>commands; "$few/tapdb" "$@"; }
        start() { echo start >>commands; exec "$few/tapdb" start --oplogSize 64 --port 0 "$@"; }
        """);
    define("few", few.toString());
    define("archive", archive.toString());
  }

  /** Sets a variable for later lines, but not for their environment. */
  void define(String name, String value) {
    definitions.append(name).append("='").append(value.replace("'", "'\\''")).append("'\n");
  }

  /** The output of lines that have to succeed. */
  String run(String lines) throws IOException, InterruptedException {
    String output = Packages.Run.of(bash(lines)).succeeded();
    assertThat(output).doesNotContainPattern(TROUBLE);
    return output;
  }

  /** Runs lines that end with {@code start OPTIONS}, until the node takes connections. */
  Node start(String lines) throws IOException {
    Process process = bash(lines).redirectErrorStream(true).start();
    nodes.add(process);
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    StringBuilder printed = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher ready = READY.matcher(line);
      if (ready.find()) {
        assertThat(printed).doesNotContainPattern(TROUBLE);
        return new Node(process, Integer.parseInt(ready.group(1)));
      }
      printed.append(line).append('\n');
    }
    throw new AssertionError("the node did not start: " + printed);
  }

  /** The commands of the launcher that have run. */
  Set<String> commands() throws IOException {
    return Set.copyOf(Files.readAllLines(directory.resolve("commands")));
  }

  private ProcessBuilder bash(String lines) throws IOException {
    Path script = Files.createTempFile(directory, "lines", ".sh");
    Files.writeString(script, definitions + lines);
    ProcessBuilder builder = new ProcessBuilder("bash", script.toString());
    builder.environment().clear();
    return builder.directory(directory.toFile());
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.destroyForcibly().onExit().join());
  }
}
