// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Machines with the addresses 10.0.0.11 and up: network namespaces that are connected by a bridge.
 * All of them are inside one further namespace, which ends with a process of this test, so that
 * nothing outside is touched or left behind.
 */
public final class Machines implements AutoCloseable {
  private static final String NETWORK = "10.0.0.";
  private static final int FIRST = 11;
  private static final String READY = "ready";

  private final Path directory;
  private final Process holder;
  private final boolean withUsers;
  private final List<Process> running = new ArrayList<>();

  private Machines(Path directory, Process holder, boolean withUsers) {
    this.directory = directory;
    this.holder = holder;
    this.withUsers = withUsers;
  }

  /**
   * Starts machines whose files are below a directory.
   *
   * @return empty if this user may not create network namespaces
   */
  static Optional<Machines> start(int count, Path directory) throws IOException {
    return build(count, directory, false);
  }

  /** The same with this system's users, so that a command can change its user. That needs root. */
  public static Optional<Machines> startWithUsers(int count, Path directory) throws IOException {
    return build(count, directory, true);
  }

  private static Optional<Machines> build(int count, Path directory, boolean withUsers)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("unshare", "--net", "--mount"));
    if (!withUsers) {
      command.add("--map-root-user");
    }
    command.addAll(List.of("sh", "-c", script(FIRST, FIRST + count - 1)));
    Process holder;
    try {
      holder = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException noSuchTool) {
      return Optional.empty();
    }
    Machines machines = new Machines(directory, holder, withUsers);
    BufferedReader said = holder.inputReader(StandardCharsets.UTF_8);
    if (!READY.equals(said.readLine())) {
      machines.close();
      return Optional.empty();
    }
    return Optional.of(machines);
  }

  /** Builds the network, then waits for the end of the test. */
  private static String script(int first, int last) {
    return """
      set -e
      mount -t tmpfs none /run
      ip link add switch type bridge
      ip link set switch up
      for n in $(seq %d %d); do
        ip netns add m$n
        ip link add port$n type veth peer name eth0 netns m$n
        ip link set port$n master switch up
        ip -n m$n address add %s$n/24 dev eth0
        ip -n m$n link set eth0 up
        ip -n m$n link set lo up
      done
      echo ready
      exec cat
      """
        .formatted(first, last, NETWORK);
  }

  /** Prepares a command line on the machine with that address, in its own directory. */
  private ProcessBuilder on(String address, String line) throws IOException {
    Path home = Files.createDirectories(directory.resolve(address));
    Path launcher = home.resolve("tapdb");
    if (!Files.exists(launcher)) {
      Launcher.write(launcher);
    }
    List<String> command = enter(address);
    command.addAll(List.of("sh", "-c", "cd '" + home + "' && exec " + line));
    return new ProcessBuilder(command).redirectErrorStream(true);
  }

  /** The beginning of a command that runs on the machine with that address. */
  public List<String> enter(String address) {
    List<String> words =
        new ArrayList<>(List.of("nsenter", "--target=" + holder.pid(), "--net", "--mount"));
    if (!withUsers) {
      words.addAll(List.of("--user", "--preserve-credentials"));
    }
    words.addAll(List.of("nsenter", "--net=/run/netns/m" + address.substring(NETWORK.length())));
    return words;
  }

  /** Runs a command to its end, and returns its output, which begins with the exit code. */
  String run(String address, String line) throws IOException, InterruptedException {
    Process process = on(address, line).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() + " " + said.strip();
  }

  /** Starts a command, and returns when it has printed a line with that text. */
  void startUntil(String text, String address, String line) throws IOException {
    Process process = on(address, line).start();
    running.add(process);
    BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
    StringBuilder all = new StringBuilder();
    for (String next = said.readLine(); next != null; next = said.readLine()) {
      all.append(next).append('\n');
      if (next.contains(text)) {
        Thread.ofVirtual().start(() -> said.lines().forEach(more -> {}));
        return;
      }
    }
    throw new IOException(address + ": " + line + " has ended: " + all);
  }

  @Override
  public void close() throws IOException {
    running.forEach(Process::destroyForcibly);
    for (Process each : running) {
      end(each);
    }
    holder.getOutputStream().close();
    end(holder);
  }

  private static void end(Process process) throws IOException {
    try {
      if (!process.waitFor(30, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }
}
