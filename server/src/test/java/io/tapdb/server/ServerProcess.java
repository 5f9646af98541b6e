// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.grpc.StatusRuntimeException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.testkit.TestLauncher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** A node as users run it: in its own process, through the launcher. */
public final class ServerProcess implements AutoCloseable {
  private static final int SECONDS = 60;
  private static final String INTERNAL_ERROR = "A command failed in a way it should not";

  private final Process process;
  private final List<String> out = new CopyOnWriteArrayList<>();
  private final List<String> err = new CopyOnWriteArrayList<>();
  private final List<Thread> readers = new ArrayList<>();
  private int port;

  private ServerProcess(Process process) {
    this.process = process;
    readers.add(read(process.inputReader(StandardCharsets.UTF_8), out));
    readers.add(
        read(
            new BufferedReader(
                new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8)),
            err));
  }

  /**
   * Starts a process without waiting for it.
   *
   * @param heap value of {@code -Xmx}
   */
  public static ServerProcess launch(String heap, List<String> arguments) throws IOException {
    return launch(List.of("-Xmx" + heap), arguments);
  }

  /** The same with any flags of the JVM. */
  public static ServerProcess launch(List<String> jvmFlags, List<String> arguments)
      throws IOException {
    List<String> command = TestLauncher.command("start", jvmFlags);
    command.addAll(arguments);
    return new ServerProcess(new ProcessBuilder(command).start());
  }

  /** Starts a node with this limit of open files, on a free port, and waits until it serves. */
  public static ServerProcess withFewFiles(int max, Path dbpath)
      throws IOException, InterruptedException {
    return start(
        List.of("sh", "-c", "ulimit -n " + max + " && exec \"$0\" \"$@\""), List.of(), dbpath);
  }

  /**
   * Starts a node whose classes are all in jars, as a user's are: it loads them without opening a
   * file. The jars are made in the second directory.
   */
  public static ServerProcess fromJars(Path dbpath, Path jars)
      throws IOException, InterruptedException {
    List<String> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(":", -1)) {
      Path jar = jars.resolve(path.size() + ".jar");
      boolean packs = !entry.isEmpty() && Files.isDirectory(Path.of(entry));
      if (packs && Files.notExists(jar)) {
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "c0Mf", jar.toString(), "-C", entry, ".");
      }
      path.add(packs ? jar.toString() : entry);
    }
    List<String> command = TestLauncher.command("start", List.of("-Xmx512m"));
    command.replaceAll(
        word ->
            word.startsWith("TAPDB_CLASS_PATH=")
                ? "TAPDB_CLASS_PATH=" + String.join(":", path)
                : word);
    return start(command, dbpath);
  }

  /** Starts a node with these JVM flags, on a free port, and waits until it serves. */
  public static ServerProcess withFlags(Path dbpath, String... flags)
      throws IOException, InterruptedException {
    return start(List.of(), List.of(flags), dbpath);
  }

  private static ServerProcess start(List<String> starter, List<String> flags, Path dbpath)
      throws IOException, InterruptedException {
    List<String> command =
        TestLauncher.command(
            "start", Stream.concat(Stream.of("-Xmx512m"), flags.stream()).toList());
    command.addAll(0, starter);
    return start(command, dbpath);
  }

  private static ServerProcess start(List<String> command, Path dbpath)
      throws IOException, InterruptedException {
    command.addAll(List.of("--dbpath", dbpath.toString(), "--port", "0", "--oplogSize", "512"));
    ServerProcess started = new ServerProcess(new ProcessBuilder(command).start());
    started.awaitReady();
    return started;
  }

  /** Starts a node on a directory and a free port, and waits until it serves. */
  public static ServerProcess start(String heap, Path dbpath, String... more)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--dbpath", dbpath.toString(), "--port", "0", "--oplogSize", "512"));
    arguments.addAll(List.of("--cacheSizeMB", "64"));
    arguments.addAll(List.of(more));
    ServerProcess started = launch(heap, arguments);
    started.awaitReady();
    return started;
  }

  private static Thread read(BufferedReader from, List<String> into) {
    return Thread.ofVirtual()
        .start(
            () -> {
              try (from) {
                for (String line = from.readLine(); line != null; line = from.readLine()) {
                  into.add(line);
                }
              } catch (IOException ended) {
                // so has the process
              }
            });
  }

  /** Waits for the ready line. */
  public void awaitReady() throws IOException, InterruptedException {
    Doc event = Json.parse(awaitLine("Waiting for connections"));
    port = event.get("attr").doc().get("port").int32();
  }

  /** Waits for a log line with this text and returns it. */
  public String awaitLine(String text) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    while (System.nanoTime() < deadline) {
      for (String line : out) {
        if (line.contains(text)) {
          return line;
        }
      }
      if (process.waitFor(20, TimeUnit.MILLISECONDS)) {
        break;
      }
    }
    throw new IOException("the server does not say '" + text + "': " + out + err);
  }

  public int port() {
    return port;
  }

  public long pid() {
    return process.pid();
  }

  public RawClient client() {
    return new RawClient(port);
  }

  public List<String> out() {
    return out;
  }

  /** Its standard error output, without the JVM's warnings about libraries. */
  public List<String> err() {
    return err.stream().filter(line -> !line.startsWith("WARNING: ")).toList();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Asks it to stop, like {@code kill}. */
  public void terminate() {
    process.destroy();
  }

  /** Kills it like {@code kill -9}. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Waits for its end and returns its exit code. */
  public int exitCode() throws InterruptedException {
    if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("the server does not end: " + out + err);
    }
    for (Thread reader : readers) {
      reader.join(10_000);
    }
    return process.exitValue();
  }

  /** Kills it; if it can be read without a login, its collections must be valid. */
  @Override
  public void close() {
    try {
      if (port != 0 && process.isAlive()) {
        validate();
      }
    } finally {
      end();
    }
    for (String line : out) {
      if (line.contains(INTERNAL_ERROR)) {
        throw new AssertionError("a request ran into a bug: " + line);
      }
    }
  }

  private void validate() {
    try (RawClient client = client()) {
      Doc reply = client.run("admin", Json.parse("{validateAll: 1}"));
      if (reply.has("valid") && !reply.get("valid").bool()) {
        throw new AssertionError("the test leaves damaged collections: " + reply);
      }
    } catch (StatusRuntimeException unreachable) {
      // it needs TLS, or is on its way out
    }
  }

  private void end() {
    process.destroyForcibly();
    try {
      process.waitFor(SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
